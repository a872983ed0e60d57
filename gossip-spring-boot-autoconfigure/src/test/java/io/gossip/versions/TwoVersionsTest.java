package io.gossip.versions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import io.gossip.spring.message.ClusterMessage;
import io.gossip.spring.message.ClusterMessages;
import io.gossip.spring.message.MessagesMissedEvent;
import io.gossip.spring.settings.ClusterSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;

/**
 * The middle of a rolling deployment. It has a package of its own, because other applications would
 * find its records with equal names.
 */
@NullMarked
class TwoVersionsTest {

  private static final List<String> CHANGED =
      List.of("wider", "text", "more", "typed", "expression", "getter");

  /** Stands for the database. */
  private static volatile String row = "old";

  /** What both versions have. */
  abstract static class Counter {

    private final List<Object> got = new CopyOnWriteArrayList<>();

    public List<Object> got() {
      return got;
    }

    @Cacheable("same")
    public String same(long id) {
      return row;
    }

    @EventListener
    public void missed(MessagesMissedEvent event) {
      got.add(event.reason());
    }
  }

  @EnableCaching
  static class One extends Counter {

    public record Book(int id) {}

    @ClusterMessage("sale-ends")
    record SaleEnds(long at) {}

    @ClusterMessage("order")
    record Order(String item, int count) {}

    @Cacheable("wider")
    public String wider(int id) {
      return row;
    }

    @Cacheable("text")
    public String text(long id) {
      return row;
    }

    @Cacheable("more")
    public String more(long id) {
      return row;
    }

    @Cacheable("typed")
    public String typed(long id) {
      return row;
    }

    @Cacheable(cacheNames = "expression", key = "#p0")
    public String expression(long id) {
      return row;
    }

    @Cacheable(cacheNames = "getter", key = "#p0.id")
    public String getter(One.Book book) {
      return row;
    }

    @Cacheable("value")
    public String value(long id) {
      return row;
    }

    @CacheEvict(cacheNames = {"text", "more", "typed", "expression", "value", "same"})
    public void change(long id) {}

    @CacheEvict(cacheNames = {"wider", "getter"})
    public void change(int id) {}
  }

  @EnableCaching
  static class Two extends Counter {

    public record Book(long id) {}

    @ClusterMessage("sale-ends")
    record SaleEnds(Instant at) {}

    @ClusterMessage("order")
    record Order(String item, long count, @Nullable String note) {}

    @Cacheable("wider")
    public String wider(long id) {
      return row;
    }

    @Cacheable("text")
    public String text(String id) {
      return row;
    }

    @Cacheable("more")
    public String more(long id, String shop) {
      return row;
    }

    @Cacheable("typed")
    public String typed(Two.Book id) {
      return row;
    }

    @Cacheable(cacheNames = "expression", key = "'item-' + #p0")
    public String expression(long id) {
      return row;
    }

    @Cacheable(cacheNames = "getter", key = "#p0.id")
    public String getter(Two.Book book) {
      return row;
    }

    @Cacheable("value")
    public List<String> value(long id) {
      return List.of(row);
    }

    @EventListener
    public void on(SaleEnds message) {
      got().add(message);
    }

    @EventListener
    public void on(Order message) {
      got().add(message);
    }
  }

  /** Another service, which has its own methods for good. */
  @EnableCaching
  static class Other {

    @Cacheable(cacheNames = "wider", key = "#p0")
    public String find(int id, boolean isUrgent) {
      return row;
    }
  }

  @TempDir private Path files;

  @Test
  void noVersionStaysStaleOrMisreadsAndOneVersionAloneClearsNothing() {
    row = "old";
    try (Cluster cluster = new Cluster()) {
      ConfigurableApplicationContext writer = start(cluster, One.class, "counter");
      ConfigurableApplicationContext peer = start(cluster, One.class, "counter");
      ConfigurableApplicationContext other = start(cluster, Other.class, "other");
      ConfigurableApplicationContext next = start(cluster, Two.class, "counter");
      List.of(writer, peer, other, next).forEach(each -> Cluster.awaitMembers(each, 4));
      Two two = next.getBean(Two.class);
      await("the clears at the first contact are over")
          .atMost(Cluster.PATIENCE)
          .during(Duration.ofSeconds(2))
          .until(() -> {
            boolean wasFilled =
                keys(next, "same").contains(8L)
                    && keys(peer, "wider").contains(8)
                    && keys(other, "wider").contains(8);
            for (int id : List.of(7, 8)) {
              read(two, id);
              peer.getBean(One.class).wider(id);
              other.getBean(Other.class).find(id, false);
            }
            return wasFilled;
          });
      two.got().clear();

      row = "new";
      writer.getBean(One.class).change(7);
      writer.getBean(One.class).change(7L);
      writer.getBean(ClusterMessages.class).publish(new One.SaleEnds(1_799_064_000_000L));
      writer.getBean(ClusterMessages.class).publish(new One.Order("tea", 2));

      await()
          .atMost(Cluster.PATIENCE)
          .untilAsserted(() -> {
            assertThat(CHANGED).allMatch(cache -> keys(next, cache).isEmpty());
            assertThat(keys(next, "same")).containsExactly(8L);
            assertThat(keys(next, "value")).containsExactly(8L);
            assertThat(keys(peer, "wider")).containsExactly(8);
            assertThat(keys(other, "wider")).containsExactly(8);
            assertThat(two.got())
                .containsExactly(
                    MessagesMissedEvent.Reason.UNREADABLE, new Two.Order("tea", 2, null));
          });
      assertThat(read(two, 7)).containsOnly("new");
    }
  }

  @Test
  void newVersionStartsWithASettingThatTheOldOneHasRefused() {
    record Old(int pause) {}
    record Next(Duration pause) {}
    String file = "gossip.settings.file=" + files.resolve("settings.json");
    try (Cluster cluster = new Cluster()) {
      ConfigurableApplicationContext next = start(cluster, Two.class, "counter", file);
      try (ConfigurableApplicationContext old = start(cluster, One.class, "counter")) {
        Cluster.awaitMembers(next, 2);
        old.getBean(ClusterSettings.class).bind("shop", Old.class);
        ClusterSettings settings = next.getBean(ClusterSettings.class);
        settings.set("shop.pause", "2s");
        assertThat(settings.awaitApplied("shop.pause", "2s", null, Cluster.PATIENCE).refused())
            .hasSize(1);
        await()
            .atMost(Cluster.PATIENCE)
            .until(() -> Cluster.node(next).settings().entries().size() == 2);
        assertThat(old.getBean(ClusterSettings.class).values()).isEmpty();
      }
      next.close();

      ClusterSettings restarted =
          start(cluster, Two.class, "counter", file).getBean(ClusterSettings.class);

      assertThat(restarted.bind("shop", Next.class).get().pause()).hasSeconds(2);
    }
  }

  private static List<String> read(Two two, long id) {
    return List.of(
        two.same(id),
        two.wider(id),
        two.text(String.valueOf(id)),
        two.more(id, "north"),
        two.typed(new Two.Book(id)),
        two.expression(id),
        two.getter(new Two.Book(id)),
        two.value(id).get(0));
  }

  private static Set<Object> keys(ApplicationContext context, String cache) {
    Cache found = Objects.requireNonNull(context.getBean(CacheManager.class).getCache(cache));
    return Set.copyOf(((Map<?, ?>) found.getNativeCache()).keySet());
  }

  private static ConfigurableApplicationContext start(
      Cluster cluster, Class<?> version, String service, String... more) {
    List<String> properties = new ArrayList<>(List.of(more));
    properties.addAll(
        List.of(
            "spring.cache.type=simple",
            "gossip.cache.names=same,value," + String.join(",", CHANGED),
            "gossip.settings.keys=shop.*",
            "gossip.settings.startup-timeout=0s"));
    return cluster.plain(version, service, properties.toArray(String[]::new));
  }
}
