package io.gossip.spring.loadbalancer.clients;

import io.gossip.spring.diagnostics.InstanceLostException;
import java.net.ConnectException;
import java.util.function.Function;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/** The attempts of one subscription to a call. */
final class ReactiveAttempts extends Attempts {

  /** Ends an attempt for which {@link #retries} has returned true already. */
  static final class GrantedRepeat extends ConnectException {
    private static final long serialVersionUID = 1;

    GrantedRepeat(String message) {
      super(message);
    }
  }

  private boolean isOver;

  static GrantedRepeat grantedAfterRefusal() {
    return new GrantedRepeat("another application has the address of the instance");
  }

  /**
   * Sends a call until it gets a connection, or no repeat is allowed.
   *
   * @param call goes through the load balancer at each subscription
   * @param sent returns what has become of the request of a failed attempt
   */
  <T> Mono<T> send(String method, Mono<T> call, Supplier<Sent> sent) {
    return retried(method, call, sent).doFinally(signal -> close());
  }

  /**
   * Lets the last attempt fail when its instance is lost. It is used behind the load balancer,
   * which then reports the failure to the application's meters, and may retry.
   *
   * @param wrap makes the exception that the client's users expect
   */
  <T> Mono<T> endedWhenLost(Mono<T> sending, Function<InstanceLostException, Throwable> wrap) {
    return Mono.defer(() -> {
      Attempt attempt = last();
      return attempt == null || attempt.call().end() != null // as for a fallback after a failure
          ? sending
          : sending.takeUntilOther(new ReactiveWait(attempt).whenLost(wrap));
    });
  }

  private <T> Mono<T> retried(String method, Mono<T> call, Supplier<Sent> sent) {
    return call.onErrorResume(failure ->
        failure instanceof GrantedRepeat || retries(method, sent.get())
            ? retried(method, call, sent)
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
