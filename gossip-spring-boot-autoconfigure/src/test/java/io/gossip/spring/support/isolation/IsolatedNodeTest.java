package io.gossip.spring.support.isolation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verifyNoInteractions;

import io.gossip.GossipNode;
import io.gossip.NodeReport;
import io.gossip.crypto.Key;
import io.gossip.seed.SeedSource;
import io.gossip.spring.GossipConnectionDetails;
import io.gossip.spring.GossipNodeCustomizer;
import io.gossip.spring.autoconfigure.GossipAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipSeedRegistryAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipSeedTableAutoConfiguration;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.support.DelegatingSmartContextLoader;
import org.springframework.test.context.support.TestPropertySourceUtils;

/** The node of an isolated test shares neither its port nor its cluster. */
@ExtendWith(OutputCaptureExtension.class)
class IsolatedNodeTest {

  /** Stands for an application that the developer runs beside the test. */
  private final GossipNode running =
      GossipNode.builder()
          .cluster("shop")
          .bindHost(InetAddress.getLoopbackAddress())
          .bindPort(0)
          .build();

  @TempDir private Path folder;

  private int port;
  private String seed = "";

  @BeforeEach
  void start() {
    running.start();
    port = running.members().self().address().getPort();
    seed = "127.0.0.1:" + port;
  }

  @AfterEach
  void stop() {
    running.stop();
  }

  @Test
  void nodeHasItsOwnPortAndClusterAlthoughTheConfiguredPortIsFree() {
    running.stop();
    PropertySource<?> settings =
        new MapPropertySource(
            "application", Map.of("gossip.bind.port", port, "gossip.cluster-name", "shop"));
    NodeReport one = report(isolated(settings));
    NodeReport other = report(isolated(settings));
    assertThat(one.bound().getPort()).isNotEqualTo(port);
    assertThat(List.of(one.cluster(), other.cluster(), "shop")).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "gossip.encryption.keys=${NO_SUCH_KEY}",
        "gossip.encryption.keys=${NO_SUCH_KEY:}",
        "gossip.encryption.keys[0]=${NO_SUCH_KEY}",
        "gossip.instance.zone=${NO_SUCH_ZONE}",
        "gossip.ssl.bundle=of-production",
        "gossip.identity.bundle=of-production"
      })
  void settingsOfProductionNeedNoSecret(String setting) {
    String[] property = setting.split("=", 2);
    Map<String, Object> production =
        Map.of(
            property[0],
            property[1],
            "gossip.security.require",
            true,
            "gossip.identity.sign",
            true);

    isolated(new MapPropertySource("application", production))
        .run(context ->
            assertThat(context.getBean(GossipNode.class).protection().refusesPlain()).isTrue());
  }

  @Test
  void nodeHasTheKeyOfTheTestButNeverThatOfTheApplication() {
    String text = "bG9uZyBlbm91Z2ggdG8gYmUgYSBrZXkgaW4gYSB0ZXM=";
    Key key = Key.ofBase64(text);
    Map<String, Object> settings = Map.of("gossip.encryption.keys", text);

    isolated(new MapPropertySource("application", settings))
        .run(context -> assertThat(keys(context)).hasSize(1).doesNotContain(key));
    isolated(inlined(settings)).run(context -> assertThat(keys(context)).containsExactly(key));
  }

  /** The instances of a {@code TestCluster} cannot sign. */
  @Test
  void nodeSignsOnlyIfTheTestSaysSo() {
    Map<String, Object> settings = Map.of("gossip.identity.sign", true);

    isolated(new MapPropertySource("application", settings))
        .run(context ->
            assertThat(context.getBean(GossipNode.class).protection().signing()).isNull());
    isolated(inlined(settings))
        .run(context ->
            assertThat(context.getBean(GossipNode.class).protection().signing()).isNotNull());
  }

  private static List<Key> keys(ApplicationContext context) {
    return requireNonNull(context.getBean(GossipNode.class).protection().keyring()).keys();
  }

  @Test
  void emptySeedsOfTheTestKeepItIsolated() {
    NodeReport report =
        report(
            isolated(
                inlined(Map.of("gossip.seeds", "${NO_SUCH_VARIABLE:}", "gossip.bind.port", 0))));
    assertIsolated(report);
  }

  @Test
  void beansOfTheApplicationDoNotLeadIntoItsCluster() {
    assertIsolated(
        report(
            isolated(inlined(Map.of("gossip.bind.port", 0)))
                .withBean(GossipConnectionDetails.class, () -> () -> List.of(seed))
                .withBean(GossipNodeCustomizer.class, () -> builder -> builder.cluster("shop"))));
  }

  @Test
  void sourcesOfSeedsAreOffAlsoIfTheTestHasTheirProperties() {
    SeedSource own = mock(SeedSource.class);
    assertIsolated(
        report(
            isolated(
                    inlined(
                        Map.of(
                            "gossip.seed-table.enabled",
                            true,
                            "gossip.seed-registry.enabled",
                            true)))
                .withConfiguration(
                    AutoConfigurations.of(
                        GossipSeedTableAutoConfiguration.class,
                        GossipSeedRegistryAutoConfiguration.class))
                .withBean(SeedSource.class, () -> own)));
    verifyNoInteractions(own);
  }

  @Test
  void settingsThatComeLaterFromAConfigServerDoNotLeadIntoTheCluster() {
    assertIsolated(
        report(
            isolated(inlined(Map.of("gossip.bind.port", 0)))
                .withInitializer(context -> addFirst(context, joining("bootstrapProperties")))));
  }

  @Test
  void dynamicSeedsThatComeLaterEndTheIsolation() {
    NodeReport report =
        report(
            isolated(new MapPropertySource("application", Map.of("gossip.cluster-name", "shop")))
                .withInitializer(context ->
                    addFirst(
                        context,
                        new MapPropertySource(
                            "Dynamic Test Properties",
                            Map.of(
                                "gossip.seeds",
                                seed,
                                "gossip.bind.host",
                                "127.0.0.1",
                                "gossip.bind.port",
                                0)))));
    assertThat(report.cluster()).isEqualTo("shop");
    assertThat(report.swim().seeds()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "target/test-classes",
        "target/it-classes",
        "build/resources/test",
        "build/resources/integrationTest",
        "build/resources/testFixtures",
        "build/resources/e2e",
        "out/integrationTest/resources",
        "out/test/shop",
        "bin/integration-test"
      })
  void seedsInAFolderOfTestsAreUsed(String root) throws IOException {
    assertThat(report(isolated(file(root))).swim().seeds()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "target/classes",
        "build/resources/main",
        "build/resources/latest",
        "out/production/resources",
        "out/test/shop/target/classes",
        "resources/test/shop/build/resources/main"
      })
  void seedsInAnotherFolderAreReplacedAndTheLogSaysSo(String root, CapturedOutput log)
      throws IOException {
    assertIsolated(report(isolated(file(root))));
    assertThat(log)
        .contains("gossip.seeds (", "application.properties", "gossip.test.isolated=false");
  }

  private static void assertIsolated(NodeReport report) {
    assertThat(report.swim().seeds()).isEmpty();
    assertThat(report.cluster()).startsWith("test-");
    assertThat(report.bound().getAddress().isLoopbackAddress()).isTrue();
  }

  private PropertySource<?> joining(String name) {
    return new MapPropertySource(name, Map.of("gossip.seeds", seed, "gossip.cluster-name", "shop"));
  }

  private static PropertySource<?> inlined(Map<String, Object> properties) {
    return new MapPropertySource(
        TestPropertySourceUtils.INLINED_PROPERTIES_PROPERTY_SOURCE_NAME, properties);
  }

  private PropertySource<?> file(String root) throws IOException {
    Path classPath = folder.resolve(root);
    Files.createDirectories(classPath.resolve("config"));
    Files.writeString(
        classPath.resolve("config/application.properties"),
        "gossip.bind.host=127.0.0.1\ngossip.bind.port=0\ngossip.seeds=" + seed);
    URLClassLoader loader = new URLClassLoader(new URL[] {classPath.toUri().toURL()}, null);
    return new PropertiesPropertySourceLoader()
        .load("file", new ClassPathResource("config/application.properties", loader))
        .get(0);
  }

  private ApplicationContextRunner isolated(PropertySource<?> settings) {
    return new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
        .withInitializer(context -> {
          context
              .getEnvironment()
              .getPropertySources()
              .addLast(
                  new MapPropertySource(
                      "defaults",
                      Map.of(
                          "gossip.bind.host", "127.0.0.1",
                          "gossip.join.startup-timeout", "0s")));
          addFirst(context, settings);
          new IsolatedTests()
              .customizeContext(
                  context,
                  new MergedContextConfiguration(
                      getClass(), null, null, null, new DelegatingSmartContextLoader()));
        });
  }

  private static void addFirst(ConfigurableApplicationContext context, PropertySource<?> source) {
    context.getEnvironment().getPropertySources().addFirst(source);
  }

  private static NodeReport report(ApplicationContextRunner application) {
    List<NodeReport> reports = new ArrayList<>();
    application.run(context ->
        reports.add(context.getBean(GossipNode.class).report().toCompletableFuture().join()));
    return reports.get(0);
  }
}
