package io.gossip.swim.spread;

import io.gossip.swim.SwimStats.Counter;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Requests;
import io.gossip.swim.view.Peer;
import io.gossip.wire.ProbeMessage.Ping;
import org.jspecify.annotations.Nullable;

/**
 * Measures the repairs that this node begins: the time until the partner has the same view hash. A
 * ping follows the records that are sent to the partner, because records need no answer. A repair
 * is unfinished if the hashes still differ when its time is over or the next repair begins. In a
 * cluster that always changes, few repairs finish.
 */
final class RepairTime {

  private final Kernel kernel;
  private final long longest;
  private @Nullable Peer partner;
  private long begunAt;

  RepairTime(Kernel kernel, long longest) {
    this.kernel = kernel;
    this.longest = longest;
  }

  /** Begins to measure a repair with this member. */
  void begins(long now, Peer with) {
    if (partner != null) {
      finish(now, Counter.SYNCS_UNFINISHED);
    }
    partner = with;
    begunAt = now;
  }

  /**
   * Returns the ping that follows the records sent to a member; {@code null} if no repair with it
   * was begun.
   */
  @Nullable Ping question(long now, Peer told) {
    if (told != partner) {
      return null;
    }
    long nonce = kernel.requests.ask(told, now + longest, _ -> Requests.Result.REPAIRED).nonce;
    return new Ping(nonce, told.handle);
  }

  /**
   * Ends the measurement if the hashes are equal or the time is over. Called after a member's
   * packet has been applied.
   */
  void heard(long now, Peer sender) {
    if (partner == null) {
      return;
    }
    if (now - begunAt > longest) {
      finish(now, Counter.SYNCS_UNFINISHED);
    } else if (sender == partner && sender.viewHash() == kernel.list.viewHash()) {
      finish(now, Counter.SYNCS_FINISHED);
    }
  }

  private void finish(long now, Counter outcome) {
    partner = null;
    kernel.stats.add(outcome);
    kernel.stats.took(outcome, Math.min(longest, now - begunAt));
  }
}
