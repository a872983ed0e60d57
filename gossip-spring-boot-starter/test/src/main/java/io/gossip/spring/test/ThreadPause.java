package io.gossip.spring.test;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Holds the I/O thread of a node, so that the node behaves like a stopped process. */
final class ThreadPause {

  private final CompletableFuture<Void> resumed = new CompletableFuture<>();

  private ThreadPause() {}

  /**
   * Returns when the thread is held.
   *
   * @param question asks something that the thread answers
   */
  static ThreadPause begin(Supplier<? extends CompletionStage<?>> question) {
    ThreadPause pause = new ThreadPause();
    boolean held = false;
    while (!held) {
      held = pause.holdAfter(question.get());
    }
    return pause;
  }

  /** Returns false if the answer was already there: then the caller runs the action itself. */
  private boolean holdAfter(CompletionStage<?> answer) {
    Thread caller = Thread.currentThread();
    CompletableFuture<Boolean> held = new CompletableFuture<>();
    answer.whenComplete((ignored, failure) -> {
      if (failure != null) {
        held.completeExceptionally(failure);
      } else if (caller.equals(Thread.currentThread())) {
        held.complete(false);
      } else {
        held.complete(true);
        resumed.join();
      }
    });
    return held.join();
  }

  void end() {
    resumed.complete(null);
  }
}
