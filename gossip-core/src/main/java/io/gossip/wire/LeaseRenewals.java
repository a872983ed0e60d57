package io.gossip.wire;

import java.util.List;

/**
 * The leases that were renewed at the sender, for a member that times them.
 *
 * @param keys the {@link LeaseEntry#hashOfKey} of each
 */
public record LeaseRenewals(List<Long> keys) implements Message {

  void write(ByteSink to) {
    to.varint(keys.size());
    keys.forEach(to::int64);
  }
}
