package io.gossip.sim;

/**
 * The monotonic clock of a process. It shows 0 when it is set, and can run faster or slower than
 * the time of the world.
 */
final class LocalClock {
  private long worldThen;
  private long shownThen;
  private double pace = 1;

  /** Sets the clock to 0 at this time of the world. */
  void set(long world) {
    worldThen = world;
    shownThen = 0;
  }

  /** Returns what the clock shows at this time of the world. */
  long at(long world) {
    return shownThen + local(world - worldThen);
  }

  /** Returns the first time of the world at which the clock shows this value or more. */
  long when(long shown) {
    long since = shown - shownThen;
    if (pace == 1) {
      return worldThen + since;
    }
    long world = worldThen + (long) (since / pace);
    while (at(world) < shown) { // corrects a rounding error
      world++;
    }
    return world;
  }

  /**
   * Changes the pace: from this time on the clock advances by the given seconds in each second of
   * the world.
   */
  void pace(long world, double secondsPerSecond) {
    shownThen = at(world);
    worldThen = world;
    pace = secondsPerSecond;
  }

  private long local(long world) {
    return pace == 1 ? world : (long) (world * pace);
  }
}
