package fleet;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** The application's own interrupt of a worker whose call takes too long. */
final class Watchdog {

  private static final Map<Thread, Watchdog> OF_THREADS = new ConcurrentHashMap<>();

  private final Thread worker = Thread.currentThread();
  private boolean isOver;
  private boolean hasInterrupted;

  Watchdog(long millis) {
    OF_THREADS.put(worker, this);
    CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Runnable::run)
        .execute(this::interrupt);
  }

  static boolean hasInterruptedThisThread() {
    Watchdog watchdog = OF_THREADS.get(Thread.currentThread());
    return watchdog != null && watchdog.hasInterrupted();
  }

  /** Stops watching, and returns whether the worker was interrupted. */
  synchronized boolean end() {
    OF_THREADS.remove(worker);
    isOver = true;
    return hasInterrupted;
  }

  private synchronized boolean hasInterrupted() {
    return hasInterrupted;
  }

  private synchronized void interrupt() {
    if (!isOver) {
      hasInterrupted = true;
      worker.interrupt();
    }
  }
}
