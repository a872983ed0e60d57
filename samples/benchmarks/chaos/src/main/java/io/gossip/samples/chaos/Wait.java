package io.gossip.samples.chaos;

import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for a condition or a time. */
final class Wait {

  private Wait() {}

  /** Returns whether the condition has become true within this time. */
  static boolean atMost(int seconds, BooleanSupplier condition) {
    long deadline = System.nanoTime() + seconds * 1_000_000_000L;
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        return false;
      }
      ProcessGroup.pause(1);
    }
    return true;
  }

  static void until(String what, BooleanSupplier condition) {
    if (!atMost(120, condition)) {
      throw new IllegalStateException("Waited in vain until " + what);
    }
  }

  static void untilNanoTime(long due) {
    for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }
}
