package io.gossip.swim.detect;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.kernel.Kernel;

/**
 * Keeps the members of a zone in touch while most of their probes go into a cut. Their local health
 * gets worse then, and they probe so rarely that each would take itself for isolated, and would not
 * conclude that the other zones are cut off.
 */
public final class ZoneContact {
  private final long interval;
  private final Kernel kernel;
  private final Prober prober;
  private boolean isArmed;

  public ZoneContact(Kernel kernel, Prober prober) {
    this.kernel = kernel;
    this.interval = kernel.config.probeInterval().toNanos();
    this.prober = prober;
  }

  /** Sets the timer while regular probes are slowed down. It has to be called after every input. */
  public void arm(long now) {
    if (!isArmed
        && kernel.health.score() > 0
        && kernel.list.nearCount() > 1
        && kernel.list.nearCount() < kernel.list.activeCount()) {
      isArmed = true;
      kernel.timers.whileStaying(now + interval, this::greetIfSilent);
    }
  }

  private void greetIfSilent(long now) {
    isArmed = false;
    if (kernel.isolation.silence(now) > interval / 2) {
      kernel
          .selector
          .pickNear(1, peer -> peer.status() == MemberStatus.ALIVE)
          .forEach(peer -> prober.probeAgain(now, peer));
    }
  }
}
