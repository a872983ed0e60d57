package io.gossip.spring.clients;

import io.gossip.spring.diagnostics.InstanceLostException;
import io.gossip.spring.portcheck.LostCalls;
import java.net.ConnectException;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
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

  private final Sinks.Empty<Void> lost = Sinks.empty();
  private LostCalls.@Nullable Wait wait;
  private boolean isOver;

  /**
   * Sends a call until an instance may have received it, or no repeat is allowed.
   *
   * @param call goes through the load balancer at each subscription
   * @param canBeSentAgain returns whether the request can be sent again after this failure
   * @param wrap makes the exception that the client's users expect
   */
  <T> Mono<T> send(
      Mono<T> call,
      Predicate<Throwable> canBeSentAgain,
      Function<InstanceLostException, Throwable> wrap) {
    return repeated(call, canBeSentAgain)
        .takeUntilOther(ending(lost, wrap))
        .doFinally(signal -> close());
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

  /** The application's code must not go on in the thread that watches all calls. */
  private static Mono<Void> ending(
      Sinks.Empty<Void> lost, Function<InstanceLostException, Throwable> wrap) {
    return lost.asMono()
        .onErrorResume(
            InstanceLostException.class,
            why -> Mono.<Void>error(wrap.apply(why)).subscribeOn(Schedulers.parallel()));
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
    } else {
      wait = attempt.watch(lost::tryEmitError);
    }
  }

  @Override
  public synchronized void stopWatching() {
    if (wait != null) {
      wait.close();
      wait = null;
    }
  }

  /** The load balancer does not report that a call was cancelled. */
  private synchronized void close() {
    isOver = true;
    stopWatching();
    Attempt attempt = last();
    if (attempt != null) {
      attempt.abandon();
    }
  }
}
