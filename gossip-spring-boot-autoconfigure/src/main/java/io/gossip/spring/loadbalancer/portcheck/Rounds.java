package io.gossip.spring.loadbalancer.portcheck;

import io.gossip.spring.support.tasks.Background;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/** Runs a check once a second while there is work for it, and has no thread otherwise. */
final class Rounds {

  /** How long a port has to answer: long enough for TCP to send its first packet again. */
  static final Duration TIMEOUT = Duration.ofMillis(1500);

  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final Background background;
  private final Runnable check;
  private final BooleanSupplier hasWork;
  private final AtomicBoolean isPlanned = new AtomicBoolean();

  Rounds(String threadName, Runnable check, BooleanSupplier hasWork) {
    this.check = check;
    this.hasWork = hasWork;
    background = new Background(threadName);
    background.start();
  }

  /** Plans a round, unless one is planned. It is called after new work was added. */
  void plan() {
    if (!isPlanned.get() && isPlanned.compareAndSet(false, true)) {
      try {
        background.after(this::round, PAUSE);
      } catch (OutOfMemoryError e) { // no thread; the call that came here must not fail for that
        isPlanned.set(false);
      }
    }
  }

  void stop() {
    background.stop();
  }

  private void round() {
    try {
      check.run();
    } finally {
      isPlanned.set(false);
      if (hasWork.getAsBoolean()) {
        plan();
      }
    }
  }
}
