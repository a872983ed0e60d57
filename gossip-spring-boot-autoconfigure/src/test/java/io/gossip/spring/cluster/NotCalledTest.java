package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpMethod;
import reactor.netty.DisposableServer;

/** Asks a caller why it does not call an instance, and does what the answer says. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class NotCalledTest {
  private static final String LOG = "logging.level.io.gossip.spring.actuate.explain=info";

  private final Cluster cluster = new Cluster();
  private final Servers servers = new Servers();

  @SuppressWarnings("NullAway.Init") // each test starts it
  private ConfigurableApplicationContext shop;

  private void startShop(String... properties) {
    shop = cluster.web(Shops.Shop.class, "shop", Actuator.open(properties));
  }

  @AfterEach
  void stop() {
    servers.close();
    cluster.close();
  }

  @Test
  void weightPortAndMissingServiceAreNamed() {
    startShop("gossip.discovery.include-self=false");
    awaitReason(
        cluster.plain("stock", "gossip.instance.port=81", "gossip.instance.weight=0"),
        "its weight is 0 (gossip.instance.weight)");
    awaitReason(cluster.plain("stock"), "no port", "gossip.instance.port");
    awaitReason(cluster.plain("job", "gossip.instance.register=false"), "it announces no service");
    awaitReason(shop, "this application itself");
    assertThat(
            new Actuator(shop).get("/gossip").at("/notCalled/stock").findValuesAsString("reason"))
        .containsExactlyInAnyOrder("NO_WEIGHT", "NO_PORT");
  }

  @Test
  void statusSaysWhoSetItAndIsLoggedWhenItBeginsAndEnds(CapturedOutput log) {
    startShop(LOG);
    ConfigurableApplicationContext stock =
        cluster.web(
            "stock",
            Actuator.open(
                LOG, "gossip.node-id=s1", "management.endpoint.gossip.access=unrestricted"));
    AvailabilityChangeEvent.publish(stock, ReadinessState.REFUSING_TRAFFIC);
    awaitReason(stock, "OUT_OF_SERVICE", "readiness");
    new Actuator(stock).send(HttpMethod.POST, "/gossip", Map.of("status", "OUT_OF_SERVICE"));
    awaitReason(stock, "OUT_OF_SERVICE", "by an operator", "CANCEL_OVERRIDE");
    await()
        .untilAsserted(
            () -> assertThat(log).contains("s1 (stock) is not called because " + reason(stock)));

    AvailabilityChangeEvent.publish(stock, ReadinessState.ACCEPTING_TRAFFIC);
    new Actuator(stock).send(HttpMethod.POST, "/gossip", Map.of("status", "CANCEL_OVERRIDE"));
    await().untilAsserted(() -> assertThat(log).contains("s1 (stock) is called again"));
    assertThat(reason(stock)).isEmpty();

    stock.close();
    await()
        .untilAsserted(() ->
            assertThat(new Actuator(shop).get("/gossip/s1").toString())
                .contains("it has left the cluster"));
  }

  @Test
  void quarantineNamesTheErrorButTheLastInstanceIsStillCalled() {
    startShop("gossip.loadbalancer.feedback.quarantine=1s");
    DisposableServer closed = servers.start("one");
    ConfigurableApplicationContext stock = cluster.plain("stock", Servers.offering(closed));
    Cluster.awaitInstances(shop, "stock", 1);
    Servers.stop(closed);
    await()
        .atMost(Cluster.PATIENCE)
        .untilAsserted(() -> {
          callFails();
          assertThat(new Actuator(shop).get("/health/gossip").at("/details/problems").toString())
              .contains("Connection refused");
        });
    assertThat(reason(stock)).isEmpty();
    await()
        .untilAsserted(() ->
            assertThat(new Actuator(shop).text(HttpMethod.GET, "/prometheus", null))
                .contains("kind=\"calls-fail\",member=\"" + Cluster.node(stock).id() + "\"} 1.0"));

    cluster.plain("stock", Servers.offering(servers.start("two")));
    await()
        .atMost(Cluster.PATIENCE)
        .untilAsserted(() -> {
          assertThat(Objects.requireNonNull(Shops.calls(shop).get("RestClient")).get())
              .isEqualTo("two");
          assertThat(reason(stock))
              .contains("a call to it failed", "Connection refused", "avoided for");
        });
  }

  @Test
  void crashesAreListedForAnInstanceThatFlaps() {
    startShop("gossip.loadbalancer.flap-damping.suppress=900");
    cluster.plain("stock", "gossip.instance.port=81");
    ConfigurableApplicationContext stock = cluster.plain("stock", "gossip.instance.port=82");
    Cluster.awaitInstances(shop, "stock", 2);
    for (int crash = 0; crash < 2; crash++) {
      Cluster.node(stock).stop();
      awaitReason(stock, "declared dead: connection refused");
      Cluster.node(stock).start();
      Cluster.awaitInstances(shop, "stock", 2);
    }
    awaitReason(stock, "it returned from a crash", "s ago, a crash");
  }

  @Test
  void instancesOfAnotherRegistryAreListedWithWhatItSays() {
    String listed = "spring.cloud.discovery.client.simple.instances.stock";
    startShop(
        listed + "[0].uri=http://127.0.0.1:" + servers.start("one").port(),
        listed + "[1].uri=http://127.0.0.1:81",
        listed + "[1].metadata[instance_status]=DOWN");
    assertThat(Objects.requireNonNull(Shops.calls(shop).get("RestClient")).get()).isEqualTo("one");
    assertThat(new Actuator(shop).get("/gossip").at("/notCalled/stock"))
        .singleElement()
        .asString()
        .contains("127.0.0.1:81", "another registry lists it as out of service");
  }

  @Test
  void healthThatIsNotUpHasAReason() {
    startShop("gossip.health.min-members=2", "management.endpoint.gossip.access=unrestricted");
    assertThat(healthReason()).contains("gossip.health.min-members is 2");
    cluster.plain("stock");
    await().until(() -> healthReason().isEmpty());
    new Actuator(shop).send(HttpMethod.POST, "/gossip", Map.of("action", "leave"));
    await().until(() -> healthReason().contains("leaves"));
  }

  private void callFails() {
    assertThatThrownBy(Objects.requireNonNull(Shops.calls(shop).get("RestClient"))::get)
        .isInstanceOf(RuntimeException.class);
  }

  private String healthReason() {
    return new Actuator(shop).get("/health/gossip").at("/details/reason").asString("");
  }

  private void awaitReason(ConfigurableApplicationContext instance, String... words) {
    await()
        .atMost(Cluster.PATIENCE)
        .untilAsserted(() -> assertThat(reason(instance)).contains(words));
  }

  private String reason(ConfigurableApplicationContext instance) {
    return new Actuator(shop)
        .get("/gossip/{id}", Cluster.node(instance).id().value())
        .path("notCalledBecause")
        .stringValue("");
  }
}
