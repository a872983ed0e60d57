package io.gossip.spring.actuate.dashboard;

import io.gossip.GossipNode;
import io.gossip.spring.Cluster;
import io.gossip.spring.Crowd;
import io.gossip.swim.SwimConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestTemplate;

/** Real applications on loopback: a shop that serves the dashboard, and what it calls. */
@SuppressWarnings("removal") // RestTemplate, from Spring Framework 7.1 on
final class Scene implements AutoCloseable {

  static final String PAGE = "/actuator/gossipdashboard";

  final Cluster cluster = new Cluster();
  private final List<GossipNode> nodes = new ArrayList<>();

  @Configuration(proxyBeanMethods = false)
  static class Shop {

    @Bean
    @LoadBalanced
    RestTemplate restTemplate() {
      return new RestTemplate();
    }
  }

  /** Answers after 20 ms of work. */
  @RestController
  static class Stock {

    volatile int status = 200;
    volatile CompletableFuture<Void> database = CompletableFuture.completedFuture(null);

    @GetMapping("/apples")
    ResponseEntity<String> apples() {
      database.join();
      long end = System.nanoTime() + Duration.ofMillis(20).toNanos();
      while (System.nanoTime() - end < 0) {
        Thread.onSpinWait();
      }
      return ResponseEntity.status(status).body("12");
    }
  }

  /** Starts shop-1, which the others join. */
  ConfigurableApplicationContext shop(String... more) {
    Stream<String> usual =
        Stream.of(
            "gossip.node-id=shop-1",
            "gossip.dashboard.enabled=true",
            "management.endpoints.web.exposure.include=gossip,gossipevents,gossiptraffic");
    return cluster.web(
        Shop.class, "shop", Stream.concat(usual, Stream.of(more)).toArray(String[]::new));
  }

  /** Starts an application whose service is its id without the number. */
  ConfigurableApplicationContext instance(String id, String... more) {
    return cluster.web(
        Stock.class,
        id.substring(0, id.lastIndexOf('-')),
        Stream.concat(Stream.of("gossip.node-id=" + id), Stream.of(more)).toArray(String[]::new));
  }

  /** Starts a node without Spring, which can announce what no application would. */
  GossipNode node(
      ConfigurableApplicationContext seed, String id, String zone, Map<String, String> state) {
    GossipNode node =
        GossipNode.builder()
            .id(id)
            .cluster(Cluster.report(seed).cluster())
            .swim(seed.getBean(SwimConfig.class))
            .bindHost(InetAddress.getLoopbackAddress())
            .bindPort(0)
            .seeds("127.0.0.1:" + Cluster.port(seed))
            .zone(zone)
            .state(state)
            .build();
    nodes.add(node);
    node.start();
    return node;
  }

  /** Returns the state of a member that offers a service at a port where nothing is called. */
  static Map<String, String> offer(String service, int port, String version) {
    return new TreeMap<>(
        Map.of(
            "service.id",
            service,
            "service.port",
            Integer.toString(port),
            "service.status",
            "UP",
            "service.version",
            version));
  }

  /** Starts a shop that knows 5,000 members, of 250 services. Every thousandth one is DOWN. */
  ConfigurableApplicationContext crowdedShop() throws IOException {
    ConfigurableApplicationContext shop =
        shop("gossip.swim.probe-interval=30m", "gossip.swim.watch-links=0");
    Crowd.gatherAt(
        Cluster.node(shop),
        5_000,
        index -> {
          Map<String, String> state =
              offer("service-" + index % 250, 10_000 + index, "1." + index % 3);
          state.put("service.status", index % 1000 == 999 ? "DOWN" : "UP");
          return state;
        });
    return shop;
  }

  /** Blocks the thread of a node, which completes its reports, as a long pause does. */
  static void pause(GossipNode node, CompletableFuture<Void> end) throws InterruptedException {
    Thread caller = Thread.currentThread();
    CountDownLatch paused = new CountDownLatch(1);
    do {
      node.report()
          .thenRun(() -> {
            if (!Thread.currentThread().equals(caller)) { // else the report was already complete
              paused.countDown();
              end.join();
            }
          });
    } while (!paused.await(50, TimeUnit.MILLISECONDS));
  }

  static void fail(ConfigurableApplicationContext instance) {
    instance.getBean(Stock.class).status = 500;
  }

  /** Calls a service this many times, and returns how many calls have failed. */
  static int call(ConfigurableApplicationContext shop, String service, int times) {
    int failed = 0;
    for (int i = 0; i < times; i++) {
      try {
        shop.getBean(RestTemplate.class)
            .getForObject("http://" + service + "/apples?token=secret", String.class);
      } catch (RuntimeException e) {
        failed++;
      }
    }
    return failed;
  }

  @Override
  public void close() {
    nodes.forEach(GossipNode::close);
    cluster.close();
  }
}
