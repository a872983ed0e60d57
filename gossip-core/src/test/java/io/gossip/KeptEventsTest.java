package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.membership.MembershipEvent;
import io.gossip.message.MessageListener;
import io.gossip.message.MissedMessages;
import io.gossip.message.ReceivedMessage;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A node keeps events and messages for listeners that subscribe later. */
class KeptEventsTest {

  private static final int CAPACITY = 8;

  private final LoopbackNodes nodes = new LoopbackNodes();
  private final GossipNode node =
      nodes.start("a", builder -> builder.eventQueueCapacity(CAPACITY).messageBufferBytes(2 << 20));
  private final List<String> heard = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    nodes.close();
  }

  @Test
  void laterListenerGetsWhatWasKeptAndThenWhatFollows() {
    try (Subscription kept = node.keepEvents()) {
      join("b", 2);
      hearJoins();
      await().until(() -> heard.contains("b"));
    }
    join("c", 3);
    await().untilAsserted(() -> assertThat(heard).containsExactly("b", "c"));
  }

  @Test
  void listenerThatComesAfterTheEndGetsNothingOld() {
    try (Subscription kept = node.keepEvents()) {
      join("b", 2);
    }
    hearJoins();
    join("c", 3);
    await().untilAsserted(() -> assertThat(heard).containsExactly("c"));
  }

  @Test
  void laterListenerIsToldOfMessagesForWhichThereWasNoRoom() {
    try (Subscription kept = node.keepEvents()) {
      for (int i = 0; i <= CAPACITY + 1; i++) {
        node.messages()
            .publish(String.valueOf(i), new byte[200_000])
            .held()
            .toCompletableFuture()
            .join();
      }
      await().until(() -> node.messages().stats().delivered() == CAPACITY + 2);
      node.messages()
          .subscribe(
              new MessageListener() {
                @Override
                public void onMessage(ReceivedMessage message) {
                  heard.add(message.name());
                }

                @Override
                public void onMissed(MissedMessages missed) {
                  heard.add(missed.reason().name());
                }
              });
    }
    await()
        .untilAsserted(
            () -> assertThat(heard).containsExactly("SLOW_LISTENER", "6", "7", "8", "9"));
  }

  private void join(String id, int members) {
    nodes.start(id);
    await().until(() -> node.members().members().size() == members);
    node.report().toCompletableFuture().join(); // the events follow the view
  }

  private void hearJoins() {
    node.subscribe((event, view) -> {
      if (event instanceof MembershipEvent.Joined joined) {
        heard.add(joined.member().id().value());
      }
    });
  }
}
