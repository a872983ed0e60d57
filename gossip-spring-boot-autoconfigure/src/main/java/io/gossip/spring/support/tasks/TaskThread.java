package io.gossip.spring.support.tasks;

import java.time.Duration;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tasks of a {@link Background} between its start and its stop, and their thread.
 *
 * <p>The JDK's scheduled executor needs memory in order to wait. On a full heap its thread ends, no
 * other can be created, and repeated tasks never run again. This thread allocates nothing between
 * its tasks.
 */
final class TaskThread implements Runnable {

  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long FIRST_RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final int MAX_RETRIES = 6; // the last one after a minute
  private static final long NANOS_PER_MILLI = 1_000_000;

  /** Is loaded here, because loading needs memory. */
  private static final Class<?> NO_MEMORY = OutOfMemoryError.class;

  private static final Logger log = LoggerFactory.getLogger(Background.class);
  private static final AtomicLong failures = new AtomicLong();

  private static final class Task implements Comparable<Task> {
    final Runnable work;
    final boolean repeats;
    final long pauseNanos;
    final long sequence;
    long due;
    int failuresInARow;
    boolean isLogged;

    Task(Runnable work, long due, @Nullable Duration pause, long sequence) {
      this.work = work;
      this.due = due;
      this.repeats = pause != null;
      this.pauseNanos = pause == null ? 0 : pause.toNanos();
      this.sequence = sequence;
    }

    @Override
    public int compareTo(Task other) {
      long order = due != other.due ? due - other.due : sequence - other.sequence;
      return order < 0 ? -1 : order > 0 ? 1 : 0;
    }
  }

  private final String name;

  // Guarded by this. The running task stays in the queue, which so keeps room for it.
  private final PriorityQueue<Task> tasks = new PriorityQueue<>();
  private boolean isBusy;
  private long added;
  private @Nullable Thread thread;
  private volatile boolean hasEnded;

  TaskThread(String name) {
    this.name = name;
  }

  static long failures() {
    return failures.get();
  }

  static void countFailure() {
    failures.incrementAndGet();
  }

  /**
   * Adds a task, or throws and adds none.
   *
   * @param pause the pause between its runs; {@code null} to run it once
   */
  synchronized void add(Runnable work, Duration delay, @Nullable Duration pause) {
    if (thread == null) {
      Thread created = new Thread(this, name);
      created.setDaemon(true);
      created.start();
      thread = created;
    }
    tasks.add(new Task(work, System.nanoTime() + delay.toNanos(), pause, added++));
    notifyAll();
  }

  synchronized boolean hasWaitingTask() {
    return tasks.size() > (isBusy ? 1 : 0);
  }

  synchronized void end(boolean interrupts) {
    hasEnded = true;
    tasks.clear();
    if (interrupts && thread != null) {
      thread.interrupt();
    }
    notifyAll();
  }

  @Override
  public void run() {
    for (Task task = next(); task != null; task = next()) {
      try {
        task.work.run();
        task.failuresInARow = 0;
        task.isLogged = false;
        finish(task, false);
      } catch (Throwable e) { // other languages throw checked exceptions
        failed(task, e);
        finish(task, NO_MEMORY.isInstance(e) && task.failuresInARow <= MAX_RETRIES);
      }
    }
  }

  /** Waits for the next task. Returns {@code null} if the thread is to end. */
  private synchronized @Nullable Task next() {
    long idleUntil = System.nanoTime() + IDLE_NANOS;
    while (!hasEnded) {
      Task first = tasks.peek();
      long rest = (first == null ? idleUntil : first.due) - System.nanoTime();
      if (rest <= 0) {
        Thread.interrupted(); // by the task before
        isBusy = first != null;
        thread = isBusy ? thread : null;
        return first;
      }
      try {
        wait(rest / NANOS_PER_MILLI + 1);
      } catch (InterruptedException | OutOfMemoryError e) {
        // Only hasEnded ends the thread. On a full heap, the exception cannot be created.
      }
    }
    return null;
  }

  private synchronized void finish(Task task, boolean isRetried) {
    isBusy = false;
    if (tasks.remove(task) && (task.repeats || isRetried)) {
      long pause = task.repeats ? task.pauseNanos : FIRST_RETRY_NANOS << (task.failuresInARow - 1);
      task.due = System.nanoTime() + pause;
      tasks.add(task);
    }
  }

  private void failed(Task task, Throwable failure) {
    task.failuresInARow++;
    try {
      if (hasEnded) {
        log.debug("A task of thread {} has failed after its stop", name, failure);
        return;
      }
      countFailure();
      if (task.isLogged) {
        log.debug("A task of thread {} has failed again", name, failure);
      } else {
        log.error(
            "A task of thread {} has failed, and the thread goes on. Further failures of this task"
                + " in a row are only counted",
            name,
            failure);
        task.isLogged = true;
      }
    } catch (Throwable unlogged) {
      // Logging needs memory too. The next task matters more than this line.
    }
  }
}
