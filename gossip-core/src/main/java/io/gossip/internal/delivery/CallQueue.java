package io.gossip.internal.delivery;

import io.gossip.netty.ListenerWatch;
import io.gossip.netty.ShellStats;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls of the application that run in order, one at a time, on the threads of the {@link
 * EventDispatcher}. Its owner bounds their number.
 */
public final class CallQueue {
  private static final Logger log = LoggerFactory.getLogger(CallQueue.class);

  /**
   * Further calls, which are made only when their turn has come. It is asked under the lock of the
   * queue.
   */
  public interface Backlog {
    int size();

    @Nullable Runnable poll();
  }

  final ListenerWatch watch;
  private final ListenerCalls calls;
  private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
  private @Nullable Backlog backlog;
  private boolean draining;

  CallQueue(Class<?> listener, ShellStats stats) {
    this(
        listener,
        stats,
        "A listener threw an exception. It does not get this message or change again, and is"
            + " called with the next one. Correct the listener");
  }

  /** Creates a queue that logs this warning when a call throws. */
  CallQueue(Class<?> listener, ShellStats stats, String warning) {
    this.watch = new ListenerWatch(listener);
    this.calls = new ListenerCalls(watch, stats, warning);
  }

  public synchronized int waiting() {
    return waiting.size() + (backlog == null ? 0 : backlog.size());
  }

  public synchronized void readFrom(Backlog further) {
    backlog = further;
  }

  /** Returns the calls that wait. */
  synchronized List<Runnable> snapshot() {
    return List.copyOf(waiting);
  }

  /** Removes and returns the calls that wait. */
  synchronized List<Runnable> takeAll() {
    List<Runnable> taken = snapshot();
    waiting.clear();
    return taken;
  }

  public synchronized void clear() {
    waiting.clear();
  }

  public synchronized void add(Runnable call) {
    waiting.add(call);
  }

  /** Adds a call unless the same one still waits. */
  public synchronized void addOnce(Runnable call) {
    if (!waiting.contains(call)) {
      waiting.add(call);
    }
  }

  /**
   * Starts the calls, unless they are in progress. Without a thread for them, they go on waiting.
   */
  synchronized void deliverOn(Executor executor) {
    if (!draining && waiting() > 0) {
      try {
        executor.execute(this::drain);
        draining = true;
      } catch (RejectedExecutionException e) {
        log.debug("The gossip node stops; listeners are called after its next start", e);
      }
    }
  }

  /** Waits until no call is in progress, and returns whether that was before the deadline. */
  synchronized boolean awaitIdle(long deadline) throws InterruptedException {
    while (draining && deadline - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
    }
    return !draining;
  }

  private void drain() {
    for (Runnable call = next(); call != null; call = next()) {
      calls.run(call);
    }
  }

  private synchronized @Nullable Runnable next() {
    draining = false; // stays so if there is no memory for the call
    Runnable call = waiting.isEmpty() && backlog != null ? backlog.poll() : waiting.poll();
    draining = call != null;
    if (!draining) {
      notifyAll();
    }
    return call;
  }
}
