package io.gossip.spring.loadbalancer.clients;

import io.gossip.membership.Identity;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The attempts of one call of the application. Only the client can repeat or end a call, and only
 * the load balancer knows its instance, so both use this object. Reactive clients pass it as an
 * attribute of the request, and blocking ones keep it in their thread. Thread-safe.
 */
public abstract class Attempts {

  static final String ATTRIBUTE = Attempts.class.getName();

  private @Nullable RetryPolicy policy;
  private volatile NextAttempt next = NextAttempt.FIRST;
  private @Nullable Attempt last;
  private List<Identity> beforeLast = List.of();
  private int count;
  private volatile boolean isWebSocket;

  Attempts() {}

  /** Returns those of a request with these attributes; {@code null} if its client has none. */
  public static @Nullable Attempts of(Map<String, Object> attributes) {
    return attributes.get(ATTRIBUTE) instanceof Attempts attempts
        ? attempts
        : BlockingAttempts.current();
  }

  /** Notes that an attempt begins. */
  public final synchronized void began(Attempt attempt) {
    if (last != null) {
      beforeLast = Retries.with(beforeLast, last.call().callee().identity());
    }
    last = attempt;
    count++;
    isWebSocket = false;
    stopWatching();
    watch(attempt);
  }

  /** Notes that the last attempt has its answer, or has failed. */
  public abstract void stopWatching();

  /**
   * Returns whether the last attempt ends with a handshake that the load balancer does not wait
   * for.
   */
  public final boolean isWebSocket() {
    return isWebSocket;
  }

  final void becomeWebSocket() {
    isWebSocket = true;
  }

  abstract void watch(Attempt attempt);

  final synchronized List<Identity> beforeLast() {
    return beforeLast;
  }

  final synchronized @Nullable Attempt last() {
    return last;
  }

  /** Returns whether another application has refused the last attempt, so that it was not run. */
  final synchronized boolean wasMisdirected() {
    return last != null && last.call().wasMisdirected();
  }

  final NextAttempt next() {
    return next;
  }

  /**
   * Returns whether the call is retried after a failure. It is not if the application's own retries
   * have made further attempts, because one of these may have been received.
   */
  final synchronized boolean retries(String method, Sent sent) {
    policy = policy == null ? new RetryPolicy() : policy;
    if (last == null || count != policy.granted() + 1 || !policy.grants(last, method, sent)) {
      return false;
    }
    next = policy.next();
    return true;
  }
}
