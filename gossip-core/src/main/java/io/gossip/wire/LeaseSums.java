package io.gossip.wire;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The end of each frame on a stream of leases.
 *
 * @param heldSeconds for how long the cluster has had leases; 0 while the receiver may lack some
 * @param sums in a question, none or the sum of all leases; in its answer, none if the sums are
 *     equal, or else the sum of each bucket
 */
public record LeaseSums(int heldSeconds, List<Long> sums) implements Message {

  @Nullable String violation() {
    return heldSeconds < 0 || sums.size() > Limits.LEASE_BUCKETS
        ? "a time or a count out of range"
        : null;
  }

  void write(ByteSink to) {
    to.varint(heldSeconds);
    to.varint(sums.size());
    sums.forEach(to::int64);
  }
}
