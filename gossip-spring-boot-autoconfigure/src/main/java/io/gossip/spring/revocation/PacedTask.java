package io.gossip.spring.revocation;

import io.gossip.spring.support.tasks.Background;
import java.time.Duration;

/** Runs a task on request: at once, but at most twice a second. Requests that wait become one. */
final class PacedTask {

  private static final Duration GAP = Duration.ofMillis(500);

  private final Background background;
  private final Runnable task;
  private boolean isWaiting;
  private long lastRun = System.nanoTime() - GAP.toNanos();

  PacedTask(String thread, Runnable task) {
    this.background = new Background(thread);
    this.task = task;
  }

  synchronized void start() {
    isWaiting = false;
    background.start();
  }

  synchronized void request() {
    if (!isWaiting) {
      background.once(this::run, GAP.minusNanos(System.nanoTime() - lastRun));
      isWaiting = true; // only now: on a full heap, the next request tries again
    }
  }

  void stop() {
    background.stop();
  }

  private void run() {
    synchronized (this) {
      isWaiting = false;
      lastRun = System.nanoTime();
    }
    task.run();
  }
}
