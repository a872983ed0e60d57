package io.gossip.spring.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.addon.messages.protocol.stream.StreamMember;
import io.gossip.spring.Cluster;
import io.gossip.spring.autoconfigure.GossipAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipMessagesAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipMetricsAutoConfiguration;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;

/** An application that does not use messages has no meters for them, and searches no records. */
class UnusedMessagesTest {

  @ClusterMessage("unused-messages-test")
  record Greeting(String text) {}

  static class Listening {
    @EventListener
    void on(MessagesMissedEvent missed) {}
  }

  interface DomainEvent {}

  sealed interface Payment {
    record Paid() implements Payment {}
  }

  interface News {}

  @ClusterMessage("unused-messages-test-news")
  record Headline() implements News {}

  static class WithDomainEvents {
    @EventListener
    void on(DomainEvent event) {}
  }

  static class WithPayments {
    @EventListener
    void on(Payment event) {}
  }

  static class WithNews {
    final List<News> received = new CopyOnWriteArrayList<>();

    @EventListener
    void on(News news) {
      received.add(news);
    }
  }

  private final Cluster cluster = new Cluster();

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void metersComeWhenTheBeanIsAskedFor() {
    ConfigurableApplicationContext shop = cluster.web("shop", "spring.cloud.bus.enabled=false");
    assertThat(counters(shop)).isEmpty();
    shop.getBean(ClusterMessages.class);
    assertThat(counters(shop)).hasSize(7).allMatch(each -> each.count() == 0);
  }

  @Test
  void listenerOrCacheBringsThemFromTheStart() {
    assertThat(counters(cluster.plain(Listening.class, "shop", "spring.cloud.bus.enabled=false")))
        .hasSize(7);
    assertThat(
            counters(
                cluster.plain(
                    "stock", "spring.cloud.bus.enabled=false", "gossip.cache.names=prices")))
        .hasSize(7);
  }

  @Test
  void messagesOfOthersAreNoUseUntilAListenerCouldWantThem() {
    ConfigurableApplicationContext shop = cluster.web("shop", "spring.cloud.bus.enabled=false");
    ConfigurableApplicationContext stock = cluster.plain("stock");
    Cluster.awaitMembers(shop, 2);
    Cluster.awaitMembers(stock, 2);
    assertThat(stock.getBean(ClusterMessages.class).publish(new Greeting("one")).members())
        .isZero();
    assertThat(Cluster.node(shop).state()).doesNotContainKey(StreamMember.LISTENS);
    assertThat(counters(shop)).isEmpty();

    List<Object> received = new CopyOnWriteArrayList<>();
    shop.addApplicationListener(ApplicationListener.<Object>forPayload(received::add));
    stock.getBean(ClusterMessages.class).publish(new Greeting("two"));
    await().atMost(Cluster.PATIENCE).until(() -> received.contains(new Greeting("two")));
    assertThat(counters(shop)).hasSize(7);
  }

  @Test
  void listenerOfASealedInterfaceWithoutMessagesIsNoUse() {
    assertThat(Cluster.node(withoutBus(WithPayments.class)).state())
        .doesNotContainKey(StreamMember.LISTENS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"unused-messages-test", "gossip.reserved"})
  void listenerOfAnInterfaceStopsListeningIfNoMessageImplementsIt(String firstMessage) {
    ConfigurableApplicationContext shop = withoutBus(WithDomainEvents.class);
    ConfigurableApplicationContext reader = withoutBus(WithNews.class);
    ConfigurableApplicationContext stock = cluster.plain("stock");
    Cluster.awaitMembers(stock, 3);

    Cluster.node(stock).messages().publish(firstMessage, "{}");

    await()
        .atMost(Cluster.PATIENCE)
        .until(() -> !Cluster.node(shop).state().containsKey(StreamMember.LISTENS));
    assertThat(counters(shop)).isEmpty();
    stock.getBean(ClusterMessages.class).publish(new Headline());
    await()
        .atMost(Cluster.PATIENCE)
        .until(() -> reader.getBean(WithNews.class).received.equals(List.of(new Headline())));
    assertThat(Cluster.node(reader).state()).containsKey(StreamMember.LISTENS);
    assertThat(counters(reader)).hasSize(7);
  }

  @Test
  void metersAlsoComeIfTheAutoConfigurationsAreImportedByName() {
    new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                GossipAutoConfiguration.class,
                GossipMessagesAutoConfiguration.class,
                GossipMetricsAutoConfiguration.class))
        .withBean(SimpleMeterRegistry.class)
        .withPropertyValues("gossip.bind.host=127.0.0.1", "gossip.bind.port=0")
        .run(shop -> {
          shop.getBeanProvider(MeterBinder.class)
              .forEach(binder -> binder.bindTo(shop.getBean(MeterRegistry.class)));

          shop.getBean(ClusterMessages.class);

          assertThat(counters(shop)).hasSize(7);
        });
  }

  private ConfigurableApplicationContext withoutBus(Class<?> listener) {
    return cluster.plain(listener, "shop", "spring.cloud.bus.enabled=false");
  }

  private static Collection<FunctionCounter> counters(ApplicationContext application) {
    return application
        .getBean(MeterRegistry.class)
        .find("gossip.cluster.messages")
        .functionCounters();
  }
}
