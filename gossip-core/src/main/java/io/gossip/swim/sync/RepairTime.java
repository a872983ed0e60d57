package io.gossip.swim.sync;

import io.gossip.swim.SwimStats;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.MembershipList;
import io.gossip.swim.members.Peer;
import io.gossip.swim.members.PendingPings;
import io.gossip.wire.ProbeMessage.Ping;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Measures the repairs that this node begins: the time until the partner has the same view hash. A
 * ping follows the records that are sent to the partner, because records need no answer. A repair
 * is unfinished if the hashes still differ when its time is over or the next repair begins. In a
 * cluster that always changes, few repairs finish.
 */
final class RepairTime implements PendingPings.Sender {

  private final MembershipList list;
  private final RandomGenerator random;
  private final PendingPings pings;
  private final SwimStats stats;
  private final long longest;
  private @Nullable Peer partner;
  private @Nullable Peer asked;
  private long begunAt;
  private long nonce;

  RepairTime(EngineContext context, long longest) {
    this.longest = longest;
    this.list = context.list();
    this.random = context.random();
    this.pings = context.pings();
    this.stats = context.stats();
  }

  /** Begins to measure a repair with this member. */
  void begins(long now, Peer with) {
    if (partner != null) {
      finish(now, Counter.SYNCS_UNFINISHED);
    }
    partner = with;
    asked = with;
    begunAt = now;
    pings.remove(nonce);
    nonce = random.nextLong();
    pings.add(nonce, this);
  }

  /**
   * Returns the ping that follows the records sent to a member; {@code null} if no repair with it
   * was begun.
   */
  @Nullable Ping question(Peer told) {
    return told == partner ? new Ping(nonce, told.handle) : null;
  }

  /** Handles an answer to the ping of a repair. It may come after the end of the repair. */
  @Override
  public PendingPings.Result acked(long now, PendingPings.Answer answer) {
    return answer.member() != null && answer.member() == asked
        ? PendingPings.Result.REPAIRED
        : PendingPings.Result.UNEXPECTED;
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
    } else if (sender == partner && sender.viewHash() == list.viewHash()) {
      finish(now, Counter.SYNCS_FINISHED);
    }
  }

  private void finish(long now, Counter outcome) {
    partner = null;
    stats.add(outcome);
    stats.took(outcome, Math.min(longest, now - begunAt));
  }
}
