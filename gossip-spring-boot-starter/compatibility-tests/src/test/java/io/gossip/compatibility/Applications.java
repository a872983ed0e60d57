package io.gossip.compatibility;

import io.gossip.GossipNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;

/** Starts the Spring Boot applications of the programs here, on loopback. */
final class Applications {

  private static final List<String> COMMON =
      List.of(
          "--spring.main.banner-mode=off",
          "--logging.level.root=warn",
          "--server.address=127.0.0.1",
          "--gossip.bind.host=127.0.0.1",
          "--gossip.bind.port=0",
          "--gossip.encryption.keys=q8Zk3T0bN5uWm1Xe7RcYv2LhA9sJd4GfP6oKiUtBwCE=",
          "--gossip.shutdown.drain-delay=0s",
          "--gossip.metrics.all-series=true",
          "--management.endpoints.web.exposure.include=*",
          "--management.endpoint.gossipkeys.access=unrestricted",
          "--management.endpoint.gossip.show-values=always",
          "--management.endpoint.gossipinstances.show-values=always",
          "--management.endpoint.gossipsettings.show-values=always",
          "--management.endpoint.gossiptargets.show-values=always",
          "--management.endpoint.health.show-details=always",
          "--management.info.gossip.enabled=true");

  private Applications() {}

  /**
   * Starts an application, whose node has the name of the service with {@code -1} as its id.
   *
   * @param listener gets all events of the application
   */
  static ConfigurableApplicationContext start(
      Class<?> configuration,
      WebApplicationType type,
      String name,
      Consumer<Object> listener,
      List<String> arguments) {
    List<String> all = new ArrayList<>(COMMON);
    all.add("--spring.application.name=" + name);
    all.add("--gossip.node-id=" + name + "-1");
    all.addAll(arguments);
    ApplicationListener<ApplicationEvent> events =
        event ->
            listener.accept(
                event instanceof PayloadApplicationEvent<?> wrapper ? wrapper.getPayload() : event);
    return new SpringApplicationBuilder(configuration)
        .web(type)
        .properties("server.port=0")
        .registerShutdownHook(false)
        .listeners(events)
        .run(all.toArray(String[]::new));
  }

  /**
   * Returns a port of loopback that is free for TCP and UDP. It lies below those that the system
   * hands out, so that no connection takes it before the application does.
   */
  static int freePort() {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    for (int attempt = 1; ; attempt++) {
      int port = ThreadLocalRandom.current().nextInt(10_000, 32_000);
      try (ServerSocket tcp = new ServerSocket(port, 1, loopback);
          DatagramSocket udp = new DatagramSocket(port, loopback)) {
        return port;
      } catch (IOException e) {
        if (attempt == 100) {
          throw new UncheckedIOException(e);
        }
      }
    }
  }

  /** Returns the gossip port of a running application. */
  static int port(ConfigurableApplicationContext application) {
    return application.getBean(GossipNode.class).members().self().address().getPort();
  }
}
