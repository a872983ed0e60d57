package io.gossip.spring.clients;

import io.gossip.spring.diagnostics.InstanceLostException;
import io.gossip.spring.portcheck.LostCalls;
import java.net.ConnectException;
import java.util.function.Function;
import java.util.function.Predicate;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** The attempts of one subscription to a call. */
final class ReactiveAttempts extends Attempts {

  /** Ends an attempt for which {@link #repeats} has returned true already. */
  static final class GrantedRepeat extends ConnectException {
    private static final long serialVersionUID = 1;

    GrantedRepeat(String message) {
      super(message);
    }
  }

  /** Reactor's own scheduler may interrupt a thread while the application handles a failure. */
  private static final Scheduler WITHOUT_INTERRUPTS =
      Schedulers.fromExecutor(task -> Schedulers.parallel().schedule(task));

  private boolean isOver;

  /**
   * Sends a call until an instance may have received it, or no repeat is allowed.
   *
   * @param call goes through the load balancer at each subscription
   * @param canBeSentAgain returns whether the request can be sent again after this failure
   */
  <T> Mono<T> send(Mono<T> call, Predicate<Throwable> canBeSentAgain) {
    return repeated(call, canBeSentAgain).doFinally(signal -> close());
  }

  /**
   * Lets the last attempt fail when its instance is lost. It is used behind the load balancer,
   * which then reports the failure to the application's meters, and may retry.
   *
   * @param wrap makes the exception that the client's users expect
   */
  <T> Mono<T> endedWhenLost(Mono<T> sending, Function<InstanceLostException, Throwable> wrap) {
    return Mono.defer(
        () -> {
          Attempt attempt = last();
          return attempt == null
                  || attempt.call().end() != null // as for a fallback after a failure
              ? sending
              : sending.takeUntilOther(whenLost(attempt, wrap));
        });
  }

  /** Returns a signal that fails when the instance of an attempt is lost, and never completes. */
  static Mono<Void> whenLost(Attempt attempt, Function<InstanceLostException, Throwable> wrap) {
    return Mono.defer(
        () -> {
          Sinks.Empty<Void> lost = Sinks.empty();
          LostCalls.Wait wait = attempt.watch(lost::tryEmitError);
          return wait == null ? Mono.never() : ending(lost, wrap).doFinally(signal -> wait.close());
        });
  }

  /** Returns the same signal. The body counts as being read while the signal has a subscriber. */
  static Mono<Void> duringBody(Attempt attempt, Function<InstanceLostException, Throwable> wrap) {
    return whenLost(attempt, wrap)
        .doFirst(attempt.call()::beginReading)
        .doFinally(signal -> attempt.call().endReading());
  }

  /** The application's code must not go on in the thread that watches all calls. */
  static Mono<Void> ending(
      Sinks.Empty<Void> lost, Function<InstanceLostException, Throwable> wrap) {
    return lost.asMono()
        .onErrorResume(
            InstanceLostException.class,
            why -> Mono.<Void>error(wrap.apply(why)).subscribeOn(WITHOUT_INTERRUPTS));
  }

  private <T> Mono<T> repeated(Mono<T> call, Predicate<Throwable> canBeSentAgain) {
    return call.onErrorResume(
        failure ->
            failure instanceof GrantedRepeat || (canBeSentAgain.test(failure) && repeats())
                ? repeated(call, canBeSentAgain)
                : Mono.error(failure));
  }

  @Override
  synchronized void watch(Attempt attempt) {
    if (isOver) { // cancelled while the instance was chosen
      attempt.abandon();
    }
  }

  @Override
  public void stopWatching() {} // the watch of an attempt ends with its subscription

  /** The load balancer does not report that a call was cancelled. */
  private synchronized void close() {
    isOver = true;
    Attempt attempt = last();
    if (attempt != null && !isWebSocket()) {
      attempt.abandon();
    }
  }
}
