package io.gossip.internal.io;

import io.gossip.netty.ShellStartException;
import io.netty.channel.EventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.util.concurrent.FastThreadLocalThread;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * The event loop of one run, with one daemon thread that starts with the first task. Netty's own
 * loop keeps what a scheduled task throws in a future that is never read, and an error ends its
 * thread. Here both reach the {@link EngineFaults}. After a {@link Breakdown}, the loop closes its
 * sockets and ends.
 */
public final class NodeLoop extends SingleThreadIoEventLoop {

  /** Attempts to end in good order. After them, Netty releases what it can. */
  private static final int MAX_ERRORS = 10;

  private static final long ANSWER_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final long LOOK_MILLIS = 100;
  private static final int MAX_TURNS = 10;

  /**
   * The engine reads the system's random source, which BlockHound would fail as a blocking call.
   * The thread serves no request of the application.
   */
  private static final class LoopThread extends FastThreadLocalThread {

    LoopThread(Runnable work, String name) {
      super(work, name);
    }

    @Override
    public boolean permitBlockingCalls() {
      return true;
    }
  }

  private final EngineFaults faults;
  private long ioTurns;

  /**
   * Creates the loop.
   *
   * @param afterwards runs on the thread of the loop when the loop has ended
   */
  public NodeLoop(
      String threadName, IoHandlerFactory handlers, EngineFaults faults, Runnable afterwards) {
    // Not a group with one loop: Netty's global thread reports the end of a group, and then stays
    // for a while.
    super(null, threads(threadName, faults, afterwards), handlers);
    this.faults = faults;
  }

  private static ThreadFactory threads(String name, EngineFaults faults, Runnable afterwards) {
    return loop -> {
      Runnable work =
          () -> {
            try {
              loop.run();
            } catch (Throwable e) {
              faults.breakdown.begin(e);
            }
            afterwards.run();
          };
      Thread thread = new LoopThread(work, name);
      thread.setDaemon(true);
      return thread;
    };
  }

  /**
   * Waits on another thread for work that takes a loop a few turns. If an error hits one of Netty's
   * own listeners, the result never comes; that shows when the loop goes on running later tasks.
   *
   * @throws ShellStartException if the result is lost, or the loop ends or does not answer
   */
  public static <F extends Future<?>> F await(EventLoop loop, F work) throws ShellStartException {
    long deadline = System.nanoTime() + ANSWER_NANOS;
    Future<?> later = null;
    int turns = 0;
    while (!work.awaitUninterruptibly(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
      if (loop.isShuttingDown() || turns == MAX_TURNS || System.nanoTime() - deadline > 0) {
        throw ShellStartException.because("its I/O thread does not answer", null);
      }
      if (later == null || later.isDone()) {
        later = loop.submit(() -> {});
        turns++;
      }
    }
    return work;
  }

  /** Ends the run from any thread. Needs no memory. */
  public void fail(Throwable error) {
    faults.breakdown.note(error);
    wakeup(inEventLoop());
  }

  @Override
  protected void run() {
    for (int errors = 0; errors < MAX_ERRORS; errors++) {
      try {
        super.run();
        return;
      } catch (Throwable e) {
        faults.breakdown.begin(e);
      }
    }
  }

  @Override
  protected int runIo() {
    Thread.interrupted(); // by code of the application, such as a member filter
    if (faults.breakdown.cause() != null) {
      faults.breakdown.awaitMemory();
      shutdownGracefully(0, 2, TimeUnit.SECONDS);
    }
    ioTurns++;
    return super.runIo();
  }

  /** Returns how often the loop has looked at its sockets. */
  long ioTurns() {
    return ioTurns;
  }

  @Override
  public void execute(Runnable task) {
    super.execute(guarded(task));
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    return super.schedule(guarded(task), delay, unit);
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable task, long first, long delay, TimeUnit unit) {
    return super.scheduleWithFixedDelay(guarded(task), first, delay, unit);
  }

  private Runnable guarded(Runnable task) {
    return () -> {
      try {
        faults.breakdown.awaitMemoryIfShort();
        task.run();
      } catch (Throwable e) {
        faults.add(e);
      }
    };
  }
}
