package io.gossip.spring.isolation;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.HashMap;
import java.util.Map;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * Keeps the application of a test out of the cluster that its settings name, and lets its node use
 * a free port. Settings of the test itself have priority: a test that names seeds is not isolated.
 */
record IsolatedTests() implements ContextCustomizer {

  static final String SWITCH = "gossip.test.isolated";

  private static final String NAME = "gossip: isolated test";
  private static final String SEEDS = "gossip.seeds";
  private static final String PORT = "gossip.bind.port";

  /**
   * Settings of an isolated test, unless the test has others: no seeds, and no address of another
   * machine.
   */
  private static final Map<String, Object> ISOLATION =
      Map.of(
          SEEDS,
          "",
          "gossip.bind.host",
          "127.0.0.1",
          "gossip.advertise.host",
          "127.0.0.1",
          "gossip.bus.refresh-when-missed", // Spring pauses the contexts of tests
          "false",
          "gossip.join.fail-fast",
          "false",
          "gossip.join.min-members",
          "1",
          "gossip.settings.file",
          "",
          "gossip.shutdown.drain-delay",
          "0s");

  @Override
  public void customizeContext(
      ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
    ConfigurableEnvironment environment = context.getEnvironment();
    TestSettings test = new TestSettings(environment);
    if (!environment.getProperty(SWITCH, Boolean.class, true) || test.isSetByTest(SEEDS)) {
      return;
    }
    Map<String, Object> isolation = new HashMap<>(ISOLATION);
    isolation.put("gossip.revocation.file", "");
    isolation.put("gossip.revocation.when-stale", "serve"); // no authority can reach the test

    int port = Binder.get(environment).bind(PORT, Integer.class).orElse(7946);
    if (!isFree(port)) {
      isolation.put(PORT, 0);
    }
    isolation.keySet().removeIf(test::isSetByTest);
    MutablePropertySources sources = environment.getPropertySources();
    sources.addFirst(new MapPropertySource(NAME, isolation));
  }

  /**
   * Returns whether no other process uses the port. Another test or the application itself may run
   * on this machine.
   */
  private static boolean isFree(int port) {
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    try (ServerSocket tcp = new ServerSocket();
        DatagramSocket udp = new DatagramSocket(null)) {
      tcp.bind(address);
      udp.bind(address);
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
