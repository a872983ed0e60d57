package io.gossip.spring.number;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.GossipNode;
import io.gossip.spring.Cluster;
import io.gossip.spring.autoconfigure.GossipAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipNumbersAutoConfiguration;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.json.JsonMapper;

class ClusterNumbersTest {

  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  GossipAutoConfiguration.class, GossipNumbersAutoConfiguration.class))
          .withBean(MeterRegistry.class, () -> registry)
          .withPropertyValues(
              "spring.application.name=shop",
              "gossip.cluster-name=numbers",
              "gossip.profile=local",
              "gossip.bind.host=127.0.0.1",
              "gossip.bind.port=0");
  private final ApplicationContextRunner alone = runner.withPropertyValues("gossip.enabled=false");

  @Test
  void numbersOfOtherMembersAreInBeanEndpointAndMetersUntilTheyLeave() {
    runner.run(context -> {
      context.getBean(NumberMeters.class).bindTo(registry);
      assertThat(registry.getMeters()).isEmpty();
      ClusterNumbers numbers = context.getBean(ClusterNumbers.class);
      numbers.set("queue", 2);
      Gauge sum = registry.get("gossip.numbers").tags("name", "queue", "aggregate", "sum").gauge();
      try (GossipNode orders = join(context, "orders", "queue", "jobs")) {
        await().atMost(Cluster.PATIENCE).until(() -> sum.value() == 10 && hasMeters("jobs"));
        assertThat(numbers.of("queue", "ORDERS").sum()).isEqualTo(8);
        var endpoint = new GossipNumbersEndpoint(context.getBean(SharedNumbers.class));
        assertThat(json(endpoint.numbers("queue", null, "1")))
            .contains(
                "count:2,members:2,sum:10.0,average:5.0,min:2.0,max:8.0",
                "top:[{member:orders,service:orders,value:8.0")
            .doesNotContain("jobs", "value:2.0");
        assertThat(json(endpoint.numbers(null, "none", null))).contains("numbers:[]");
        assertThat(endpoint.numbers(null, null, "-1").getStatus()).isEqualTo(400);
        orders.leave().toCompletableFuture().join();
      }
      await().atMost(Cluster.PATIENCE).until(() -> sum.value() == 2 && !hasMeters("jobs"));
    });
  }

  @Test
  void namesOfOtherMembersGetLimitedMetersAndDoNotDisplaceOwnOnes() {
    runner.run(context -> {
      context.getBean(NumberMeters.class).bindTo(registry);
      context.getBean(ClusterNumbers.class).set("z", 1);
      assertThat(registry.get("gossip.numbers.omitted").gauge().value()).isZero();
      List<GossipNode> others = new ArrayList<>();
      try {
        for (int i = 0; i < 8; i++) {
          others.add(join(context, "other" + i, "a" + i, "b" + i, "c" + i, "d" + i));
        }
        await()
            .atMost(Cluster.PATIENCE)
            .ignoreExceptions()
            .until(() -> registry.get("gossip.numbers.omitted").gauge().value() == 1);
        assertThat(registry.find("gossip.numbers.age").meters()).hasSize(32);
        assertThat(hasMeters("z")).isTrue();
      } finally {
        others.forEach(GossipNode::stop);
      }
    });
  }

  @Test
  void withoutANodeAMeterIsReadBesideASupplierThatBlocksAlsoAfterARestart() {
    CompletableFuture<Double> blocking = new CompletableFuture<>();
    alone
        .withPropertyValues("gossip.numbers.my_queue.size=orders.waiting", "gossip.numbers.off=")
        .run(context -> {
          ClusterNumbers numbers = context.getBean(ClusterNumbers.class);
          numbers.set("blocked", blocking::join);
          Gauge.builder("orders.waiting", () -> 3).register(registry);
          assertThat(numbers.names()).containsExactly("blocked", "my_queue.size");
          await().until(() -> numbers.of("my_queue.size", "shop").sum() == 3);
          context.stop();
          assertThat(numbers.of("my_queue.size").count()).isZero();
          context.start();
          await().until(() -> numbers.of("my_queue.size").sum() == 3);
        });
    blocking.complete(0d);
  }

  @Test
  void aChildContextUsesTheNumbersOfItsParent() {
    alone.run(parent ->
        alone
            .withParent(parent)
            .run(child ->
                assertThat(child.getBean(ClusterNumbers.class))
                    .isSameAs(parent.getBean(ClusterNumbers.class))));
  }

  @Test
  void aFifthNumberAWrongNameOrMissingMicrometerFailTheStart() {
    fails(
        alone.withPropertyValues(
            Stream.of("a", "b", "c", "d", "e")
                .map(name -> "gossip.numbers." + name + "=x")
                .toArray(String[]::new)),
        "must be renamed or removed");
    fails(alone.withPropertyValues("gossip.numbers.[a/b]=x"), "gossip.numbers.a/b");
    fails(
        alone
            .withPropertyValues("gossip.numbers.a=x")
            .withClassLoader(new FilteredClassLoader("io.micrometer.core")),
        "without Micrometer");
  }

  private static void fails(ApplicationContextRunner application, String words) {
    application.run(context ->
        assertThat(context)
            .getFailure()
            .rootCause()
            .isInstanceOf(InvalidGossipPropertyException.class)
            .hasMessageContaining(words));
  }

  private boolean hasMeters(String name) {
    return registry.find("gossip.numbers").tag("name", name).gauge() != null;
  }

  private static String json(WebEndpointResponse<?> response) {
    return JsonMapper.shared().writeValueAsString(response.getBody()).replace("\"", "");
  }

  private static GossipNode join(
      ConfigurableApplicationContext seed, String service, String... names) {
    GossipNode node =
        GossipNode.builder()
            .id(service)
            .cluster("numbers")
            .bindHost(InetAddress.getLoopbackAddress())
            .bindPort(0)
            .seeds("127.0.0.1:" + Cluster.port(seed))
            .build();
    node.put("service.id", service);
    Stream.of(names).forEach(name -> node.numbers().set(name, 8));
    node.start();
    return node;
  }
}
