package io.gossip;

import static io.gossip.LoopbackNodes.names;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.wire.JoinMessage.Join;
import io.gossip.wire.JoinMessage.PageRequest;
import io.gossip.wire.Message;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.ProbeMessage.PingReq;
import io.gossip.wire.RepairMessage.BucketHashes;
import io.gossip.wire.RepairMessage.Digest;
import io.gossip.wire.RepairMessage.DigestEntry;
import io.gossip.wire.RepairMessage.Fetch;
import io.gossip.wire.RepairMessage.Offer;
import io.gossip.wire.Update;
import io.gossip.wire.ViewFilter;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A node without keys sends an unproven address no more bytes than it received from there. */
@Timeout(60)
class AmplificationTest {

  @Test
  void noAnswerIsLargerThanItsQuestion() throws IOException {
    try (LoopbackNodes nodes = new LoopbackNodes();
        Stranger stranger = new Stranger()) {
      GossipNode node = nodes.start("node");
      GossipNode other = nodes.start("other");
      await().until(() -> names(node).size() == 2);
      stranger.waitAtMostMillis(30);
      long member = other.members().self().identity().handle();
      long answers = 0;
      for (Message question : questions(member)) {
        for (long sender : new long[] {5, member}) {
          for (int i = 0; i < 20; i++) {
            stranger.send(node, Stranger.packet(sender, question));
          }
          awaitHandled(node);
          long back = stranger.bytesBack();
          assertThat(back).as("to %s", question).isLessThanOrEqualTo(stranger.bytesOut());
          answers += back;
        }
      }
      assertThat(answers).as("pings are answered").isPositive();
      assertThat(names(node)).containsExactly("node", "other");
    }
  }

  /**
   * A node handles datagrams in order. Without this wait, late answers would count for a later
   * question.
   */
  private static void awaitHandled(GossipNode node) throws IOException {
    try (Stranger last = new Stranger()) {
      await()
          .pollDelay(Duration.ZERO)
          .ignoreException(SocketTimeoutException.class)
          .until(() -> {
            last.send(node, Stranger.ping());
            return last.receive().hasRemaining();
          });
    }
  }

  private static List<Message> questions(long member) {
    DigestEntry entry = new DigestEntry(member, 0, 0);
    return List.of(
        new Ping(1, 0),
        new Ping(1, member),
        new PingReq(1, member),
        new BucketHashes(1, 0, List.of(1L, 2L)),
        new Digest(0, -1, List.of()),
        new Fetch(List.of(entry)),
        new Offer(List.of(entry)),
        new ViewFilter(1, 0, -1, List.of(0L)),
        new Join(1, false, Join.SEED),
        new PageRequest(0),
        new Update.Dead(0xdead, 0, List.of()));
  }
}
