package io.gossip.spring.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.GossipNode;
import io.gossip.crypto.Key;
import io.gossip.crypto.Keyring;
import io.gossip.netty.Encryption;
import io.gossip.spring.service.Shares;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures how soon a share is in force. docs/contributing/BENCHMARKS.md has the command. */
@Tag("slow")
class ShareBenchmark {

  private static final int NODES = 64;
  private static final int ROUNDS = 100;

  private final List<GossipNode> nodes = new ArrayList<>();

  @AfterEach
  void stop() {
    nodes.forEach(GossipNode::stop);
  }

  @Test
  void amongSixtyFourNodesWithKeys() {
    byte[] key = new byte[32];
    new SecureRandom().nextBytes(key);
    List<ShareTable> tables = Stream.generate(() -> start(Key.of(key))).limit(NODES).toList();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> nodes.stream().allMatch(each -> each.members().members().size() == NODES));

    double[] millis = new double[ROUNDS];
    for (int round = 0; round < ROUNDS; round++) {
      Shares shares = new Shares(Map.of("2", round + 1));
      long begin = System.nanoTime();
      CompletionStage<Void> held = tables.get(round % NODES).change("stock", former -> shares);
      await()
          .pollInSameThread()
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(1))
          .until(() -> tables.stream().allMatch(each -> each.of("stock").equals(shares)));
      millis[round] = (System.nanoTime() - begin) / 1e6;
      assertThat(held).succeedsWithin(Duration.ofSeconds(10));
    }

    Arrays.sort(millis);
    System.out.printf(
        "median %.0f ms, from %.0f to %.0f ms%n",
        millis[ROUNDS / 2], millis[0], millis[ROUNDS - 1]);
  }

  private ShareTable start(Key key) {
    var builder =
        GossipNode.builder()
            .bindHost(InetAddress.getLoopbackAddress())
            .bindPort(0)
            .encryption(Encryption.with(Keyring.of(key)));
    if (!nodes.isEmpty()) {
      builder.seeds(
          "127.0.0.1:" + nodes.getFirst().report().toCompletableFuture().join().bound().getPort());
    }
    GossipNode node = builder.build();
    ShareTable table = new ShareTable(node);
    nodes.add(node);
    node.start();
    return table;
  }
}
