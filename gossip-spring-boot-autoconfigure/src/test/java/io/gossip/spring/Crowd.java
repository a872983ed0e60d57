package io.gossip.spring;

import io.gossip.GossipNode;
import io.gossip.NodeReport;
import io.gossip.membership.Identity;
import io.gossip.membership.NodeId;
import io.gossip.membership.ProtocolRange;
import io.gossip.wire.Header;
import io.gossip.wire.PacketWriter;
import io.gossip.wire.Update;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;
import org.springframework.util.Assert;

/** Tells a real node without keys of many members that do not exist. It must not probe them. */
public final class Crowd {

  private static final long GENERATION = System.currentTimeMillis() - 1_000_000;
  private static final int PACKET_BYTES = 1_400;

  private Crowd() {}

  /**
   * Returns when the node knows this number of members with their states, including itself.
   *
   * @param states the state of the member with each index, from 1
   */
  public static void gatherAt(GossipNode node, int members, IntFunction<Map<String, String>> states)
      throws IOException {
    NodeReport report = node.report().toCompletableFuture().join();
    PacketWriter writer = new PacketWriter(PACKET_BYTES);
    Header header =
        new Header(1, 0, Header.clusterHash(report.cluster()), identity(1).handle(), 0, 1);
    long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
    try (DatagramChannel channel = DatagramChannel.open()) {
      channel.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      for (boolean isMissing = true; isMissing; ) {
        isMissing = false;
        for (int i = 1; i < members; i++) {
          Map<String, String> state = states.apply(i);
          if (node.members()
              .find(identity(i).id())
              .filter(known -> known.state().equals(state))
              .isEmpty()) {
            isMissing = true;
            writer.begin(header, PACKET_BYTES);
            writer.addAddressee(node.members().self().identity().handle());
            writer.add(alive(i, channel.socket().getLocalPort()));
            if (!state.isEmpty()) {
              writer.add(state(i, state));
            }
            channel.send(writer.finish(), report.bound());
          }
        }
        node.report().toCompletableFuture().join(); // lets the node catch up
        Assert.state(System.nanoTime() - deadline < 0, "the node has not taken all members");
      }
    }
  }

  /** Returns the id of the member with an index. */
  public static String id(int index) {
    return String.format(Locale.ROOT, "member-%05d", index);
  }

  private static Update.Alive alive(int index, int port) {
    String host = index == 1 ? "127.0.0.1" : "127.1." + index / 250 + "." + (1 + index % 250);
    return new Update.Alive(
        identity(index).id(),
        identity(index).generation(),
        0,
        new InetSocketAddress(host, port),
        "eu-1" + (char) ('a' + index % 3),
        new ProtocolRange(1, 1),
        0);
  }

  private static Update.State state(int index, Map<String, String> state) {
    List<Update.Entry> entries = new ArrayList<>();
    state.forEach((key, value) -> entries.add(new Update.Entry(key, entries.size() + 1L, value)));
    return new Update.State(identity(index).handle(), 0, entries.size(), 0, 0, entries);
  }

  private static Identity identity(int index) {
    return new Identity(new NodeId(id(index)), GENERATION + index);
  }
}
