package io.gossip.spring.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;

class LookUpThreadsTest {

  /**
   * A load balancer cancels the list when it has the first one, and the call goes on from there.
   */
  @Test
  void theCallThatFollowsALookUpIsNotInterruptedWhenTheLookUpIsCancelled() {
    CompletableFuture<Boolean> calling = new CompletableFuture<>();
    CompletableFuture<Boolean> cancelled = new CompletableFuture<>();
    CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
    Disposable lookUp =
        LookUpThreads.run(() -> "instances", /* keepsThread= */ false)
            .flux()
            .subscribe(instances -> {
              calling.complete(true);
              cancelled.join();
              interrupted.complete(Thread.interrupted());
            });
    calling.join();

    lookUp.dispose();
    cancelled.complete(true);

    assertThat(interrupted.join()).isFalse();
  }
}
