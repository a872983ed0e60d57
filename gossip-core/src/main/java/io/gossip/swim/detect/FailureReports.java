package io.gossip.swim.detect;

import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.TokenBucket;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import org.jspecify.annotations.Nullable;

/** Probes a member at once when a call of the application to it has failed, up to a rate. */
final class FailureReports {

  private static final int MAX_AT_ONCE = 100;
  private static final int PER_SECOND = 20;

  private final Kernel kernel;
  private final Prober prober;
  private final TokenBucket rate = new TokenBucket(MAX_AT_ONCE, PER_SECOND);

  FailureReports(Kernel kernel, Prober prober) {
    this.kernel = kernel;
    this.prober = prober;
  }

  /** Notes that a call to this member failed; {@code null} for a member that is not known. */
  void add(long now, @Nullable Peer peer) {
    if (peer == null || !peer.isActive()) {
      return;
    }
    if (rate.take(now, 1)) {
      kernel.trails.callFailed(now, peer);
      prober.urgent(now, peer);
    } else {
      kernel.stats.drop(Drop.LIMIT);
    }
  }
}
