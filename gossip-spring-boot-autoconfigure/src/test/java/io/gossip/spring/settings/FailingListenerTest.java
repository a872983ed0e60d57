package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.set;
import static io.gossip.spring.settings.Applications.settings;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.Cluster;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.util.Assert;

class FailingListenerTest {
  static class Listeners {
    final List<String> heard = new CopyOnWriteArrayList<>();
    volatile boolean isMended;

    @Order(1)
    @EventListener(SettingsChangedEvent.class)
    void first() {
      Assert.state(isMended, "the database is down");
      heard.add("first");
    }

    @Order(2)
    @EventListener(SettingsChangedEvent.class)
    void second() {
      heard.add("second");
    }
  }

  @Test
  void laterListenersAreStillTold() {
    local(Listeners.class)
        .run(context -> {
          assertThat(set(context, "shop.limit", "5").refused()).hasSize(1);
          assertThat(context.getBean(Listeners.class).heard).containsExactly("second");
        });
  }

  @Test
  void listenerThatWaitsForAWriterIsNoDeadlock() {
    local()
        .run(context -> {
          ClusterSettings settings = settings(context);
          SettingsHandle<Shop> shop = settings.bind("shop", Shop.class);
          List<Object> events = new CopyOnWriteArrayList<>();
          context.addApplicationListener(
              ApplicationListener.forPayload(event -> {
                if (!settings.values().containsKey("shop.tags")) {
                  assertThat(CompletableFuture.runAsync(() -> settings.set("shop.tags", "a")))
                      .succeedsWithin(Cluster.PATIENCE);
                  assertThat(shop.get().getTags()).containsExactly("a");
                }
                events.add(event);
              }));

          settings.set("pool.size", "1");

          assertThat(events)
              .containsExactly(
                  new SettingsChangedEvent(Set.of("pool.size")),
                  new SettingsChangedEvent(Set.of("shop.tags")));
        });
  }

  @Test
  void writeOfTheSameValueTriesAgainUntilItWorks() {
    local(Listeners.class)
        .run(context -> {
          Listeners listeners = context.getBean(Listeners.class);
          set(context, "shop.limit", "5");
          listeners.isMended = true;

          assertThat(set(context, "shop.limit", "5").refused()).isEmpty();
          set(context, "shop.limit", "5");
          assertThat(listeners.heard).containsOnlyOnce("first");
        });
  }
}
