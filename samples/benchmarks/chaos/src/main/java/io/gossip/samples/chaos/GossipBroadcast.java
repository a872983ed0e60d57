package io.gossip.samples.chaos;

import io.gossip.GossipNode;
import io.gossip.Messages;
import io.gossip.crypto.Key;
import io.gossip.crypto.Keyring;
import io.gossip.membership.MemberStatus;
import io.gossip.message.MessageRefusedException;
import io.gossip.netty.Encryption;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Gossip nodes with default settings. */
final class GossipBroadcast implements Broadcast {

  private final List<GossipNode> nodes = new ArrayList<>();
  private final Messages publisher;

  GossipBroadcast(boolean withKeys, List<Consumer<byte[]>> listeners) {
    for (Consumer<byte[]> listener : listeners) {
      GossipNode node =
          GossipNode.builder()
              .id("member-" + nodes.size())
              .cluster("chaos")
              .bindHost(InetAddress.getLoopbackAddress())
              .bindPort(0)
              .encryption(withKeys ? Encryption.with(Keyring.of(Key.of(new byte[32]))) : null)
              .seeds(
                  nodes.stream()
                      .map(seed -> "127.0.0.1:" + seed.members().self().address().getPort())
                      .toArray(String[]::new))
              .build();
      node.messages().subscribe(message -> listener.accept(message.payload()));
      node.start();
      nodes.add(node);
    }
    Wait.until(
        "all nodes have joined",
        () -> nodes.stream().allMatch(node -> node.members().count(MemberStatus.ALIVE) == MEMBERS));
    publisher = nodes.get(0).messages();
  }

  @Override
  public boolean publish(byte[] payload) {
    try {
      publisher.publish("m", payload);
      return true;
    } catch (MessageRefusedException e) {
      return false;
    }
  }

  @Override
  public void close() {
    nodes.forEach(GossipNode::close);
  }
}
