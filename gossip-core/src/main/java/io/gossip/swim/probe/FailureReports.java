package io.gossip.swim.probe;

import io.gossip.swim.SwimStats;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.TokenBucket;
import io.gossip.swim.members.Peer;
import io.gossip.swim.members.Trails;
import org.jspecify.annotations.Nullable;

/** Probes a member at once when a call of the application to it has failed, up to a rate. */
public final class FailureReports {

  private static final int MAX_AT_ONCE = 100;
  private static final int PER_SECOND = 20;

  private final Trails trails;
  private final Prober prober;
  private final SwimStats stats;
  private final TokenBucket rate = new TokenBucket(MAX_AT_ONCE, PER_SECOND);

  public FailureReports(Trails trails, Prober prober, SwimStats stats) {
    this.trails = trails;
    this.prober = prober;
    this.stats = stats;
  }

  /** Notes that a call to this member failed; {@code null} for a member that is not known. */
  public void add(long now, @Nullable Peer peer) {
    if (peer == null || !peer.isActive()) {
      return;
    }
    if (rate.take(now, 1)) {
      trails.callFailed(now, peer);
      prober.urgent(now, peer);
    } else {
      stats.drop(Drop.LIMIT);
    }
  }
}
