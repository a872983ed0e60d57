package io.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.swim.SwimReport.Phase;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Nodes on one machine whose only seed is {@code localhost}, as on a laptop. */
class OneMachineTest {

  private static final int PORTS = 8;

  private final int first = freePorts();
  private final List<GossipNode> nodes = new ArrayList<>();

  @AfterEach
  void close() {
    nodes.forEach(GossipNode::close);
  }

  @Test
  void nodesFormOneClusterInAnyOrderOfStartsAndStops() {
    for (int i = 0; i < 5; i++) {
      start("n" + i);
    }
    awaitAll(5);
    nodes.get(0).close(); // the one on the first port
    nodes.remove(0);
    GossipNode last = start("late");
    awaitAll(5);
    nodes.forEach(node -> {
      if (node != last) {
        node.close();
      }
    });
    nodes.removeIf(node -> node != last);
    start("again");
    awaitAll(2);
  }

  @Test
  void firstNodeReportsThatItIsAlone() {
    GossipNode node = start("only");
    await().atMost(Duration.ofSeconds(10)).until(() -> node.phase() == Phase.ALONE);
  }

  private GossipNode start(String id) {
    GossipNode node =
        GossipNode.builder()
            .id(id)
            .cluster("laptop")
            .bindPort(first)
            .portAttempts(PORTS)
            .seeds("localhost:" + first)
            .build();
    nodes.add(node);
    node.start();
    return node;
  }

  private void awaitAll(int count) {
    assertThat(nodes).hasSize(count);
    await()
        .atMost(Duration.ofSeconds(30))
        .until(() -> nodes.stream().allMatch(node -> node.members().members().size() == count));
  }

  private static int freePorts() {
    try (ServerSocket socket = new ServerSocket(0)) {
      return Math.min(socket.getLocalPort(), 65_000);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
