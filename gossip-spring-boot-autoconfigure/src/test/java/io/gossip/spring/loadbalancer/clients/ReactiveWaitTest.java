package io.gossip.spring.loadbalancer.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.diagnostics.InstanceLostException;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.calls.Rules;
import io.gossip.spring.loadbalancer.calls.ServiceCalls;
import io.gossip.spring.loadbalancer.portcheck.VanishedHost;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Subscription;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

class ReactiveWaitTest {

  private static final int ROUNDS_OF_THE_RACE = 1_000;

  private final VanishedHost host = new VanishedHost();
  private final ServiceCalls stock = new CallTable(Rules.DEFAULT, () -> 0).of("stock");
  private final ReactiveWait wait =
      new ReactiveWait(
          new Attempt(
              stock,
              stock.begin(VanishedHost.at(81), this),
              null,
              new AttemptRules(true, true, host.lost),
              failure -> {}));

  @Test
  void aSlowReaderGetsAWholeAnswerThatHasArrived() {
    Flux<Integer> read =
        reading(Flux.range(1, 100))
            .concatMap(item -> Mono.just(item).doOnNext(any -> host.staySilent()));

    assertThat(read.collectList().block()).hasSize(100);
  }

  @Test
  void soDoesOneThatAsksForAllAndIsBusyWithEachItem() {
    assertThat(reading(Flux.range(1, 100)).doOnNext(any -> host.staySilent()).count().block())
        .isEqualTo(100);
    assertThat(host.lost.ended()).isZero();
  }

  @Test
  void aCallEndsOnlyWhenItsReaderAsksForMoreThanHasArrived() {
    CompletableFuture<Throwable> failure = new CompletableFuture<>();
    BaseSubscriber<Integer> reader =
        new BaseSubscriber<>() {
          @Override
          protected void hookOnSubscribe(Subscription subscription) {
            request(3);
          }

          @Override
          protected void hookOnError(Throwable why) {
            failure.complete(why);
          }
        };
    reading(Flux.range(1, 3).concatWith(Flux.never())).subscribe(reader);
    host.staySilent();
    assertThat(host.lost.ended()).isZero();

    reader.request(1);
    host.staySilent();

    assertThat(failure.join()).isInstanceOf(InstanceLostException.class);
  }

  private Flux<Integer> reading(Flux<Integer> body) {
    return wait.<Integer>forBody(body).takeUntilOther(wait.duringBody(lost -> lost));
  }

  @Test
  void theFallbackForALostInstanceRunsInAnotherThreadThatIsNotInterrupted() {
    InstanceLostException why = new InstanceLostException("declared dead");
    Thread watcher = Thread.currentThread();
    for (int round = 0; round < ROUNDS_OF_THE_RACE; round++) {
      Sinks.Empty<Void> lost = Sinks.empty();
      CompletableFuture<Boolean> handedOver = new CompletableFuture<>();
      CompletableFuture<Boolean> isUndisturbed = new CompletableFuture<>();
      ReactiveWait.ending(lost, failure -> failure)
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
