package io.gossip.internal.io;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;

/** Counts the accepted streams by address, so that no single address uses all of them. */
final class StreamAdmission {

  private final StreamLimits limits;
  private final Map<InetAddress, Integer> counts = new HashMap<>();
  private int total;

  StreamAdmission(StreamLimits limits) {
    this.limits = limits;
  }

  /**
   * Counts one more stream from this address. Returns {@code false} if there are too many.
   *
   * @param isOwn whether this machine has the address. Such an address has no limit of its own: all
   *     nodes of this machine share it, and no other machine can have it
   */
  boolean admit(InetAddress from, boolean isOwn) {
    int existing = counts.getOrDefault(from, 0);
    if (isFull() || (existing >= limits.perAddress() && !isOwn)) {
      return false;
    }
    total++;
    counts.put(from, existing + 1);
    return true;
  }

  /** Returns whether there is no room for further streams from any address. */
  boolean isFull() {
    return total >= limits.accepted();
  }

  /** Counts the end of a stream from this address. */
  void release(InetAddress from) {
    total--;
    counts.computeIfPresent(from, (address, count) -> count == 1 ? null : count - 1);
  }
}
