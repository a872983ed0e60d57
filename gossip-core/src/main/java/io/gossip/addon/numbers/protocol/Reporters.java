package io.gossip.addon.numbers.protocol;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import io.gossip.wire.ViewHash;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The members that have numbers. They form groups by the first bits of their handles, and each
 * group has its own rounds.
 */
final class Reporters {
  private static final int GROUP_SIZE = 64;
  private static final long SECOND = 1_000_000_000L;

  /** What a reporter costs each member in a round, with its part of headers and answers. */
  private static final int BYTES_EACH = 30;

  /** Numbers take the bandwidth divided by this. */
  private static final int SHARE = 20;

  private final Kernel kernel;
  private final List<Peer> all = new ArrayList<>();
  private long validUntil = Long.MIN_VALUE;

  Reporters(Kernel kernel) {
    this.kernel = kernel;
  }

  static boolean includes(Peer peer) {
    return peer.member.state().containsKey(NumberNames.KEY);
  }

  /** Searches the view again, unless that has just been done. */
  void update(long now) {
    if (now >= validUntil) {
      validUntil = now + SECOND / 2;
      all.clear();
      for (int i = 0; i < kernel.list.activeCount(); i++) {
        if (includes(kernel.list.active(i))) {
          all.add(kernel.list.active(i));
        }
      }
    }
  }

  long roundNanos() {
    return Math.max(SECOND, SECOND * all.size() * BYTES_EACH * SHARE / kernel.config.bandwidth());
  }

  boolean isInOwnGroup(long handle) {
    int bits =
        Integer.SIZE - Integer.numberOfLeadingZeros(Math.max(0, all.size() - 1) / GROUP_SIZE);
    return Long.numberOfLeadingZeros(handle ^ kernel.list.self().handle) >= bits;
  }

  /** Chooses by rendezvous hashing, so members with slightly different views mostly agree. */
  Peer collector(int round) {
    return all.stream()
        .filter(peer -> peer.status() == MemberStatus.ALIVE && isInOwnGroup(peer.handle))
        .max(Comparator.comparingLong(peer -> ViewHash.of(peer.handle, round, 0)))
        .orElse(kernel.list.self());
  }
}
