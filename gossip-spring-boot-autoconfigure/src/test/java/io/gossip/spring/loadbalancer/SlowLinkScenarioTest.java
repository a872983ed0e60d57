package io.gossip.spring.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.gossip.lab.Host;
import io.gossip.lab.HostProcess;
import io.gossip.lab.Lab;
import io.gossip.lab.NetworkLab;
import io.gossip.spring.autoconfigure.GossipAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipLoadBalancerAutoConfiguration;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.commons.util.UtilAutoConfiguration;
import org.springframework.cloud.loadbalancer.config.BlockingLoadBalancerClientAutoConfiguration;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;

/** An application calls five instances, of which one is behind a slow link for a while. */
@NetworkLab
class SlowLinkScenarioTest {

  private static final int CALLS = 400;
  private static final int FIRST_PORT = 8080;

  private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

  @Test
  void aHostBehindASlowLinkIsAvoidedUntilTheLinkRecovers(Lab lab) throws InterruptedException {
    Host near = lab.host("near");
    Host far = lab.host("far");
    far.run("tc qdisc add dev eth0 root tbf rate 500kbit burst 2k latency 5s".split(" "));
    start(far, Stock.class, far.address());
    HostProcess shop = start(near, Shop.class, near.address(), far.address());
    assertThat(List.of(next(), next())).containsOnly("ready");

    assertThat(shareOfFar(shop)).isPositive().isLessThanOrEqualTo(0.03);

    far.run("tc qdisc del dev eth0 root".split(" "));
    await().atMost(Duration.ofMinutes(2)).until(() -> shareOfFar(shop) > 0.1);
  }

  private HostProcess start(Host host, Class<?> main, String... addresses) {
    return host.java(
        host.name(),
        List.of("-Xmx128m", "-Dsun.net.httpserver.nodelay=true"),
        Map.of(),
        main,
        List.of(addresses),
        line -> {
          if (line.startsWith("#")) {
            lines.add(line.substring(1));
          }
        });
  }

  private double shareOfFar(HostProcess shop) throws InterruptedException {
    shop.tell("call");
    return Double.parseDouble(next()) / CALLS;
  }

  private String next() throws InterruptedException {
    return Objects.requireNonNull(lines.poll(2, TimeUnit.MINUTES), "the process did not report");
  }

  /** An instance whose answers have 8 KB. */
  static final class Stock {
    private Stock() {}

    public static void main(String[] addresses) throws IOException {
      serve(addresses[0], FIRST_PORT);
      System.out.println("#ready");
    }

    static void serve(String address, int port) throws IOException {
      byte[] answer = new byte[8_000];
      HttpServer server = HttpServer.create(new InetSocketAddress(address, port), 0);
      server.createContext(
          "/",
          exchange -> {
            try (exchange) {
              exchange.sendResponseHeaders(200, answer.length);
              exchange.getResponseBody().write(answer);
            }
          });
      server.start();
    }
  }

  /**
   * Has four instances on its own host. Makes calls for each line, and counts those to the fifth.
   */
  @ImportAutoConfiguration({
    GossipAutoConfiguration.class,
    GossipLoadBalancerAutoConfiguration.class,
    LoadBalancerAutoConfiguration.class,
    BlockingLoadBalancerClientAutoConfiguration.class,
    SimpleDiscoveryClientAutoConfiguration.class,
    UtilAutoConfiguration.class
  })
  static final class Shop {

    public static void main(String[] addresses) throws IOException {
      SpringApplicationBuilder shop =
          new SpringApplicationBuilder(Shop.class)
              .web(WebApplicationType.NONE)
              .properties("gossip.loadbalancer.strategy=least-busy", "gossip.bind.host=127.0.0.1");
      for (int i = 0; i < 5; i++) {
        if (i > 0) {
          Stock.serve(addresses[0], FIRST_PORT + i);
        }
        shop.properties(
            "spring.cloud.discovery.client.simple.instances.stock[%d].uri=http://%s:%d"
                .formatted(i, addresses[i == 0 ? 1 : 0], FIRST_PORT + i));
      }
      LoadBalancerClient client = shop.run().getBean(LoadBalancerClient.class);
      System.out.println("#ready");
      BufferedReader input =
          new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
      while (input.readLine() != null) {
        int far = 0;
        for (int i = 0; i < CALLS; i++) {
          far += Boolean.TRUE.equals(client.execute("stock", Shop::callIsFar)) ? 1 : 0;
        }
        System.out.println("#" + far);
      }
    }

    private static boolean callIsFar(ServiceInstance instance) throws IOException {
      try (InputStream answer =
          instance.getUri().toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
        answer.readAllBytes();
      }
      return instance.getPort() == FIRST_PORT;
    }
  }
}
