package io.gossip.sim;

import io.gossip.membership.MemberStatus;
import java.time.Duration;

/** A world in which a suspicion runs out while all members that hold it are paused. */
final class PausedAccusers {

  static final int SEEDS = 5;

  private static final Duration PAUSE = Duration.ofSeconds(30);
  private static final Duration LONGEST = Duration.ofMinutes(1);

  private PausedAccusers() {}

  /** Throws a {@link Violation} if the death is declared right after the pause, or never. */
  static void play(long seed) {
    Simulation sim = new Simulation(seed).assembled(3);
    SimNode accuser = sim.node(0);
    SimNode silent = sim.node(2);
    sim.silence(silent);
    sim.runUntil("a suspicion", () -> accuser.status(silent) == MemberStatus.SUSPECT, LONGEST);
    sim.pause(accuser, PAUSE);
    sim.pause(sim.node(1), PAUSE);
    sim.run(PAUSE);
    sim.runUntil("a death", () -> accuser.status(silent) == MemberStatus.DEAD, LONGEST);
  }
}
