package io.gossip;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.gossip.swim.extension.Extension;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks which packages may use each other, and that the state machine uses no I/O, thread or
 * clock.
 */
@AnalyzeClasses(packages = "io.gossip", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
  private static final String[] STATE_MACHINE = {
    "io.gossip.membership..",
    "io.gossip.wire..",
    "io.gossip.swim..",
    "io.gossip.crypto..",
    "io.gossip.addon.*.protocol..",
    "io.gossip.addon.shared"
  };

  /**
   * The packages of the engine below {@code io.gossip.swim}. Each one uses only those before it.
   */
  private static final List<String> ENGINE =
      List.of("view", "kernel", "detect", "join", "spread", "extension", "explain", "engine");

  @ArchTest
  static final ArchRule packagesAreFreeOfCycles =
      slices().matching("(io.gossip..)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule membershipImportsNoOtherPackage =
      noClasses()
          .that()
          .resideInAPackage("io.gossip.membership")
          .should()
          .dependOnClassesThat(oursOutside("io.gossip.membership"));

  @ArchTest
  static final ArchRule wireImportsOnlyMembership =
      noClasses()
          .that()
          .resideInAPackage("io.gossip.wire")
          .should()
          .dependOnClassesThat(oursOutside("io.gossip.wire", "io.gossip.membership"));

  @ArchTest
  static final ArchRule swimImportsOnlyWireAndValues =
      noClasses()
          .that()
          .resideInAPackage("io.gossip.swim")
          .should()
          .dependOnClassesThat(
              oursOutside("io.gossip.swim", "io.gossip.wire", "io.gossip.membership"));

  @ArchTest
  static void packagesOfTheEngineUseOnlyEarlierOnes(JavaClasses classes) {
    List<String> allowed = new ArrayList<>();
    allowed.addAll(List.of("io.gossip.swim", "io.gossip.wire", "io.gossip.membership"));
    for (String name : ENGINE) {
      allowed.add("io.gossip.swim." + name);
      noClasses()
          .that()
          .resideInAPackage("io.gossip.swim." + name)
          .should()
          .dependOnClassesThat(oursOutside(allowed.toArray(new String[0])))
          .check(classes);
    }
  }

  @ArchTest
  static final ArchRule onlyTheRunAndAddOnsUseTheEngineBehindItsContract =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "io.gossip.swim..", "io.gossip.internal.run", "io.gossip.addon..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.gossip.swim.*..");

  @ArchTest
  static final ArchRule extensionsLieWhereTheRulesOfTheStateMachineApply =
      noClasses()
          .that()
          .implement(Extension.class)
          .should()
          .resideOutsideOfPackage("io.gossip.addon.*.protocol..");

  @ArchTest
  static final ArchRule cryptoImportsNoOtherPackage =
      noClasses()
          .that()
          .resideInAPackage("io.gossip.crypto")
          .should()
          .dependOnClassesThat(oursOutside("io.gossip.crypto"));

  @ArchTest
  static final ArchRule onlyTheShellAndItsUsersImportCrypto =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "io.gossip.crypto",
              "io.gossip.netty",
              "io.gossip.internal..",
              "io.gossip.addon.*",
              "io.gossip")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.gossip.crypto");

  @ArchTest
  static final ArchRule nettyImportsOnlyLowerPackages =
      noClasses()
          .that()
          .resideInAPackage("io.gossip.netty")
          .should()
          .dependOnClassesThat(
              oursOutside(
                  "io.gossip.netty",
                  "io.gossip.swim",
                  "io.gossip.revocation",
                  "io.gossip.wire",
                  "io.gossip.membership",
                  "io.gossip.crypto"));

  @ArchTest
  static final ArchRule onlyTheApiPutsAddOnsTogether =
      noClasses()
          .that()
          .resideOutsideOfPackages("io.gossip", "io.gossip.addon..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.gossip.addon..");

  @ArchTest
  static final ArchRule nothingBelowTheApiUsesIt =
      noClasses()
          .that()
          .resideInAnyPackage("io.gossip.internal..", "io.gossip.addon..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.gossip");

  @ArchTest
  static final ArchRule membershipNamesNothingOfAnAddOn =
      noClasses()
          .that()
          .resideInAnyPackage("io.gossip.swim..", "io.gossip.internal..")
          .should()
          .dependOnClassesThat()
          .haveNameMatching(
              "io\\.gossip\\.((message|setting|number|revocation|registry)\\.|wire\\..*(Table|Number|Lease|StatusRequest|StatusAnswer)).*");

  @ArchTest
  static final ArchRule addOnsShareOnlyTablesAndHelpers =
      slices()
          .matching("io.gossip.addon.(*)..")
          .should()
          .notDependOnEachOther()
          .ignoreDependency(DescribedPredicate.alwaysTrue(), resideInAnyPackage("..addon.shared"))
          .ignoreDependency(
              resideInAnyPackage("..addon.settings..", "..addon.revocation.."),
              resideInAnyPackage("..addon.table.."));

  @ArchTest
  static final ArchRule protocolsOfAddOnsKnowNeitherTheShellNorTheWholeEngine =
      noClasses()
          .that()
          .resideInAnyPackage("io.gossip.addon.*.protocol..", "io.gossip.addon.shared")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.gossip.internal..",
              "io.gossip.netty",
              "io.gossip.swim.engine",
              "io.gossip.swim.explain");

  @ArchTest
  static final ArchRule theStateMachineKnowsNoIoAndNoThreads =
      noClasses()
          .that()
          .resideInAnyPackage(STATE_MACHINE)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.netty..",
              "org.slf4j..",
              "java.io..",
              "java.nio.channels..",
              "java.nio.file..",
              "java.util.concurrent..")
          .orShould()
          .dependOnClassesThat()
          .belongToAnyOf(Thread.class, ThreadLocal.class, java.util.Timer.class);

  @ArchTest
  static final ArchRule theStateMachineReadsNoClockAndOwnsNoRandomness =
      noClasses()
          .that()
          .resideInAnyPackage(STATE_MACHINE)
          .should()
          .callMethodWhere(calls("nanoTime", System.class))
          .orShould()
          .callMethodWhere(calls("currentTimeMillis", System.class))
          .orShould()
          .callMethodWhere(calls("random", Math.class))
          .orShould()
          .callMethodWhere(calls("identityHashCode", System.class))
          .orShould()
          .callMethod(java.util.Collections.class, "shuffle", List.class)
          .orShould()
          .dependOnClassesThat()
          .belongToAnyOf(
              java.time.Clock.class,
              java.time.Instant.class,
              java.util.UUID.class,
              java.util.Random.class,
              java.util.SplittableRandom.class,
              java.security.SecureRandom.class);

  @ArchTest
  static final ArchRule theStateMachineNeverIteratesInHashOrder =
      noClasses()
          .that()
          .resideInAnyPackage(STATE_MACHINE)
          .should()
          .dependOnClassesThat()
          .belongToAnyOf(
              java.util.HashMap.class,
              java.util.HashSet.class,
              java.util.Hashtable.class,
              java.util.WeakHashMap.class,
              java.util.IdentityHashMap.class)
          .orShould()
          .callMethodWhere(
              calls("of", java.util.Map.class)
                  .or(calls("ofEntries", java.util.Map.class))
                  .or(calls("copyOf", java.util.Map.class))
                  .or(calls("of", java.util.Set.class))
                  .or(calls("copyOf", java.util.Set.class)))
          .orShould()
          .dependOnClassesThat()
          .belongToAnyOf(java.util.stream.Collectors.class);

  @ArchTest
  static final ArchRule noTextDependsOnTheDefaultLocale =
      noClasses()
          .should()
          .callMethod(String.class, "toLowerCase")
          .orShould()
          .callMethod(String.class, "toUpperCase")
          .orShould()
          .callMethod(String.class, "formatted", Object[].class)
          .orShould()
          .callMethod(String.class, "format", String.class, Object[].class)
          .orShould()
          .dependOnClassesThat(
              describe(
                  "format or compare text by a locale",
                  (JavaClass type) ->
                      type.getPackageName().equals("java.text")
                          && !type.getName().startsWith("java.text.Normalizer")));

  @ArchTest
  static final ArchRule noClassUsesObjectInputStream =
      noClasses().should().dependOnClassesThat().belongToAnyOf(java.io.ObjectInputStream.class);

  private static DescribedPredicate<JavaClass> oursOutside(String... packages) {
    List<String> allowed = List.of(packages);
    return describe(
        "are ours and outside " + allowed,
        type ->
            type.getPackageName().startsWith("io.gossip")
                && !allowed.contains(type.getPackageName()));
  }

  private static DescribedPredicate<JavaMethodCall> calls(String method, Class<?> owner) {
    return describe(
        owner.getSimpleName() + "." + method,
        call ->
            call.getTargetOwner().isEquivalentTo(owner)
                && call.getTarget().getName().equals(method));
  }
}
