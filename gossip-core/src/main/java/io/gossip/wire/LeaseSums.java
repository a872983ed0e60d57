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
public record LeaseSums(int heldSeconds, List<Long> sums) implements AddOnMessage {

  @Override
  public @Nullable String violation() {
    return heldSeconds < 0 || sums.size() > Limits.LEASE_BUCKETS
        ? "a time or a count out of range"
        : null;
  }

  static LeaseSums read(ByteSource in) throws MalformedPacketException {
    return new LeaseSums((int) in.varint(Integer.MAX_VALUE), in.longs());
  }

  @Override
  public void write(ByteSink to) {
    to.varint(heldSeconds).longs(sums);
  }
}
