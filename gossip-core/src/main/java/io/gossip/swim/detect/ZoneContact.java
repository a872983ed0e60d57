package io.gossip.swim.detect;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.kernel.Alarm;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Timers;

/**
 * Keeps the members of a zone in touch while most of their probes go into a cut. Their local health
 * gets worse then, and they probe so rarely that each would take itself for isolated, and would not
 * conclude that the other zones are cut off.
 */
final class ZoneContact {
  private final long interval;
  private final Kernel kernel;
  private final Prober prober;
  private final Alarm greeting;

  ZoneContact(Kernel kernel, Prober prober) {
    this.kernel = kernel;
    this.interval = kernel.config.probeInterval().toNanos();
    this.prober = prober;
    this.greeting = kernel.timers.alarm(Timers.Scope.WHILE_STAYING, this::greetIfSilent);
  }

  /** Sets the timer while regular probes are slowed down. It has to be called after every input. */
  void arm(long now) {
    if (kernel.health.score() > 0
        && kernel.list.nearCount() > 1
        && kernel.list.nearCount() < kernel.list.activeCount()) {
      greeting.notAfter(now + interval);
    }
  }

  private void greetIfSilent(long now) {

    if (kernel.isolation.silence(now) > interval / 2) {
      kernel
          .selector
          .pickNear(1, peer -> peer.status() == MemberStatus.ALIVE)
          .forEach(peer -> prober.probeAgain(now, peer));
    }
  }
}
