package io.gossip.spring.loadbalancer.clients;

import io.gossip.membership.Identity;
import io.gossip.spring.loadbalancer.calls.Call;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether one call gets a further attempt, and where. Not thread-safe.
 *
 * <p>A request may be the cause of the crash that has broken its connection. So it may reach two
 * instances at most, however many refuse it.
 */
final class RetryPolicy {

  private static final int MAX_REFUSALS = 4;
  private static final int MAX_REACHED = 2;

  /** {@code HttpURLConnection} and Apache's client keep five connections to each address. */
  private static final int MAX_OLD_CONNECTIONS = 5;

  private List<Identity> refused = List.of();
  private List<Identity> reached = List.of();
  private List<Identity> failed = List.of();
  private @Nullable Identity again;
  private int oldConnections;
  private int granted;

  /** Returns whether a call is retried after this attempt, and counts that. */
  boolean grants(Attempt attempt, String method, Sent sent) {
    Call call = attempt.call();
    Identity instance = call.callee().identity();
    again = null;
    if (sent == Sent.FOR_GOOD || !attempt.rules().repeatsUnsent()) {
      return false;
    }
    boolean isAllowed =
        call.end() == Call.End.REFUSED
            ? afterRefusal(call, method, sent)
            : attempt.rules().retriesBroken() && afterBreak(call, method);
    if (!isAllowed || !attempt.service().retries(call, /* needsOther= */ again == null)) {
      return false;
    }
    if (again == null) {
      failed = Retries.with(failed, instance);
    }
    granted++;
    return true;
  }

  int granted() {
    return granted;
  }

  NextAttempt next() {
    return new NextAttempt(failed, again, !reached.isEmpty());
  }

  private boolean afterRefusal(Call call, String method, Sent sent) {
    Identity instance = call.callee().identity();
    boolean isSafe = Requests.isSafe(method);
    if (sent == Sent.PERHAPS
        && !isSafe
        && (!Requests.isIdempotent(method) || call.fate() == Call.Fate.PERHAPS_REDIRECTED)) {
      return false;
    }
    if (refused.size() >= MAX_REFUSALS || refused.contains(instance)) {
      return false;
    }
    refused = Retries.with(refused, instance);
    if (call.fate() != Call.Fate.UNKNOWN && (isSafe || sent == Sent.PERHAPS)) {
      reached = Retries.with(reached, instance);
    }
    return reached.size() < MAX_REACHED;
  }

  private boolean afterBreak(Call call, String method) {
    if (call.fate() != Call.Fate.DROPPED || !Requests.isIdempotent(method)) {
      return false;
    }
    Identity instance = call.callee().identity();
    boolean hasBrokenHere = failed.contains(instance);
    reached = Retries.with(reached, instance);
    // The pool of another instance may be as old, and a new connection to this one is a cure.
    if (call.mayHaveHadOldConnection() && oldConnections++ < MAX_OLD_CONNECTIONS) {
      again = instance;
      return true;
    }
    return Requests.isSafe(method) && !hasBrokenHere && reached.size() < MAX_REACHED;
  }
}
