package io.gossip.addon.registry.protocol;

import io.gossip.swim.extension.ExtensionHost;
import io.gossip.swim.kernel.BandwidthShares.Share;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import io.gossip.wire.LeaseRenewals;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Tells the keepers that time the leases about renewals. A lost report costs an expiry and its
 * refutation.
 */
final class RenewalReports {
  private static final int KEYS_IN_DATAGRAM = 48;
  private static final long GATHER_NANOS = 200_000_000L;

  private final Kernel kernel;
  private final Keepers keepers;
  private final Set<Long> unsent = new LinkedHashSet<>();

  RenewalReports(ExtensionHost host, Keepers keepers) {
    this.kernel = host.kernel();
    this.keepers = keepers;
  }

  void add(long now, long key) {
    if (unsent.isEmpty()) {
      kernel.timers.whileMember(now + GATHER_NANOS, this::send);
    }
    if (unsent.size() < 2 * LeaseTable.MOST_LEASES) {
      unsent.add(key);
    }
  }

  private void send(long now) {
    while (!unsent.isEmpty() && kernel.outbox.shares().room(now, Share.DATA) > 0) {
      List<Long> keys = unsent.stream().limit(KEYS_IN_DATAGRAM).toList();
      keys.forEach(unsent::remove);
      for (Peer timer : keepers.timers()) {
        if (timer != kernel.list.self()) {
          kernel.outbox.sendTogether(now, timer, Share.DATA, List.of(new LeaseRenewals(keys)));
        }
      }
    }
    if (!unsent.isEmpty()) {
      kernel.timers.whileMember(now + GATHER_NANOS, this::send);
    }
  }
}
