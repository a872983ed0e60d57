package io.gossip.swim.join;

import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import io.gossip.swim.view.Tombstones;
import io.gossip.wire.JoinMessage.Introduction;
import io.gossip.wire.JoinMessage.Join;
import io.gossip.wire.Limits;
import io.gossip.wire.Proof;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides whether another process belongs to this node's cluster. The cluster name does not show
 * that, because environments share their configuration. Nor does an id or the name of a seed.
 *
 * <p>This guards against accidents. Encryption keys guard against attackers.
 */
public final class Proofs {

  /**
   * The members in one introduction. One common member is enough, and the next introduction has
   * others. When a whole cluster restarts, each of its members sends many introductions.
   */
  private static final int SHOWN_MEMBERS = 32;

  private final Kernel kernel;
  private final SeedAddresses seeds;

  public Proofs(Kernel kernel, SeedAddresses seeds) {
    this.kernel = kernel;
    this.seeds = seeds;
  }

  /** Returns whether the process with this handle is or was a member of this node's view. */
  public boolean knows(long handle) {
    if (kernel.list.find(handle) != null) {
      return true;
    }
    Tombstones.Tombstone end = kernel.tombstones.find(handle);
    return end != null && end.id() != null; // without an id, any sender may have named it
  }

  /** Returns what this node can show. In a large view, the nonce chooses the members. */
  Introduction introduction(long now, long nonce) {
    List<Long> members = new ArrayList<>();
    members.add(kernel.list.self().handle);
    for (Iterable<Peer> part : List.of(kernel.list.kept(nonce), kernel.list.kept(0, nonce))) {
      for (Peer peer : part) {
        if (members.size() < SHOWN_MEMBERS && peer != kernel.list.self()) {
          members.add(peer.handle);
        }
      }
    }
    List<InetSocketAddress> addresses =
        seeds.current(now).stream().filter(Introduction::mayHave).limit(Limits.INTRODUCED).toList();
    return new Introduction(nonce, kernel.list.self().address(), members, addresses);
  }

  /** Returns what this node has in common with the sender of an introduction. */
  Proof find(long now, Introduction other) {
    if (other.members().stream().anyMatch(this::knows)) {
      return Proof.MEMBER;
    }
    return other.seeds().stream().anyMatch(seeds.current(now)::contains) ? Proof.SEED : Proof.NONE;
  }

  /** Returns whether a joiner asks this node as its seed, or was sent by a member. */
  boolean belongs(Join join) {
    return join.via() == Join.SEED || knows(join.via());
  }
}
