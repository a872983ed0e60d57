package io.gossip.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The classes that a web application loads if it uses no add-on, and opens no further port. */
@Tag("slow")
class UnusedPartsTest {

  private static final Pattern LOADED = Pattern.compile("\\[class,load *] (\\S+) source");

  private static List<String> loaded;

  @BeforeAll
  static void start() {
    Pom pom = Pom.of(Pom.STARTER, Pom.boot("webmvc"), Pom.boot("restclient"));
    try (ApplicationProcess process =
        Application.compile("measured.Measured", pom)
            .withJvmOptions("-verbose:class")
            .start("empty")) {
      process.awaitLine("End of the figures");
      loaded = LOADED.matcher(process.output()).results().map(each -> each.group(1)).toList();
    }
    assertThat(loaded).contains("io.gossip.GossipNode");
  }

  /** The start reads the records of all properties, to warn of a name that does not exist. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "actuate.dashboard",
        "bus",
        "cache",
        "flag",
        "fleet.dns",
        "fleet.eureka",
        "loadbalancer.grpc",
        "seeds"
      })
  void partWithoutBeansLoadsOnlyItsProperties(String part) {
    assertThat(classesOf(part)).isEmpty();
  }

  /** These are its conditions and beans, and the types that their fields and methods name. */
  static Stream<Arguments> offers() {
    return Stream.of(
        arguments("fleet.prometheus", "GossipTargetsEndpoint"),
        arguments(
            "message",
            """
            ChildContextStart ClusterMessage ClusterMessages DeliveryLog MessageDelivery MessageJson
            MessageListeners MessageMeters MessageReport MessageTypes MessagesMissedEvent TypeSearch
            """),
        arguments(
            "number",
            """
            ClusterNumbers ConfiguredNumbers GossipNumbersEndpoint LoadNumber NumberMeters OwnNumber
            SharedNumbers
            """),
        arguments(
            "owner",
            """
            CallKey CallKeys KeyOwners Ownership OwnershipChangedEvent OwnershipPublisher
            OwnershipTable
            """),
        arguments(
            "revocation",
            """
            ClusterRevocations GossipRevocationsEndpoint MemberClocks OwnStanding
            RevocationFactory RevocationHealthIndicator RevocationMeters RevocationMonitor
            RevocationsDescriptor RevokedReadiness SourcePoller
            """),
        arguments(
            "settings",
            """
            BindTarget BoundContext CloudRefresh ClusterSettings FileKeeper GossipSettingsEndpoint
            HandleFactory LocalUse RefusalWatch SettingOutcome SettingsAuthority SettingsBinding
            SettingsFile SettingsHandle SettingsHints SettingsMeters SettingsPostProcessor
            SettingsService SettingsStart SettingsWriter
            """));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("offers")
  void partThatOffersBeansLoadsNothingBehindThem(String part, String classes) {
    assertThat(classesOf(part)).isSubsetOf(classes.split("\\s+"));
  }

  @Test
  void noClassIsGeneratedForAProxy() {
    assertThat(loaded).noneMatch(name -> name.contains("$$SpringCGLIB$$"));
  }

  private static List<String> classesOf(String part) {
    return loaded.stream()
        .filter(name -> name.startsWith("io.gossip.spring." + part + "."))
        .map(name -> name.replaceAll("\\$.*", "").replaceAll(".*\\.", ""))
        .filter(name -> !name.endsWith("Properties"))
        .distinct()
        .toList();
  }
}
