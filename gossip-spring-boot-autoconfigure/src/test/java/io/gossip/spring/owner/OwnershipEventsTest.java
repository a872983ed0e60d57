package io.gossip.spring.owner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;

class OwnershipEventsTest {

  @AutoClose private final Cluster cluster = new Cluster();

  @ParameterizedTest
  @ValueSource(classes = {ThrowingMethod.class, Lambda.class})
  void listenerFollowsTheWorkersFromTheFirstOnAndAgreesWithThem(Class<? extends Recorder> type) {
    Recorder first =
        cluster
            .plain(
                type,
                "mail",
                "gossip.discovery.include-self=false",
                "logging.level.io.gossip.spring.owner=off")
            .getBean(type);
    first.awaitChanges("0 to 1");
    ConfigurableApplicationContext second = cluster.plain("mail");
    first.awaitChanges("0 to 1", "1 to 2");
    KeyOwners owners = second.getBean(KeyOwners.class);
    await().atMost(Cluster.PATIENCE).until(() -> owners.of("mail").instances().size() == 2);
    assertThat(IntStream.range(0, 100).mapToObj(Integer::toString))
        .allMatch(
            key -> owners.of("mail").isLocal(key) != first.events.get(1).after().isLocal(key));
    second.close();
    first.awaitChanges("0 to 1", "1 to 2", "2 to 1");
  }

  @Test
  void listenerOfAllEventsGetsNoneUntilTheApplicationAsksForTheOwners() {
    ConfigurableApplicationContext first =
        cluster.plain(AllEvents.class, "mail", "gossip.instance.port=81");
    cluster.plain("mail", "gossip.instance.port=82");
    Cluster.awaitInstances(first, "mail", 2);
    first.getBean(KeyOwners.class);
    first.getBean(AllEvents.class).awaitChanges("0 to 2");
  }

  @Test
  void applicationWithoutANodeOwnsAllKeysOfItsService() {
    KeyOwners owners = cluster.plain("mail", "gossip.enabled=false").getBean(KeyOwners.class);
    assertThat(owners.of("mail").isLocal("ada")).isTrue();
    assertThat(owners.of("carts").isLocal("ada")).isFalse();
  }

  static class Recorder {
    final List<OwnershipChangedEvent> events = new CopyOnWriteArrayList<>();

    void awaitChanges(String... sizes) {
      await()
          .atMost(Cluster.PATIENCE)
          .untilAsserted(() ->
              assertThat(events)
                  .map(each ->
                      each.before().instances().size() + " to " + each.after().instances().size())
                  .containsExactly(sizes));
    }
  }

  static class ThrowingMethod extends Recorder {
    @EventListener
    void changed(OwnershipChangedEvent event) {
      events.add(event);
      throw new IllegalStateException("a mistake of the application");
    }
  }

  static class Lambda extends Recorder {
    @Bean
    ApplicationListener<OwnershipChangedEvent> listener() {
      return events::add;
    }
  }

  static class AllEvents extends Recorder {
    @EventListener
    void any(Object event) {
      if (event instanceof OwnershipChangedEvent changed) {
        events.add(changed);
      }
    }
  }
}
