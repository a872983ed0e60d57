package io.gossip.spring.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.diagnostics.InstanceLostException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Sinks;

class ReactiveAttemptsTest {

  private static final int ROUNDS_OF_THE_RACE = 1_000;

  @Test
  void theFallbackForALostInstanceRunsInAnotherThreadThatIsNotInterrupted() {
    InstanceLostException why = new InstanceLostException("declared dead");
    Thread watcher = Thread.currentThread();
    for (int round = 0; round < ROUNDS_OF_THE_RACE; round++) {
      Sinks.Empty<Void> lost = Sinks.empty();
      CompletableFuture<Boolean> handedOver = new CompletableFuture<>();
      CompletableFuture<Boolean> isUndisturbed = new CompletableFuture<>();
      ReactiveAttempts.ending(lost, failure -> failure)
          .subscribe(
              null,
              failure ->
                  isUndisturbed.complete(
                      !watcher.equals(Thread.currentThread())
                          && handedOver.join()
                          && !Thread.interrupted()));

      lost.tryEmitError(why);
      handedOver.complete(true);

      assertThat(isUndisturbed.join()).as("round %d", round).isTrue();
    }
  }
}
