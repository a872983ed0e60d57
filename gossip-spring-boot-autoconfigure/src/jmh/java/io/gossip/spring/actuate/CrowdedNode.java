package io.gossip.spring.actuate;

import io.gossip.GossipNode;
import io.gossip.spring.Crowd;
import io.gossip.swim.SwimConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Map;

/**
 * A node that runs, and has heard of many members from one that does not exist. It asks none of
 * them how they are for as long as a benchmark takes.
 */
final class CrowdedNode implements AutoCloseable {

  private static final String CLUSTER = "bench";
  private static final Duration NEVER = Duration.ofMinutes(30);

  final GossipNode node;

  CrowdedNode(int members) throws IOException {
    SwimConfig swim =
        SwimConfig.lan().toBuilder().cluster(CLUSTER).probeInterval(NEVER).watchLinks(0).build();
    node =
        GossipNode.builder()
            .id("shop-aaaaaaaa")
            .cluster(CLUSTER)
            .swim(swim)
            .bindHost(InetAddress.getLoopbackAddress())
            .bindPort(0)
            .build();
    node.start();
    Crowd.gatherAt(node, members, index -> Map.of());
  }

  @Override
  public void close() {
    node.stop();
  }
}
