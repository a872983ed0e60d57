package io.gossip.spring.settings;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.task.SimpleAsyncTaskExecutor;

/** Counts the calls that may use one instance of a bean. Thread-safe. */
final class RunningCalls {

  private static final Logger log = LoggerFactory.getLogger(RunningCalls.class);

  /** One more than there are, until the instance is replaced. */
  private final AtomicInteger count = new AtomicInteger(1);

  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  void begin() {
    count.incrementAndGet();
  }

  void end() {
    if (count.decrementAndGet() == 0) {
      ended.complete(null);
    }
  }

  /**
   * Runs an action after the last call, now that new calls go elsewhere. It runs on this thread if
   * that is soon, and else on its own.
   */
  void afterLast(Duration soon, Runnable action) {
    end();
    try {
      ended.get(soon.toNanos(), TimeUnit.NANOSECONDS);
      action.run();
      return;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      log.debug("A replaced bean is destroyed when its calls have ended", e);
    }
    ended
        .minimalCompletionStage()
        .thenRunAsync(action, new SimpleAsyncTaskExecutor("gossip-settings-destroy-"));
  }
}
