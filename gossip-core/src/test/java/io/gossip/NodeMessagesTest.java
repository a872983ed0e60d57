package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossip.message.MessageListener;
import io.gossip.message.MessageRefusedException;
import io.gossip.message.MessageRefusedException.Reason;
import io.gossip.message.MissedMessages;
import io.gossip.message.Publication;
import io.gossip.message.ReceivedMessage;
import io.gossip.swim.Rule;
import io.gossip.swim.SwimStats;
import io.gossip.wire.MessageType;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Messages between nodes on real sockets. */
class NodeMessagesTest {

  private final LoopbackNodes nodes = new LoopbackNodes();

  private static class Recorder implements MessageListener {
    final List<String> heard = new CopyOnWriteArrayList<>();

    @Override
    public void onMessage(ReceivedMessage message) {
      heard.add(message.text());
    }

    @Override
    public void onMissed(MissedMessages missed) {
      heard.add(missed.reason().name());
    }
  }

  @AfterEach
  void stop() {
    nodes.close();
  }

  private static List<String> record(GossipNode node) {
    Recorder recorder = new Recorder();
    node.messages().subscribe(recorder);
    return recorder.heard;
  }

  private static void assertRefused(GossipNode node, int bytes, Reason reason, String text) {
    assertThatThrownBy(() -> node.messages().publish("list", new byte[bytes]))
        .hasMessageContaining(text)
        .isInstanceOfSatisfying(
            MessageRefusedException.class, e -> assertThat(e.reason()).isEqualTo(reason));
  }

  @Test
  void messagesPublishedRightBeforeACloseArriveInOrder() {
    List<String> atB = record(nodes.start("b"));
    List<String> atC = record(nodes.start("c"));
    GossipNode a = nodes.start("a");
    List<String> atA = record(a);
    await().until(() -> a.members().members().size() == 3);
    List<String> texts = IntStream.range(0, 200).mapToObj(String::valueOf).toList();
    List<Publication> receipts =
        texts.stream().map(text -> a.messages().publish("n", text)).toList();
    a.close();
    await().untilAsserted(() -> assertThat(List.of(atA, atB, atC)).containsOnly(texts));
    assertThat(receipts)
        .allSatisfy(receipt -> assertThat(receipt.held()).succeedsWithin(Duration.ofSeconds(5)));
    assertThat(a.messages().stats().published()).isEqualTo(200);
  }

  @Test
  void receiptCountsTheMembersThatAreTooOld() {
    GossipNode a = nodes.start("a");
    nodes.start("b");
    nodes.start(
        "old",
        builder -> builder.swim(LoopbackNodes.QUICK.toBuilder().without(Rule.BROADCASTS).build()));
    await().until(() -> a.members().members().size() == 3);
    assertThat(a.messages().publish("n", "x"))
        .extracting(Publication::members, Publication::tooOld)
        .containsExactly(1, 1);
  }

  @Test
  void refusalsSayWhatToDo() {
    GossipNode a = nodes.build("a", builder -> builder);
    assertRefused(a, 1, Reason.NOT_RUNNING, "publish after its start");
    a.start();
    assertRefused(a, 3_408, Reason.TOO_LARGE, "list has 3,412 bytes, a message has room for 1,024");
    assertThatThrownBy(
            () ->
                IntStream.range(0, 1_000)
                    .forEach(i -> a.messages().publish("list", new byte[1_020])))
        .hasMessageContaining("2,500 bytes a second")
        .hasMessageContaining("gossip.swim.bandwidth");
    assertThatThrownBy(() -> a.messages().publish("", "x"))
        .isInstanceOf(IllegalArgumentException.class);
    a.leave();
    assertRefused(a, 1, Reason.NOT_RUNNING, "before it leaves");
    assertThat(a.messages().stats().refused()).isEqualTo(4);
  }

  @Test
  void slowListenerIsToldWhatItHasMissedAndGoesOn() {
    GossipNode a = nodes.start("a", builder -> builder.eventQueueCapacity(2));
    CompletableFuture<Void> released = new CompletableFuture<>();
    Recorder slow =
        new Recorder() {
          @Override
          public void onMessage(ReceivedMessage message) {
            super.onMessage(message);
            released.join();
          }
        };
    a.messages().subscribe(slow);
    a.messages().publish("n", "1");
    await().until(() -> slow.heard.size() == 1);
    List.of("2", "3", "4", "5").forEach(text -> a.messages().publish("n", text));
    await().until(() -> a.messages().stats().delivered() == 5);
    released.complete(null);
    await().untilAsserted(() -> assertThat(slow.heard).containsExactly("1", "SLOW_LISTENER", "5"));
  }

  @Test
  void listenerIsToldThatItsNodeWasStopped() {
    GossipNode a = nodes.start("a");
    List<String> heard = record(a);
    a.stop();
    a.start();
    a.messages().publish("n", "again");
    await().untilAsserted(() -> assertThat(heard).containsExactly("AWAY", "again"));
  }

  @Test
  void refusedMemberIsNeitherHeardNorMissedAndLeavesWithAllAnswers() {
    nodes.start("a");
    GossipNode picky =
        nodes.start(
            "picky",
            builder -> builder.memberFilter(member -> !member.id().value().equals("refused")));
    List<String> heard = record(picky);
    GossipNode refused = nodes.start("refused");
    await()
        .until(
            () ->
                refused.members().members().size() == 3
                    && picky.stats().dropped(SwimStats.Drop.FILTERED) > 0);
    refused.messages().publish("n", "x");
    await().until(() -> picky.stats().received(MessageType.JOURNAL_ENTRY) > 0);
    long probes = picky.stats().count(SwimStats.Counter.PROBES);
    await("longer than a gap is waited for")
        .until(() -> picky.stats().count(SwimStats.Counter.PROBES) > probes + 7);
    assertThat(refused.leave())
        .succeedsWithin(Duration.ofSeconds(10))
        .extracting(SpreadResult::informed)
        .isEqualTo(2);
    assertThat(heard).isEmpty();
  }
}
