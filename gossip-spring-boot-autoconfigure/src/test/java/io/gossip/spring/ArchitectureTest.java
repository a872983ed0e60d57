package io.gossip.spring;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.util.Map;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Condition;

@AnalyzeClasses(packages = "io.gossip.spring", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  /** The packages of each add-on, and the classes of {@code autoconfigure} that set it up. */
  private static final Map<String, String> ADD_ONS =
      Map.ofEntries(
          Map.entry("bus", "GossipBus"),
          Map.entry("cache", "GossipCache"),
          Map.entry("actuate.dashboard", "GossipDashboard"),
          Map.entry("fleet.dns", "GossipDns"),
          Map.entry("fleet.eureka", "GossipEurekaPort"),
          Map.entry("loadbalancer.grpc", "GossipGrpc"),
          Map.entry("message", "GossipMessages"),
          Map.entry("number", "GossipNumbers"),
          Map.entry("override", "GossipOverride"),
          Map.entry("owner", "GossipOwners"),
          Map.entry("fleet.prometheus", "GossipTargets"),
          Map.entry("revocation", "GossipRevocation"),
          Map.entry("seeds", "GossipSeed"),
          Map.entry("traffic", "GossipTraffic"),
          Map.entry("settings|flag", "GossipSettings|GossipFlags"));

  /**
   * The bus checks values as settings do, shares are kept among them, and nodes without beans read
   * the table of seeds.
   */
  private static final Map<String, String> FURTHER_USERS =
      Map.of(
          "settings|flag", ".*\\.(BusRules|GossipBus.*Configuration.*|GossipTrafficEndpoint)",
          "seeds", ".*\\.(otherregistry\\.(config|seeds)\\..*|SettingsAfterFailedStart)");

  @ArchTest
  static void onlyItsOwnAutoConfigurationKnowsAnAddOn(JavaClasses all) {
    ADD_ONS.forEach((packages, setUp) -> {
      String addOn = "io\\.gossip\\.spring\\.(" + packages + ")\\..*";
      noClasses()
          .that()
          .haveNameNotMatching(addOn)
          .and()
          .haveNameNotMatching(
              ".*\\.(properties\\.PropertyRecords|autoconfigure\\.(" + setUp + ").*)")
          .and()
          .haveNameNotMatching(FURTHER_USERS.getOrDefault(packages, ""))
          .should()
          .dependOnClassesThat()
          .haveNameMatching(addOn)
          .check(all);
    });
  }

  @ArchTest
  static final ArchRule onlyTheirOwnConfigurationsKnowOtherRegistries =
      noClasses()
          .that()
          .resideOutsideOfPackage("..spring.otherregistry..")
          .and()
          .haveNameNotMatching(
              ".*\\.(autoconfigure\\.(OtherRegist|GossipSeedRegistry).*|properties\\.PropertyRecords)")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("..spring.otherregistry..");

  @ArchTest
  static final ArchRule theBusKnowsOnlyTheCheckOfSettings =
      noClasses()
          .that()
          .resideInAPackage("..spring.bus")
          .should()
          .dependOnClassesThat()
          .haveNameMatching(".*\\.spring\\.settings\\.(?!SettingCheck$).*");

  @ArchTest
  static final ArchRule wingsAreFreeOfCycles =
      slices().matching("io.gossip.spring.(*)..").should().beFreeOfCycles();

  /** The revocation list is left out, because it is a part of the API of discovery. */
  @ArchTest
  static final ArchRule onlyAddOnsUseTheAddOnsOfTheNode =
      noClasses()
          .that()
          .haveNameNotMatching(
              "io\\.gossip\\.spring\\.(" + String.join("|", ADD_ONS.keySet()) + ")\\..*")
          .and()
          .haveNameNotMatching(
              ".*\\.autoconfigure\\.(" + String.join("|", ADD_ONS.values()) + ").*")
          .should()
          .dependOnClassesThat()
          .haveNameMatching(
              "io\\.gossip\\.(Messages|Numbers|Settings|(addon|message|number|setting)\\..*)");

  /**
   * Limits, formats and the recovery of a loop, of which a copy could drift apart from the node.
   */
  private static final String SHARED_WITH_THE_CORE =
      "LastingLoop(\\$.*)?|Limits|MessageType|NumberNames|PacketWriter|Protocol|Table|TableEntry|TableName|Utf8";

  @ArchTest
  static final ArchRule ofTheInsideOfTheCoreOnlyLimitsAndFormatsAreUsed =
      noClasses()
          .that()
          .doNotHaveSimpleName("EarlyClassLoading")
          .should()
          .dependOnClassesThat()
          .haveNameMatching(
              "(?!.*\\.("
                  + SHARED_WITH_THE_CORE
                  + ")$)io\\.gossip\\.(wire|internal|addon|swim\\.[a-z]+)\\..*");

  @ArchTest
  static final ArchRule packagesAreFreeOfCycles =
      slices().matching("io.gossip.(spring..)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule noClassDependsOnTheAutoConfigurations =
      noClasses()
          .that()
          .resideOutsideOfPackage("..autoconfigure..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.gossip.spring.autoconfigure..");

  @ArchTest
  static final ArchRule autoConfigurationsArePublicFinalWithoutPublicMethods =
      classes()
          .that()
          .areAnnotatedWith(AutoConfiguration.class)
          .should()
          .bePublic()
          .andShould()
          .haveModifier(com.tngtech.archunit.core.domain.JavaModifier.FINAL)
          .andShould(new ShowNothing());

  @ArchTest
  static final ArchRule conditionsAreNotPublic =
      classes().that().areAssignableTo(Condition.class).should().notBePublic();

  @ArchTest
  static final ArchRule theNodeItsServiceAndItsEventsNeedNoSpringCloud =
      noClasses()
          .that()
          .resideInAnyPackage(
              "io.gossip.spring", "..spring.service..", "..spring.event..", "..diagnostics..")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("org.springframework.cloud..", "org.springframework.boot.actuate..");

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
          .dependOnClassesThat()
          .haveNameMatching("java\\.text\\.(?!Normalizer).*");

  @ArchTest
  static final ArchRule noClassDoesReverseNameLookups =
      noClasses()
          .should()
          .callMethod(java.net.InetAddress.class, "getHostName")
          .orShould()
          .callMethod(java.net.InetAddress.class, "getCanonicalHostName")
          .orShould()
          .callMethod(java.net.InetSocketAddress.class, "getHostName");

  @ArchTest
  static final ArchRule settingsReadNeitherByteCodeNorStacks =
      noClasses()
          .that()
          .resideInAnyPackage("..spring.settings..", "..spring.flag..")
          .should()
          .dependOnClassesThat()
          .haveNameMatching(
              "(org\\.springframework\\.asm|java\\.lang\\.classfile)\\..*|java\\.lang\\.Stack(Walker|TraceElement).*");

  @ArchTest
  static final ArchRule cachesWalkNoStack =
      noClasses()
          .that()
          .resideInAPackage("..spring.cache")
          .should()
          .dependOnClassesThat()
          .belongToAnyOf(StackWalker.class, StackTraceElement.class);
}
