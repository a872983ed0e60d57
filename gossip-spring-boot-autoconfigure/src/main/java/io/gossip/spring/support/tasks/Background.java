package io.gossip.spring.support.tasks;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A thread for the background work of one bean. It can be started again after a stop. It is a
 * daemon thread, and ends while there is nothing to do. Thread-safe.
 *
 * <p>Whatever a task throws is logged and counted, and ends neither the thread nor the repetitions.
 * A single task that has run out of memory is tried again a few times, so it must be safe to
 * repeat.
 */
public final class Background {

  private final String name;
  private @Nullable TaskThread thread;

  /**
   * Starts no thread yet.
   *
   * @param name name of the thread
   */
  public Background(String name) {
    this.name = name;
  }

  /** Returns how often a task has thrown, on all such threads of this process. */
  public static long failures() {
    return TaskThread.failures();
  }

  /** Counts a failure that a task has caught and logged itself. */
  public static void countFailure() {
    TaskThread.countFailure();
  }

  /**
   * Accepts tasks from now on.
   *
   * @return {@code false} if it was started already
   */
  public synchronized boolean start() {
    if (thread != null) {
      return false;
    }
    thread = new TaskThread(name);
    return true;
  }

  /** Runs a task again and again, with a pause in between. Does nothing if not started. */
  public synchronized void repeat(Runnable task, Duration first, Duration pause) {
    if (thread != null) {
      thread.add(task, first, pause);
    }
  }

  /** Runs a task once after a delay. Does nothing if not started. */
  public synchronized void after(Runnable task, Duration delay) {
    if (thread != null) {
      thread.add(task, delay, null);
    }
  }

  /**
   * Runs a task once after a delay. Does nothing if another task waits already, or if not started.
   */
  public synchronized void once(Runnable task, Duration delay) {
    if (thread != null && !thread.hasWaitingTask()) {
      thread.add(task, delay, null);
    }
  }

  /** Runs a task as soon as the current one has ended. Does nothing if not started. */
  public void soon(Runnable task) {
    after(task, Duration.ZERO);
  }

  /** Drops the waiting tasks and interrupts the current one. */
  public synchronized void stop() {
    if (thread != null) {
      thread.end(true);
      thread = null;
    }
  }

  /** Drops the waiting tasks. The current one goes on, because it may be the caller. */
  public synchronized void stopAfterCurrentTask() {
    if (thread != null) {
      thread.end(false);
      thread = null;
    }
  }

  /** Returns whether it was started and not stopped. */
  public synchronized boolean isRunning() {
    return thread != null;
  }
}
