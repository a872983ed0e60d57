package io.gossip.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.predicate.ReflectionHintsPredicates;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.beans.BeanUtils;

/** Compares the page about the internals of libraries with these libraries, and with the code. */
class LibraryInternalsTest {

  private static final Path PAGE = Path.of("..", "docs", "contributing", "INTERNALS.md");

  private static final Pattern READS_INTERNALS =
      Pattern.compile(
          ".*\\.(DirectFieldAccessor|ClassReader|StackWalker|StackTraceElement|Enhancer)");

  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("io.gossip.spring");

  static List<String> members() throws IOException {
    return Pattern.compile("[\\w.]+#\\w+(\\(\\))?(?=`)")
        .matcher(Files.readString(PAGE))
        .results()
        .map(MatchResult::group)
        .toList();
  }

  @ParameterizedTest
  @MethodSource("members")
  void memberExistsAndIsKeptInANativeImage(String member) throws ReflectiveOperationException {
    Class<?> type = Class.forName(member.substring(0, member.indexOf('#')));
    String name = member.substring(member.indexOf('#') + 1);
    ReflectionHintsPredicates reflection = RuntimeHintsPredicates.reflection();
    RuntimeHints hints = hints();

    if (name.endsWith("()")) {
      assertThat(type.getDeclaredMethods())
          .filteredOn(method -> name.equals(method.getName() + "()"))
          .isNotEmpty()
          .allMatch(method -> reflection.onMethodInvocation(method).test(hints));
    } else {
      assertThat(reflection.onFieldAccess(type.getDeclaredField(name))).accepts(hints);
    }
  }

  @Test
  void pageNamesEachClassThatReadsFieldsStacksOrByteCode() throws IOException {
    String page = Files.readString(PAGE);

    assertThat(CLASSES.stream().filter(LibraryInternalsTest::readsInternals))
        .isNotEmpty()
        .allSatisfy(type ->
            assertThat(page)
                .containsAnyOf(
                    type.getName().replaceAll(".*\\.(\\w+).*", "`$1`"),
                    "package `" + type.getPackageName().replace("io.gossip.spring.", "") + "`"));
  }

  private static boolean readsInternals(JavaClass type) {
    return type.getDirectDependenciesFromSelf().stream()
        .anyMatch(each -> READS_INTERNALS.matcher(each.getTargetClass().getName()).matches());
  }

  private static RuntimeHints hints() {
    RuntimeHints hints = new RuntimeHints();
    CLASSES.stream()
        .filter(type -> type.isAssignableTo(RuntimeHintsRegistrar.class))
        .map(type -> (RuntimeHintsRegistrar) BeanUtils.instantiateClass(type.reflect()))
        .forEach(each -> each.registerHints(hints, LibraryInternalsTest.class.getClassLoader()));
    return hints;
  }
}
