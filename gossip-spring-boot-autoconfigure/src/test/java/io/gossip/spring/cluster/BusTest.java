package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossip.membership.Member;
import io.gossip.message.MissedMessages;
import io.gossip.spring.Cluster;
import io.gossip.spring.bus.BusReceiver;
import io.gossip.spring.bus.PriceEvent;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.cloud.bus.BusBridge;
import org.springframework.cloud.bus.BusProperties;
import org.springframework.cloud.bus.event.ShutdownRemoteApplicationEvent;
import org.springframework.cloud.bus.jackson.RemoteApplicationEventScan;
import org.springframework.cloud.context.environment.EnvironmentManager;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.http.HttpMethod;

/** Three applications with Spring Cloud Bus and without Spring Cloud Stream. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BusTest {

  private static final Cluster cluster = new Cluster();
  private static ConfigurableApplicationContext sender;
  private static ConfigurableApplicationContext shop;
  private static ConfigurableApplicationContext stock;
  private static List<ConfigurableApplicationContext> all;

  @BeforeAll
  static void start() {
    String on = "spring.cloud.bus.enabled=true";
    String shutdown = "gossip.bus.allow-shutdown=true";
    String keys = "gossip.settings.keys=shop.*,server.http2.enabled";
    String onlyBus = "gossip.settings.refresh-keys=none";
    sender =
        cluster.web(
            Heard.class,
            "shop",
            on,
            keys,
            onlyBus,
            shutdown,
            "management.endpoint.env.post.valid-keys-regex=own.*", // not for the bus
            "management.endpoints.web.exposure.include=busrefresh,busenv,busshutdown");
    shop = cluster.plain(Heard.class, "shop", on, keys, onlyBus, "gossip.bus.wave-interval=100ms");
    stock = cluster.plain(Heard.class, "stock", on, shutdown);
    all = List.of(sender, shop, stock);
    all.forEach(each -> Cluster.awaitMembers(each, 3));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @BeforeEach
  void forget() {
    all.forEach(each -> heard(each).clear());
  }

  @Test
  void refreshReachesAllWithOneMessageAndDisturbsNeitherNodesNorIds() {
    List<Member> members = all.stream().map(each -> Cluster.node(each).members().self()).toList();
    List<String> ids = all.stream().map(BusTest::id).toList();
    long published = published();
    assertThat(post("/busrefresh", Map.of())).isEqualTo(204);
    all.forEach(each -> awaitHeard(each, "refresh"));
    drain();
    assertThat(published()).isEqualTo(published + 2);
    assertThat(all).map(each -> Cluster.node(each).members().self()).isEqualTo(members);
    assertThat(all).map(BusTest::id).isEqualTo(ids);
  }

  @Test
  void nodeIdAddressesOneInstance() {
    assertThat(post("/busrefresh/shop/*/" + Cluster.node(shop).id(), Map.of())).isEqualTo(204);
    drain();
    assertThat(heard(shop)).containsExactly("refresh");
    assertThat(heard(sender)).isEmpty();
    assertThat(heard(stock)).isEmpty();
  }

  @Test
  void ownEventsArriveOnceAndInOrderEvenIfAListenerThrows() {
    shop.publishEvent(new PriceEvent(this, id(shop), "stock", "only stock"));
    sender.getBean(BusBridge.class).send(new PriceEvent(this, id(sender), "stock", "throw"));
    shop.publishEvent(new PriceEvent(this, id(shop), "**", "all"));
    awaitHeard(stock, "only stock", "all");
    awaitHeard(sender, "all");
    drain();
    assertThat(heard(shop)).containsExactly("only stock", "all");
    assertThat(count(stock, "failed")).isOne();
  }

  @Test
  void propertyIsBoundWhereItIsListed() {
    assertThat(post("/busenv", Map.of("name", "server.HTTP2.enabled", "value", "true")))
        .isEqualTo(204);
    drain();
    assertThat(all)
        .map(each -> each.getBean(ServerProperties.class).getHttp2().isEnabled())
        .containsExactly(true, true, false);
  }

  @Test
  void propertyThatTheBusHasSetStaysClosedToSpringCloudsOwnEndpoint() {
    assertThat(post("/busenv", Map.of("name", "shop.size", "value", "1"))).isEqualTo(204);
    drain();

    assertThatThrownBy(() -> sender.getBean(EnvironmentManager.class).setProperty("shop.size", "2"))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(sender.getEnvironment().getProperty("shop.size")).isEqualTo("1");
  }

  @Test
  void propertyForAnotherServiceIsNotSetAtTheSender() {
    assertThat(post("/busenv/stock", Map.of("name", "shop.other", "value", "1"))).isEqualTo(204);
    drain();
    assertThat(all).noneMatch(each -> each.getEnvironment().containsProperty("shop.other"));
  }

  @Test
  void refusedPropertyIsABadRequestAndIsSetNowhere() {
    long published = published();
    Map.of(
            "unlisted",
            "1",
            "Spring.main.x",
            "1",
            "shop.text",
            "${user.home}",
            "server.http2.enabled",
            "many",
            "shop.long",
            "x".repeat(256 * 1024))
        .forEach((name, value) -> {
          String before = sender.getEnvironment().getProperty(name);
          assertThat(post("/busenv", Map.of("name", name, "value", value))).as(name).isEqualTo(400);
          assertThat(sender.getEnvironment().getProperty(name)).isEqualTo(before);
        });
    assertThat(published()).isEqualTo(published);
  }

  @Test
  void instanceThatMissedMessagesRefreshesOnlyItself() {
    long published = published();
    stock
        .getBean(BusReceiver.class)
        .onMissed(new MissedMessages(MissedMessages.Reason.AWAY, null, 0));
    awaitHeard(stock, "refresh");
    assertThat(published()).isEqualTo(published);
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void shutdownStopsOnlyAnApplicationThatAllowsIt() {
    assertThatThrownBy(
            () -> shop.publishEvent(new ShutdownRemoteApplicationEvent(this, id(shop), () -> "**")))
        .hasMessageContaining("gossip.bus.allow-shutdown");
    post("/busshutdown/shop/*/" + Cluster.node(shop).id(), Map.of());
    drain();
    assertThat(count(shop, "refused")).isOne();
    post("/busshutdown/stock", Map.of());
    Cluster.awaitMembers(sender, 2);
    await().atMost(Cluster.PATIENCE).until(() -> !stock.isActive());
    assertThat(shop.isRunning()).isTrue();
  }

  /** Waits until all have handled what the sender has published, by one more message. */
  private void drain() {
    sender.publishEvent(new PriceEvent(this, id(sender), "**", "end"));
    all.forEach(each -> soon().until(() -> heard(each).remove("end")));
  }

  private static void awaitHeard(ApplicationContext context, String... expected) {
    soon().untilAsserted(() -> assertThat(heard(context)).containsExactly(expected));
  }

  private static ConditionFactory soon() {
    return await().atMost(Cluster.PATIENCE).pollInterval(Duration.ofMillis(5));
  }

  private static int post(String path, Map<String, String> body) {
    return new Actuator(sender).status(HttpMethod.POST, path, body);
  }

  private static long published() {
    return all.stream().mapToLong(each -> Cluster.node(each).messages().stats().published()).sum();
  }

  private static double count(ApplicationContext context, String outcome) {
    return context
        .getBean(MeterRegistry.class)
        .get("gossip.bus.events")
        .tag("outcome", outcome)
        .functionCounter()
        .count();
  }

  private static String id(ApplicationContext context) {
    return context.getBean(BusProperties.class).getId();
  }

  private static List<String> heard(ApplicationContext context) {
    return context.getBean(Heard.class).events;
  }

  @RemoteApplicationEventScan(basePackageClasses = PriceEvent.class)
  @EnableConfigurationProperties(ServerProperties.class)
  static class Heard {
    final List<String> events = new CopyOnWriteArrayList<>();

    @EventListener(RefreshScopeRefreshedEvent.class)
    void refreshed() {
      events.add("refresh");
    }

    @EventListener
    void on(PriceEvent event) {
      if (event.getItem().equals("throw")) {
        throw new IllegalStateException("thrown by the test");
      }
      events.add(event.getItem());
    }
  }
}
