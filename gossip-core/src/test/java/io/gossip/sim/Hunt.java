package io.gossip.sim;

/**
 * Plays seeds of the swarm until one fails, and prints this seed and the broken rule. Some seeds
 * are also played as {@link PausedAccusers}, {@link CutShortLeave} or {@link LateSeed}, which the
 * swarm rarely draws.
 */
final class Hunt {
  private Hunt() {}

  /**
   * Plays the seeds.
   *
   * @param args the maximum number of seeds
   */
  public static void main(String[] args) {
    int seeds = Integer.parseInt(args[0]);
    for (long seed = 1; seed <= seeds; seed++) {
      try {
        StreamSwarm.play(seed);
        if (seed <= LeaseSwarm.SEEDS_TO_HUNT) {
          LeaseSwarm.play(seed);
        }
        Swarm.play(Schedule.draw(seed));
        if (seed <= PausedAccusers.SEEDS) {
          PausedAccusers.play(seed);
        }
        if (seed <= CutShortLeave.SEEDS) {
          CutShortLeave.play(seed);
        }
        if (seed > seeds - LateSeed.SEEDS) {
          LateSeed.play(seed);
        }
      } catch (Violation e) {
        String message = String.valueOf(e.getMessage());
        String first = message.lines().findFirst().orElse("");
        System.out.println(seed + "\t" + Shrinker.rule(message) + "\t" + first);
        return;
      }
    }
    System.out.println("-\tsurvived\t");
  }
}
