package io.gossip.addon.messages.protocol.stream;

import io.gossip.swim.SwimReport.Phase;
import io.gossip.swim.view.Peer;

/**
 * Notices that this node or others were out of contact for so long that offers cannot show
 * everything that listeners have missed.
 */
final class Absences {

  /**
   * A member may be suspected and then dead for this time each, and is still back before the logs
   * of departed members are forgotten.
   */
  private static final long LONG_RETURN_NANOS = 240_000_000_000L;

  private long isolatedSince = Peer.NEVER;
  private long reportedAt = Long.MIN_VALUE / 2;

  /** Returns whether a pause of this process has to be reported. */
  boolean isLongPause(long now, long nanos) {
    if (nanos <= MessageLogs.LIFE_NANOS) {
      return false;
    }
    reportedAt = now;
    return true;
  }

  /**
   * Returns whether the end of an isolation, or the return of a member, has to be reported. The
   * members behind one partition return one after the other, and count once.
   */
  boolean hasLongAbsenceEnded(long now, Phase phase, long ofMemberNanos) {
    boolean wasLong = ofMemberNanos > LONG_RETURN_NANOS;
    if (phase == Phase.JOINED && isolatedSince != Peer.NEVER) {
      wasLong |= now - isolatedSince > MessageLogs.LIFE_NANOS;
      isolatedSince = Peer.NEVER;
    } else if ((phase == Phase.ISOLATED || phase == Phase.CONFLICT)
        && isolatedSince == Peer.NEVER) {
      isolatedSince = now;
    }
    if (!wasLong || now - reportedAt <= MessageLogs.LIFE_NANOS) {
      return false;
    }
    reportedAt = now;
    return true;
  }
}
