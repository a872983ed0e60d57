package io.gossip.addon.registry.protocol;

import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.extension.ExtensionHost;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Header;
import io.gossip.wire.LeaseEntry;
import io.gossip.wire.LeaseSums;
import io.gossip.wire.Limits;
import io.gossip.wire.SignedBytes;
import java.util.List;

/** Takes the frames that come on links. It keeps nothing about the links of other members. */
final class LeaseReceiver {
  private static final int LEASES_IN_BUCKET = 4;

  private final Kernel kernel;
  private final long cluster;
  private final LeaseTable table;
  private final LeaseLinks links;
  private final Trust trust;
  private final ForgeryLimit forgeries;

  LeaseReceiver(ExtensionHost host, LeaseTable table, LeaseLinks links, Trust trust) {
    this.kernel = host.kernel();
    this.cluster = Header.clusterHash(host.kernel().config.cluster());
    this.table = table;
    this.links = links;
    this.trust = trust;
    this.forgeries = new ForgeryLimit(kernel.stats);
  }

  /**
   * Adds the entries that are news, and passes them on. Returns {@code false} if one is refused.
   */
  boolean take(long now, Peer sender, List<LeaseEntry> entries) {
    boolean hasAll = true;
    for (LeaseEntry entry : entries) {
      if (!table.isNews(entry)) {
        continue;
      }
      if (admits(now, sender, entry)) {
        table.merge(entry);
        links.offer(entry.key(), sender);
      } else {
        hasAll = false;
      }
    }
    return hasAll;
  }

  /** Answers with what is newer here. Only so does a member learn of an end that it has missed. */
  void answer(long stream, List<LeaseEntry> entries, LeaseSums question) {
    LeaseFrame newer = new LeaseFrame();
    for (LeaseEntry entry : entries) {
      LeaseRow own = table.find(entry.key());
      if (own != null && !entry.isNote() && own.entry.winsAgainst(entry)) {
        newer.add(own);
      }
    }
    boolean differs = !question.sums().isEmpty() && !question.sums().equals(table.sums(1));
    int buckets = Math.min(1 + table.listed().size() / LEASES_IN_BUCKET, Limits.LEASE_BUCKETS);
    kernel.outbox.frameOutsideCap(
        stream, newer.endingWith(new LeaseSums(0, differs ? table.sums(buckets) : List.of())));
  }

  private boolean admits(long now, Peer sender, LeaseEntry entry) {
    if (!table.hasRoomFor(entry, 2)) {
      kernel.stats.drop(Drop.LIMIT);
      return false;
    }
    return forgeries.passes(
        now,
        sender,
        () -> trust.isGenuine(SignedBytes.leaseEntry(cluster, entry), entry.signature()));
  }
}
