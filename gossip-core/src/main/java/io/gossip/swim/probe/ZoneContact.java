package io.gossip.swim.probe;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.Isolation;
import io.gossip.swim.members.LocalHealth;
import io.gossip.swim.members.MembershipList;
import io.gossip.swim.members.PeerSelector;
import io.gossip.swim.members.Timers;

/**
 * Keeps the members of a zone in touch while most of their probes go into a cut. Their local health
 * gets worse then, and they probe so rarely that each would take itself for isolated, and would not
 * conclude that the other zones are cut off.
 */
public final class ZoneContact {
  private final long interval;
  private final MembershipList list;
  private final Timers timers;
  private final Isolation isolation;
  private final LocalHealth health;
  private final PeerSelector selector;
  private final Prober prober;
  private boolean isArmed;

  public ZoneContact(
      EngineContext context,
      Isolation isolation,
      LocalHealth health,
      PeerSelector selector,
      Prober prober) {
    this.interval = context.config().probeInterval().toNanos();
    this.list = context.list();
    this.timers = context.timers();
    this.isolation = isolation;
    this.health = health;
    this.selector = selector;
    this.prober = prober;
  }

  /** Sets the timer while regular probes are slowed down. It has to be called after every input. */
  public void arm(long now) {
    if (!isArmed
        && health.score() > 0
        && list.nearCount() > 1
        && list.nearCount() < list.activeCount()) {
      isArmed = true;
      timers.whileStaying(now + interval, this::greetIfSilent);
    }
  }

  private void greetIfSilent(long now) {
    isArmed = false;
    if (isolation.silence(now) > interval / 2) {
      selector
          .pickNear(1, peer -> peer.status() == MemberStatus.ALIVE)
          .forEach(peer -> prober.probeAgain(now, peer));
    }
  }
}
