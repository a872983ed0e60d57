package io.gossip.spring.support.isolation;

import io.gossip.GossipNodeBuilder;
import io.gossip.membership.OneLine;
import io.gossip.netty.AddressPreference;
import io.gossip.netty.AddressPreference.Family;
import io.gossip.spring.GossipNodeCustomizer;
import io.netty.util.NetUtil;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;

/**
 * The settings of an isolated test: no seeds, a key of its own, a free port on loopback, and a
 * cluster name that no other process has. Each gives way to a setting of the test. That is decided
 * when it is read, because dynamic properties may be added later.
 */
public final class Isolation extends EnumerablePropertySource<Isolation.Own> {

  /** What a wrapper of this source, such as one that decrypts values, passes on. */
  record Own(String cluster, String key) {}

  static final String NAME = "gossip: isolated test";
  private static final String CLUSTER = "gossip.cluster-name";
  private static final String HOST = "gossip.bind.host";
  private static final String PORT = "gossip.bind.port";
  private static final String ADVERTISED_HOST = "gossip.advertise.host";
  private static final String ADVERTISED_PORT = "gossip.advertise.port";
  private static final String INCLUDE_SELF = "gossip.discovery.include-self";
  private static final String KEYS = "gossip.encryption.keys";
  private static final String SIGN = "gossip.identity.sign";
  private static final String SIGNING_BUNDLE = "gossip.identity.bundle";
  private static final String LOOPBACK = "127.0.0.1";

  /** These are off also in a test that names its seeds, or has a copy of the application's file. */
  private static final List<String> SOURCES =
      List.of("gossip.seed-table.enabled", "gossip.seed-registry.enabled");

  private static final Logger log = LoggerFactory.getLogger(Isolation.class);

  private final ConfigurableEnvironment environment;
  private final String cluster;
  private final Map<String, String> values = new TreeMap<>();

  /** Creates the settings, with the cluster and the key of a parent context if that has them. */
  Isolation(ConfigurableEnvironment environment) {
    super(NAME, ownOf(environment));
    this.environment = environment;
    this.cluster = getSource().cluster;
    values.put(TestSettings.SEEDS, "");
    SOURCES.forEach(source -> values.put(source, "false"));
    values.put(CLUSTER, cluster);
    values.put(HOST, LOOPBACK);
    values.put(PORT, "0");
    values.put(ADVERTISED_HOST, LOOPBACK);
    values.put(ADVERTISED_PORT, "");
    values.put("gossip.bus.refresh-when-missed", "false"); // Spring pauses the contexts of tests
    values.put(INCLUDE_SELF, "false");
    values.put(KEYS, getSource().key);
    values.put(SIGN, "false");
    values.put(SIGNING_BUNDLE, "");
    values.put("gossip.ssl.bundle", "");
    values.put("gossip.dns.port", "");
    values.put("gossip.eureka.port", "");
    values.put("gossip.join.fail-fast", "false");
    values.put("gossip.join.min-members", "1");
    values.put("gossip.revocation.file", "");
    values.put(
        "gossip.revocation.when-stale", "serve-without-list"); // no authority can reach the test
    values.put("gossip.settings.file", "");
    values.put("gossip.settings.startup-timeout", "0s");
    values.put("gossip.shutdown.drain-delay", "0s");
  }

  /** Returns whether this is the environment of a test whose node joins no cluster. */
  public static boolean isOn(ConfigurableEnvironment environment) {
    if (!environment.getPropertySources().contains(NAME)) {
      return false;
    }
    TestSettings test = new TestSettings(environment);
    return test.isSwitchedOn() && !test.namesSeeds();
  }

  private static Own ownOf(ConfigurableEnvironment environment) {
    PropertySource<?> parent = environment.getPropertySources().get(NAME);
    return parent != null && parent.getSource() instanceof Own own
        ? own
        : new Own("test-" + UUID.randomUUID(), randomKey());
  }

  private static String randomKey() {
    byte[] secret = new byte[32];
    new SecureRandom().nextBytes(secret);
    return Base64.getEncoder().encodeToString(secret);
  }

  @Override
  public String[] getPropertyNames() {
    return values.keySet().toArray(String[]::new);
  }

  @Override
  public boolean containsProperty(String name) {
    return getProperty(name) != null;
  }

  @Override
  public @Nullable String getProperty(String name) {
    if (!values.containsKey(name)) {
      return null;
    }
    TestSettings test = new TestSettings(environment);
    return test.isSwitchedOn()
            && isNeeded(name, test)
            && (SOURCES.contains(name) || (!test.namesSeeds() && !test.isSetByTest(name)))
        ? values.get(name)
        : null;
  }

  private boolean isNeeded(String name, TestSettings test) {
    return switch (name) {
      case INCLUDE_SELF -> stubsOwnService();
      case KEYS -> test.origin(KEYS) != null || test.origin("gossip.security.require") != null;
      case SIGN, SIGNING_BUNDLE -> !test.isSetByTest(SIGNING_BUNDLE) && !test.isSetByTest(SIGN);
      default -> true;
    };
  }

  /** Without the starter, a static list gets all calls for the application's own name. */
  private boolean stubsOwnService() {
    String own = environment.getProperty("spring.application.name");
    return own != null
        && environment.containsProperty(
            "spring.cloud.discovery.client.simple.instances." + own + "[0].uri");
  }

  /**
   * Isolates the node itself, as its last {@link GossipNodeCustomizer}. Beans of the application
   * and the properties of a Config Server could otherwise lead it into a cluster.
   */
  void enforce(GossipNodeBuilder node) {
    TestSettings test = new TestSettings(environment);
    if (!test.isSwitchedOn()) {
      return;
    }
    node.seedSources(List.of());
    if (test.namesSeeds()) {
      log.info("This test is not isolated, because it sets {}", describe(test, TestSettings.SEEDS));
      return;
    }
    node.seeds(List.of());
    if (!test.isSetByTest(CLUSTER)) {
      node.cluster(cluster);
    }
    if (!test.isSetByTest(PORT)) {
      node.bindPort(0);
    }
    if (!test.isSetByTest(HOST)) {
      node.bindHost(NetUtil.LOCALHOST4);
    }
    if (!test.isSetByTest(ADVERTISED_HOST) && !test.isSetByTest(ADVERTISED_PORT)) {
      node.address(new AddressPreference(LOOPBACK, null, List.of(), List.of(), Family.AUTO));
    }
    logReplaced(test);
  }

  private void logReplaced(TestSettings test) {
    String replaced =
        values.keySet().stream()
            .filter(name -> test.origin(name) != null && containsProperty(name))
            .map(name -> describe(test, name))
            .collect(Collectors.joining(", "));
    log.info(
        "This test is isolated: its gossip node joins no cluster. {}To use the settings and beans of"
            + " the application as they are, set {}=false",
        replaced.isEmpty() ? "" : "These settings are not used: " + replaced + ". ",
        TestSettings.SWITCH);
    if (test.isSetByTest(CLUSTER) && test.isSetByTest(PORT) && !isAnyPort()) {
      log.warn(
          "Other processes can join this test, because it sets both {} and {}. Remove one of them"
              + " from the test",
          describe(test, CLUSTER),
          describe(test, PORT));
    }
  }

  private boolean isAnyPort() {
    return "0".equals(environment.getProperty(PORT));
  }

  private static String describe(TestSettings test, String property) {
    return property + " (" + OneLine.of(test.origin(property)) + ")";
  }
}
