package io.gossip.spring.clients;

import io.gossip.spring.diagnostics.InstanceLostException;
import io.gossip.spring.portcheck.LostCalls;
import org.jspecify.annotations.Nullable;

/**
 * Interrupts the current thread if the instance for which it waits is lost. The thread is the
 * application's, so the interrupt comes only until {@link #close}, which takes it back.
 */
final class Interruption implements AutoCloseable {

  private final Thread thread = Thread.currentThread();
  private final Runnable alsoToEnd;
  private LostCalls.@Nullable Wait wait;
  private @Nullable InstanceLostException lost;
  private boolean hasInterrupted;
  private boolean isClosed;

  private Interruption(Runnable alsoToEnd) {
    this.alsoToEnd = alsoToEnd;
  }

  /**
   * Begins to watch.
   *
   * @param alsoToEnd runs with the interrupt, in another thread, and must not wait
   */
  static Interruption begin(Attempt attempt, Runnable alsoToEnd) {
    Interruption interruption = new Interruption(alsoToEnd);
    interruption.wait = attempt.watch(interruption::interrupt);
    return interruption;
  }

  /** Returns why the thread was interrupted; {@code null} if it was not. */
  synchronized @Nullable InstanceLostException lost() {
    return lost;
  }

  private synchronized void interrupt(InstanceLostException why) {
    if (!isClosed) {
      lost = why;
      hasInterrupted = !thread.isInterrupted();
      thread.interrupt();
      alsoToEnd.run();
    }
  }

  @Override
  public synchronized void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    if (wait != null) {
      wait.close();
    }
    if (hasInterrupted && thread.equals(Thread.currentThread())) {
      Thread.interrupted();
    }
  }
}
