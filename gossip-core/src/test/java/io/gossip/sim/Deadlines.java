package io.gossip.sim;

import io.gossip.swim.SwimConfig;
import java.time.Duration;

/**
 * The times within which the cluster must reach certain states, computed from the settings and the
 * size of the cluster.
 */
final class Deadlines {
  /**
   * ln 10^9: the chance that no member probes a given member within this many periods is 1 in 10^9.
   */
  private static final int PERIODS_TO_BE_PROBED = 21;

  private static final int GOSSIP_ROUNDS = 10;
  private static final Duration SHORTEST_CONVERGENCE = Duration.ofSeconds(3);
  private static final Duration AFTER_PARTITION = Duration.ofSeconds(30);
  private static final Duration JOIN = Duration.ofSeconds(5);

  private final SwimConfig config;
  private final int members;

  Deadlines(SwimConfig config, int members) {
    this.config = config;
    this.members = members;
  }

  /** Returns the time for L1: all running members know that a crashed member is dead. */
  Duration detection() {
    double suspicion =
        Math.max(5, config.suspicionMultiplier() * Math.log10(members))
            * (config.maxLocalHealth() + 1);
    Duration isolation = members <= 3 ? config.deafHold() : Duration.ZERO;
    return times(config.probeInterval(), PERIODS_TO_BE_PROBED + suspicion)
        .plus(convergence())
        .plus(isolation);
  }

  /** Returns the time for L2: all members know what one member says about itself. */
  Duration convergence() {
    double rounds = GOSSIP_ROUNDS * Math.log(members) / Math.log(2);
    Duration gossip = times(config.gossipInterval(), rounds);
    return gossip.compareTo(SHORTEST_CONVERGENCE) < 0 ? SHORTEST_CONVERGENCE : gossip;
  }

  /** Returns the time for L3: a member that was wrongly declared dead is ALIVE again. */
  Duration refutation() {
    return AFTER_PARTITION.plus(convergence());
  }

  /** Returns the time for L4: a new member is in all views, and has all members in its own. */
  Duration join() {
    return JOIN;
  }

  /**
   * Returns the time to recover from any faults: crashes are detected, seeds are asked, and parts
   * of the cluster merge.
   */
  Duration recovery() {
    return detection().compareTo(AFTER_PARTITION) < 0 ? AFTER_PARTITION : detection();
  }

  private static Duration times(Duration one, double factor) {
    return Duration.ofNanos((long) (one.toNanos() * factor));
  }
}
