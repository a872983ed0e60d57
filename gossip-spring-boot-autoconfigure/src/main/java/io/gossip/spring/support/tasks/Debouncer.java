package io.gossip.spring.support.tasks;

import java.time.Duration;

/**
 * Runs a task once for many triggers: when no trigger has come for a while, but at the latest some
 * time after the first. Thread-safe. It has a thread only while there is something to do.
 */
public final class Debouncer implements AutoCloseable {

  private final Runnable task;
  private final Window window;
  private final Background thread;
  private boolean isScheduled;

  /**
   * Waits for the first trigger.
   *
   * @param name name of its thread
   * @param quiet how long no trigger must have come
   * @param longest longest time from the first trigger to the task; {@code quiet} if that is longer
   * @param task what to run; see {@link Background} for what follows if it throws
   */
  public Debouncer(String name, Duration quiet, Duration longest, Runnable task) {
    this.thread = new Background(name);
    thread.start();
    this.task = task;
    this.window = new Window(quiet, longest);
  }

  /** Triggers the task. Never blocks for long. Does nothing once closed. */
  public synchronized void trigger() {
    long now = System.nanoTime();
    window.touch(now);
    if (!isScheduled) {
      schedule(window.remaining(now));
    }
  }

  private void schedule(long delayNanos) {
    thread.after(this::runIfDue, Duration.ofNanos(delayNanos));
    isScheduled = true; // only now: on a full heap, the next trigger tries again
  }

  private void runIfDue() {
    synchronized (this) {
      isScheduled = false;
      long remaining = window.isOpen() ? window.remaining(System.nanoTime()) : 0;
      if (!thread.isRunning()) {
        return;
      }
      if (remaining > 0) {
        schedule(remaining);
        return;
      }
      window.close(); // a trigger from now on starts the next wait
    }
    task.run();
  }

  /**
   * Stops it. A task that waits is dropped. A task that runs goes on, because it may be the one
   * that calls this method.
   */
  @Override
  public synchronized void close() {
    thread.stopAfterCurrentTask();
  }
}
