package io.gossip.swim.kernel;

import io.gossip.swim.Rule;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.view.Peer;

/**
 * Tells whether this node may be cut off itself. A node that hears no other member, or that has
 * just been paused, accuses no member.
 */
public final class Isolation {

  private static final int SMALL_CLUSTER = 3;
  private static final int FULL_HOLD_CLUSTER = 5;

  private final boolean isHoldEnabled;
  private final boolean detectsPauses;
  private final long isolatedAfter;
  private final long fullHold;
  private final long pauseAfter;
  private final long grace;
  private long lastHeard;

  /** Unlike {@link #lastHeard}, only a packet changes it. */
  private long lastPacket = Long.MIN_VALUE;

  private long graceUntil = Long.MIN_VALUE;
  private long pausedAt = Long.MIN_VALUE;

  public Isolation(SwimConfig config, long now) {
    long interval = config.probeInterval().toNanos();
    this.isHoldEnabled = config.has(Rule.DEAF_HOLD);
    this.detectsPauses = config.has(Rule.PAUSE_GUARD);
    this.isolatedAfter = interval + interval / 2;
    this.fullHold = config.deafHold().toNanos();
    this.pauseAfter = config.probeTimeout().toNanos() / 2;
    this.grace = interval;
    this.lastHeard = now;
  }

  /** Notes that a packet came from a member. Returns whether this ended an isolation. */
  public boolean heard(long now) {
    boolean wasIsolated = isIsolated(now);
    lastHeard = now;
    lastPacket = now;
    return wasIsolated && isHoldEnabled;
  }

  /** Notes that there is another member from now on. That none was heard before means nothing. */
  public void otherMemberAppeared(long now) {
    lastHeard = now;
  }

  public boolean isIsolated(long now) {
    return now - lastHeard > isolatedAfter;
  }

  public boolean hasHeardSince(long time) {
    return lastPacket >= time;
  }

  /** Returns how long no other member has been heard. */
  public long silence(long now) {
    return now - lastHeard;
  }

  /**
   * Returns whether deaths are put off because no other member is heard. That lasts for at most the
   * hold time, so that the last node of a cluster still notices that it is alone. In clusters of up
   * to three members there is nearly no hold, because the silence of one or two members does not
   * show that this node is cut off.
   */
  public boolean putsOffDeaths(long now, int members) {
    return isHoldEnabled && isIsolated(now) && now < holdEnds(members);
  }

  /**
   * Returns the same for an accusation. If the member's host has just closed a link, this node does
   * hear it.
   */
  public boolean putsOffAccusation(long now, Peer peer, int members) {
    return putsOffDeaths(now, members) && !peer.hasClosedLinkSince(now - isolatedAfter);
  }

  /**
   * Returns whether no other member has been heard for longer than deaths are put off. This node is
   * then alone.
   */
  public boolean isConsideredAlone(long now, int members) {
    return isHoldEnabled && isIsolated(now) && now >= holdEnds(members);
  }

  /** Returns until when deaths are put off if no other member is heard. */
  public long holdEnds(int members) {
    long hold =
        members <= SMALL_CLUSTER ? 0 : members < FULL_HOLD_CLUSTER ? fullHold / 3 : fullHold;
    return lastHeard + isolatedAfter + hold;
  }

  /**
   * Returns for how long this process was paused at least, if an event that was due at {@code due}
   * happens now; 0 if it was not. Each pause is reported once, however much is overdue after it.
   */
  public long pause(long due, long now) {
    long since = Math.max(due, pausedAt);
    return detectsPauses && since < now && now - since > pauseAfter ? now - since : 0;
  }

  /** Notes that this process was paused. What it did not hear during the pause means nothing. */
  public void paused(long now) {
    pausedAt = now;
    lastHeard = now;
    graceUntil = now + grace;
  }

  /** Returns the time until which no suspicion may run out. */
  public long graceUntil() {
    return graceUntil;
  }
}
