package io.gossip.addon.messages.protocol.journal;

import io.gossip.addon.shared.PacketBacklog;
import io.gossip.message.MissedMessages;
import io.gossip.swim.SwimReport.Phase;
import io.gossip.swim.TokenBucket;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.MembershipList;
import io.gossip.swim.members.Peer;
import io.gossip.swim.members.PeerSelector;
import io.gossip.swim.members.Timers;

/**
 * Notices that this node or others were out of contact. It then compares journals at once. After a
 * long time it also tells the listeners, because versions cannot show everything that they have
 * missed.
 */
final class Absences {

  /** After a shorter absence, the next ping is soon enough. */
  private static final long SHORT_NANOS = 1_000_000_000L;

  /**
   * A member may be suspected and then dead for so long each, and is still back before the journals
   * of departed members are forgotten.
   */
  private static final long LONG_RETURN_NANOS = 240_000_000_000L;

  /** About so many greet a member that is back. It would otherwise have to answer all at once. */
  private static final int GREETERS = 64;

  private final MembershipList list;
  private final Timers timers;
  private final MessageOutput output;
  private final PeerSelector selector;
  private final JournalRepair repair;
  private final Journals journals;
  private final TokenBucket greetings = new TokenBucket(3, 1);
  private final PacketBacklog backlog = new PacketBacklog();
  private boolean hasJoined;
  private boolean wasLongPause;
  private long isolatedSince = Peer.NEVER;
  private long reportedAt = Long.MIN_VALUE / 2;

  Absences(
      EngineContext context,
      MessageOutput output,
      Journals journals,
      PeerSelector selector,
      JournalRepair repair) {
    this.list = context.list();
    this.timers = context.timers();
    this.output = output;
    this.selector = selector;
    this.repair = repair;
    this.journals = journals;
  }

  /** Handles a time in which this process or its machine stood still. */
  void paused(long now, long nanos) {
    if (backlog.paused(now, nanos)) {
      wasLongPause = nanos > Journal.LIFE_NANOS;
      timers.whileStaying(now + PacketBacklog.DRAIN_NANOS, then -> greetAny(then, 2));
    }
    if (nanos > Journal.LIFE_NANOS) {
      journals.dropContent(now);
      report(now);
    }
  }

  /** Returns whether packets may have waited during a pause, so that their ages are too low. */
  boolean isDraining(long now) {
    return backlog.isDraining(now);
  }

  /** Returns whether the last pause was reported to the listeners. */
  boolean wasLongPause() {
    return wasLongPause;
  }

  void check(long now, Phase phase) {
    if (phase == Phase.JOINED && !hasJoined) {
      hasJoined = true;
      // Not all at once, when many have started together.
      timers.whileStaying(
          now + 1 + Long.remainderUnsigned(list.self().handle, SHORT_NANOS),
          then -> greetAny(then, 1));
    }
    MembershipList.Return back = list.takeReturn();
    if (back != null && back.awayNanos() > SHORT_NANOS) {
      if (isGreeterOf(back.member())) {
        greet(now, back.member());
      }
      if (back.awayNanos() > LONG_RETURN_NANOS) {
        reportOnce(now);
      }
    }
    if (phase == Phase.JOINED && isolatedSince != Peer.NEVER) {
      if (now - isolatedSince > Journal.LIFE_NANOS) {
        reportOnce(now);
      }
      isolatedSince = Peer.NEVER;
    } else if ((phase == Phase.ISOLATED || phase == Phase.CONFLICT)
        && isolatedSince == Peer.NEVER) {
      isolatedSince = now;
    }
  }

  /**
   * The member may have gone again in the same turn. If this node has left, none is active then.
   */
  private boolean isGreeterOf(Peer member) {
    return member.isActive()
        && Long.remainderUnsigned(list.self().handle ^ member.handle, list.activeCount())
            < GREETERS;
  }

  private void greetAny(long now, int count) {
    selector.pick(count, Peer::hasBroadcasts).forEach(member -> greet(now, member));
  }

  private void greet(long now, Peer member) {
    if (member.hasBroadcasts() && list.self().hasBroadcasts() && greetings.take(now, 1)) {
      repair.greet(now, member);
    }
  }

  /** The members behind one cut return one after the other. */
  private void reportOnce(long now) {
    if (now - reportedAt > Journal.LIFE_NANOS) {
      report(now);
    }
  }

  private void report(long now) {
    reportedAt = now;
    output.missed(new MissedMessages(MissedMessages.Reason.AWAY, null, 0));
  }
}
