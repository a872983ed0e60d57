package io.gossip.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.filter.BehaviorFilter;
import japicmp.filter.ClassFilter;
import japicmp.model.JApiClass;
import java.lang.reflect.RecordComponent;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that programs written for the released version still compile and run with this one. */
@Tag("slow")
@Tag("gate")
class PublicApiTest {

  @AutoClose private final URLClassLoader loader = Version.RELEASED.loader();
  private final PublicApi api = new PublicApi(loader, Version.RELEASED.jars());

  @BeforeAll
  static void assumeReleased() {
    Version.assumeReleased();
  }

  @Test
  void eachEntryOfTheListNamesAType() {
    assertThat(new PublicApi(getClass().getClassLoader(), Version.PRESENT.jars()).absentEntries())
        .isEmpty();
  }

  @Test
  void nothingThatProgramsUseIsMissingOrDifferent() {
    List<String> breaks = new ArrayList<>();
    compare().forEach(type -> breaks.addAll(ApiBreaks.of(type)));
    assertNone(breaks);
  }

  @Test
  void recordsThatProgramsTakeApartHaveNoNewComponents() {
    List<String> breaks = new ArrayList<>();
    for (Class<?> type : api.types().values()) {
      if (type.isRecord() && !PublicApi.mayGrow(type.getName())) {
        List<String> now = components(present(type));
        if (!now.equals(components(type))) {
          breaks.add(
              "%s: had the components %s and has %s, but `case %s(…)` names them all. Put the new"
                      .formatted(type.getName(), components(type), now, type.getSimpleName())
                  + " value elsewhere, as into a report: PublicApi says which records may grow.");
        }
      }
    }
    assertNone(breaks);
  }

  @Test
  void switchesOverAllKindsStillKnowThemAll() {
    List<String> breaks = new ArrayList<>();
    for (Class<?> type : api.types().values()) {
      if (type.isSealed() || PublicApi.isComplete(type.getName())) {
        List<String> added = new ArrayList<>(kinds(present(type)));
        added.removeAll(kinds(type));
        if (!added.isEmpty()) {
          breaks.add(
              "%s: has %s now, at which a `switch` without `default` fails. Tell of it in another"
                      .formatted(type.getName(), added)
                  + " way, as by a new method of a listener that has a default body.");
        }
      }
    }
    assertNone(breaks);
  }

  private static void assertNone(List<String> found) {
    List<String> breaks = DeliberateBreak.notAmong(found);
    assertThat(breaks)
        .withFailMessage(() ->
            "Programs written for the released version would no longer compile or run:\n- "
                + String.join("\n- ", breaks)
                + "\nWhat is public: see PublicApi. What users gain by goes into DeliberateBreak.")
        .isEmpty();
  }

  /**
   * Returns the type in this version. If it is missing, another test reports that, and this method
   * returns the released type.
   */
  private static Class<?> present(Class<?> type) {
    try {
      return Class.forName(type.getName(), false, PublicApiTest.class.getClassLoader());
    } catch (ClassNotFoundException e) {
      return type;
    }
  }

  private static List<String> components(Class<?> record) {
    return Arrays.stream(record.getRecordComponents()).map(RecordComponent::getName).toList();
  }

  private static List<String> kinds(Class<?> type) {
    return type.isSealed()
        ? Arrays.stream(type.getPermittedSubclasses()).map(Class::getSimpleName).toList()
        : Arrays.stream(type.getEnumConstants()).map(Object::toString).toList();
  }

  private List<JApiClass> compare() {
    JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
    Version.RELEASED.classPath().forEach(each -> options.getOldClassPath().add(each.toString()));
    Version.PRESENT.classPath().forEach(each -> options.getNewClassPath().add(each.toString()));
    options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
    options.getFilters().getIncludes().add((ClassFilter) t -> api.types().containsKey(t.getName()));
    options
        .getFilters()
        .getExcludes()
        .add(
            (BehaviorFilter)
                b ->
                    api.isInternal(
                        b.getDeclaringClass().getName(),
                        b.getMethodInfo().getName(),
                        b.getSignature()));
    return new JarArchiveComparator(options)
        .compare(archives(Version.RELEASED), archives(Version.PRESENT));
  }

  private static List<JApiCmpArchive> archives(Version version) {
    return version.jars().stream()
        .map(jar -> new JApiCmpArchive(jar.toFile(), version.name()))
        .toList();
  }
}
