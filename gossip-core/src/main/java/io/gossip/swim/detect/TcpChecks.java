package io.gossip.swim.detect;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.Rule;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Requests;
import io.gossip.swim.view.Peer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the watched members that answer over UDP, but that no TCP connection reaches. Each time
 * that a watch link gets no connection, the member is pinged. A member that is gone or cut off
 * answers no ping either, and the host of a paused one accepts connections.
 */
public final class TcpChecks {
  /** Connections in a row that must fail while the ping after each is answered. */
  private static final int FAILURES = 3;

  private static final class Check {
    int failures;
    boolean isAnswered;

    Requests.Result acked() {
      failures += isAnswered ? 0 : 1;
      isAnswered = true;
      return Requests.Result.ALIVE;
    }
  }

  private final Kernel kernel;
  private final Map<Peer, Check> checks = new LinkedHashMap<>();

  public TcpChecks(Kernel kernel) {
    this.kernel = kernel;
  }

  /** Handles a watch link that got no connection. */
  void connectionFailed(long now, Peer member) {
    if (!kernel.config.has(Rule.PATH_CHECKS) || member.status() != MemberStatus.ALIVE) {
      return;
    }
    Check check = checks.computeIfAbsent(member, _ -> new Check());
    if (!check.isAnswered && check.failures < FAILURES) {
      check.failures = 0;
    }
    check.isAnswered = false;
    long deadline = now + kernel.config.probeInterval().toNanos();
    kernel.requests.ping(now, member, deadline, _ -> check.acked());
  }

  /** Ends the check of a member, because a connection has reached it or none is needed. */
  void end(Peer member) {
    checks.remove(member);
  }

  /** Ends the checks of all members but these. */
  void retain(List<Peer> watched) {
    checks.keySet().retainAll(watched);
  }

  /** Returns the members that no connection reaches. */
  public List<Peer> blocked() {
    return checks.entrySet().stream()
        .filter(check -> check.getValue().failures >= FAILURES && check.getKey().isActive())
        .map(Map.Entry::getKey)
        .toList();
  }
}
