package io.gossip.sim;

/**
 * Plays a scenario with many seeds, starting at {@code -Dsim.start=…}. {@code -Dsim.seed=…} plays
 * only that seed, and {@code -Dsim.minutes=…} plays until the time is over.
 *
 * <p>A failure names its seed and the command that replays it.
 */
public final class Seeds {
  private static final long NANOS_PER_MINUTE = 60_000_000_000L;

  private Seeds() {}

  /** A scenario that is played with one seed. */
  public interface Scenario {
    /** Plays the scenario. */
    void play(long seed);
  }

  /** Plays the scenario with {@code count} seeds, or with those that the command line selects. */
  public static void each(int count, Scenario scenario) {
    Long only = Long.getLong("sim.seed");
    Integer minutes = Integer.getInteger("sim.minutes");
    long first = Long.getLong("sim.start", 1);
    if (only != null) {
      play(only, scenario);
    } else if (minutes != null) {
      long begun = System.nanoTime();
      long seed = first;
      while (System.nanoTime() - begun < minutes * NANOS_PER_MINUTE) {
        play(seed++, scenario);
      }
      System.out.println("Played seeds " + first + " to " + (seed - 1));
    } else {
      for (long seed = first; seed < first + count; seed++) {
        play(seed, scenario);
      }
    }
  }

  /** Returns whether the seeds of the build are played, and not a selection of the command line. */
  public static boolean isWholeRun() {
    return System.getProperty("sim.seed") == null
        && System.getProperty("sim.start") == null
        && System.getProperty("sim.minutes") == null
        && System.getProperty("sim.seeds") == null;
  }

  private static void play(long seed, Scenario scenario) {
    try {
      scenario.play(seed);
    } catch (RuntimeException | AssertionError e) {
      throw new Violation("seed " + seed + ": " + e.getMessage() + "\n" + replay(seed), e);
    }
  }

  /** Returns the command that replays one seed of the test that calls this. */
  static String replay(long seed) {
    String test =
        StackWalker.getInstance()
            .walk(frames ->
                frames
                    .filter(frame -> frame.getClassName().endsWith("Test"))
                    .reduce((inner, outer) -> outer)
                    .map(Seeds::name)
                    .orElse("<no test>"));
    return "replay: mvn -pl gossip-core test -Dtest=" + test + " -Dsim.seed=" + seed;
  }

  private static String name(StackWalker.StackFrame frame) {
    String type = frame.getClassName();
    String method = frame.getMethodName();
    String simple = type.substring(type.lastIndexOf('.') + 1);
    // The method of a lambda is called lambda$<method>$<number>.
    return simple + "#" + (method.startsWith("lambda$") ? method.split("\\$", -1)[1] : method);
  }
}
