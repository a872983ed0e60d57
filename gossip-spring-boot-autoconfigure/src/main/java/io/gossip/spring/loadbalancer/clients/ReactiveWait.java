package io.gossip.spring.loadbalancer.clients;

import io.gossip.spring.diagnostics.InstanceLostException;
import io.gossip.spring.loadbalancer.portcheck.Wait;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * The wait of one subscription for an instance, which fails when that instance is lost. What has
 * arrived is delivered first, however slow its reader is. Thread-safe.
 */
final class ReactiveWait {

  /** Reactor's own scheduler may interrupt a thread while the application handles a failure. */
  private static final Scheduler WITHOUT_INTERRUPTS =
      Schedulers.fromExecutor(task -> Schedulers.parallel().schedule(task));

  private final Attempt attempt;
  private final Sinks.Empty<Void> lost = Sinks.empty();
  private @Nullable Wait wait;
  private boolean isWaiting = true;

  ReactiveWait(Attempt attempt) {
    this.attempt = attempt;
  }

  /**
   * Returns a signal that fails when the instance is lost, and never completes.
   *
   * @param wrap makes the exception that the client's users expect
   */
  Mono<Void> whenLost(Function<InstanceLostException, Throwable> wrap) {
    return ending(lost, wrap).doFirst(this::watch).doFinally(signal -> close());
  }

  /** Returns the same signal. The body counts as being read while the signal has a subscriber. */
  Mono<Void> duringBody(Function<InstanceLostException, Throwable> wrap) {
    return whenLost(wrap)
        .doFirst(attempt.call()::beginReading)
        .doFinally(signal -> attempt.call().endReading());
  }

  /** Returns the body. From now on the call waits only while a reader waits for it. */
  <T> Flux<T> forBody(Publisher<? extends T> body) {
    setWaiting(false);
    return new AwaitedFlux<>(body, this::setWaiting);
  }

  /** The application's code must not go on in the thread that watches all calls. */
  static Mono<Void> ending(
      Sinks.Empty<Void> lost, Function<InstanceLostException, Throwable> wrap) {
    return lost.asMono()
        .onErrorResume(
            InstanceLostException.class,
            why -> Mono.<Void>error(wrap.apply(why)).subscribeOn(WITHOUT_INTERRUPTS));
  }

  private synchronized void watch() {
    wait = attempt.watch();
    setWaiting(isWaiting);
  }

  private synchronized void setWaiting(boolean waits) {
    isWaiting = waits;
    if (wait != null && waits) {
      wait.begin(lost::tryEmitError);
    } else if (wait != null) {
      wait.pause();
    }
  }

  private synchronized void close() {
    if (wait != null) {
      wait.close();
    }
  }
}
