package io.gossip.spring.support.tasks;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Time limits for futures, each with a thread that ends with the wait. The timer of {@link
 * CompletableFuture} is a thread that never ends, and keeps the class loader of the application
 * that has used it first. In a servlet container, that is a leak.
 */
public final class Timeouts {

  private Timeouts() {}

  /** Completes the future with this value if it is not complete in time, and returns it. */
  public static <T> CompletableFuture<T> completeAfter(
      Duration limit, CompletableFuture<T> future, @Nullable T value) {
    if (!future.isDone()) {
      Background timer = new Background("gossip-timeout");
      timer.start();
      timer.after(() -> future.complete(value), limit);
      future.whenComplete((result, failure) -> timer.stopAfterCurrentTask());
    }
    return future;
  }
}
