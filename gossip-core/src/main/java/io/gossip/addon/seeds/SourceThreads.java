package io.gossip.addon.seeds;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * Runs the calls of one source, one at a time. A call that hangs is left behind with its thread,
 * because an interrupt does not end a read from a socket, and would close the application's files.
 * Each further one gets twice the time, so that threads do not pile up. Thread-safe.
 */
final class SourceThreads {

  static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(15);

  /** It takes days of calls that never end to reach this limit. */
  static final int MAX_CALLS = 16;

  /** A thread, behind whose call only the latest request waits. */
  private final class Line extends ThreadPoolExecutor {
    volatile boolean isBusy;
    volatile long busySince;

    Line() {
      super(
          0,
          1,
          keepAliveNanos,
          TimeUnit.NANOSECONDS,
          new ArrayBlockingQueue<>(1),
          SourceThreads::newThread,
          new DiscardOldestPolicy());
    }

    @Override
    protected void beforeExecute(Thread thread, Runnable task) {
      calls.incrementAndGet();
      busySince = nanos.getAsLong();
      isBusy = true;
    }

    @Override
    protected void afterExecute(Runnable task, Throwable failure) {
      isBusy = false;
      timeOutsInARow.set(0);
      calls.decrementAndGet();
    }
  }

  private final LongSupplier nanos;
  private final AtomicInteger calls = new AtomicInteger();
  private final AtomicInteger timeOutsInARow = new AtomicInteger();
  private long keepAliveNanos = TimeUnit.SECONDS.toNanos(1);
  private Line line = new Line();

  SourceThreads(LongSupplier nanos) {
    this.nanos = nanos;
  }

  private static Thread newThread(Runnable task) {
    Thread thread = new Thread(task, "gossip-seed-source");
    thread.setDaemon(true);
    return thread;
  }

  /** Returns whether the present call has had its time. The next one then gets another thread. */
  synchronized boolean giveUpIfOverdue() {
    boolean isOverdue =
        line.isBusy && nanos.getAsLong() - line.busySince >= TIMEOUT_NANOS << timeOutsInARow.get();
    if (isOverdue && calls.get() < MAX_CALLS) {
      line.getQueue().clear();
      line.setKeepAliveTime(1, TimeUnit.MILLISECONDS);
      line = new Line();
      timeOutsInARow.incrementAndGet();
    }
    return isOverdue;
  }

  synchronized void execute(Runnable call) {
    line.execute(call);
  }

  /** Sets how long a thread waits for the next call. */
  synchronized void keepAlive(long time, TimeUnit unit) {
    keepAliveNanos = unit.toNanos(time);
    line.setKeepAliveTime(time, unit);
  }
}
