package io.gossip.swim.explain;

import io.gossip.membership.AddressText;
import io.gossip.swim.view.Peer;
import java.util.Collection;
import java.util.List;

/** Names members in sentences. */
final class Names {
  private static final int NAMED = 5;

  private Names() {}

  /** Returns id and address of a member. */
  static String of(Peer peer) {
    return peer.member.id() + " (" + AddressText.of(peer.address()) + ")";
  }

  /** Returns the first few ids, and the number of the others. */
  static String of(Collection<Peer> peers) {
    return first(peers.stream().map(peer -> peer.member.id().value()).toList());
  }

  static String first(List<String> names) {
    String first = String.join(", ", names.stream().sorted().limit(NAMED).toList());
    return names.size() > NAMED ? first + " and " + (names.size() - NAMED) + " more" : first;
  }
}
