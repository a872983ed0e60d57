package io.gossip.swim.detect;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.Rule;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.PendingPings;
import io.gossip.swim.view.Peer;
import io.gossip.wire.ProbeMessage.Ping;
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

  private static final class Check implements PendingPings.Sender {
    final Peer member;
    final long nonce;
    int failures;
    boolean isAnswered;

    Check(Peer member, long nonce) {
      this.member = member;
      this.nonce = nonce;
    }

    @Override
    public PendingPings.Result acked(long now, PendingPings.Answer answer) {
      if (answer.member() != member || isAnswered) {
        return PendingPings.Result.UNEXPECTED;
      }
      isAnswered = true;
      failures++;
      return PendingPings.Result.ALIVE;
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
    Check check = checks.computeIfAbsent(member, key -> new Check(key, kernel.random.nextLong()));
    if (!check.isAnswered && check.failures < FAILURES) {
      check.failures = 0;
    }
    check.isAnswered = false;
    kernel.pings.add(check.nonce, check);
    kernel.outbox.sendBare(now, member.address(), new Ping(check.nonce, member.handle));
  }

  /** Ends the check of a member, because a connection has reached it or none is needed. */
  void end(Peer member) {
    Check check = checks.remove(member);
    if (check != null) {
      kernel.pings.remove(check.nonce);
    }
  }

  /** Ends the checks of all members but these. */
  void retain(List<Peer> watched) {
    for (Peer member : List.copyOf(checks.keySet())) {
      if (!watched.contains(member)) {
        end(member);
      }
    }
  }

  /** Returns the members that no connection reaches. */
  public List<Peer> blocked() {
    if (checks.isEmpty()) {
      return List.of();
    }
    return checks.values().stream()
        .filter(check -> check.failures >= FAILURES && check.member.isActive())
        .map(check -> check.member)
        .toList();
  }
}
