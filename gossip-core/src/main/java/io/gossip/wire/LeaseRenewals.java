package io.gossip.wire;

import java.util.List;

/**
 * The leases that were renewed at the sender, for a member that times them.
 *
 * @param keys the {@link LeaseEntry#hashOfKey} of each
 */
public record LeaseRenewals(List<Long> keys) implements AddOnMessage {

  static LeaseRenewals read(ByteSource in) throws MalformedPacketException {
    return new LeaseRenewals(in.longs());
  }

  @Override
  public void write(ByteSink to) {
    to.longs(keys);
  }
}
