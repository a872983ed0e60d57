package io.gossip.swim.detect;

import io.gossip.swim.Rule;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimStats;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Requests;
import io.gossip.swim.view.Peer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Finds the members that are alive but exchange no datagrams with this node. Probes hide that,
 * because relays and TCP answer for them.
 *
 * <p>After a probe without a direct answer, the member gets a series of pings. If it answers none,
 * but a further probe shows that it is still alive, the path is blocked. Where a fifth of all
 * datagrams is lost, one check in 200,000 ends so by chance.
 */
public final class UdpChecks {
  private static final int PINGS = 12;
  private static final int MAX_CHECKS = 16;

  /** Protocol periods between two pings on a path that is blocked. */
  private static final int PERIODS_BETWEEN_PINGS = 3;

  /**
   * A member that answers no ping over UDP.
   *
   * @param isHeard whether its own datagrams still arrive, so that only one direction is blocked
   */
  public record Blocked(Peer member, boolean isHeard) {}

  private static final class Check {
    final Peer member;
    final long since;
    int steps;
    boolean isBlocked;

    Check(Peer member, long since) {
      this.member = member;
      this.since = since;
    }
  }

  private final Kernel kernel;
  private final Map<Long, Check> checks = new LinkedHashMap<>(); // by handle, the oldest first
  private final Supplier<Prober> prober;
  private long lastAnswer = Peer.NEVER;
  private long lastIndirectAnswer = Peer.NEVER;

  public UdpChecks(Kernel kernel, Supplier<Prober> prober) {
    this.prober = prober;
    this.kernel = kernel;
  }

  void answeredDirectly(long now, Peer member) {
    if (!checks.isEmpty() && isBlockedForAll()) { // the cause may be gone for all: check each again
      for (Check check : checks.values()) {
        check.isBlocked = false;
        check.steps = 0;
      }
    }
    lastAnswer = now;
    checks.remove(member.handle);
  }

  /** Handles an answer that came through a relay or over TCP. */
  void answeredIndirectly(long now, Peer member) {
    lastIndirectAnswer = now;
    Check check = checks.get(member.handle);
    if (check != null) {
      check.isBlocked |= check.steps > PINGS;
    } else if (checks.size() >= MAX_CHECKS) {
      kernel.stats.drop(SwimStats.Drop.LIMIT);
    } else if (kernel.config.has(Rule.PATH_CHECKS)) {
      Check begun = new Check(member, now);
      checks.put(member.handle, begun);
      planStep(now, begun);
    }
  }

  /** Returns when a member last answered through a relay or over TCP. */
  public long lastIndirectAnswer() {
    return lastIndirectAnswer;
  }

  /** Returns the members whose path is blocked. */
  public List<Blocked> blocked() {
    if (checks.isEmpty()) {
      return List.of();
    }
    return checks.values().stream()
        .filter(check -> check.isBlocked && check.member.isActive())
        .map(check -> new Blocked(check.member, check.member.lastHeard() > check.since))
        .toList();
  }

  /** Returns whether no member at all answers over UDP, so that the cause is at this node. */
  public boolean isBlockedForAll() {
    return !checks.isEmpty()
        && checks.values().stream().filter(check -> check.since > lastAnswer).count() > 1
        && checks.values().stream()
            .filter(check -> check.isBlocked)
            .findFirst()
            .filter(oldest -> oldest.since > lastAnswer)
            .isPresent();
  }

  private void planStep(long now, Check check) {
    SwimConfig config = kernel.config;
    long pause =
        check.steps > PINGS
            ? PERIODS_BETWEEN_PINGS * config.probeInterval().toNanos()
            : config.probeTimeout().toNanos() / 2;
    kernel.timers.whileStaying(now + pause, then -> step(then, check));
  }

  private void step(long now, Check check) {
    Peer member = check.member;
    if (checks.get(member.handle) != check) {
      return;
    }
    boolean isGone = kernel.list.find(member.handle) != member || !member.isActive();
    if (isGone || (check.steps > PINGS && !check.isBlocked)) {
      checks.remove(member.handle);
      return;
    }
    if (kernel.outbox.hasRoom(now)) {
      if (check.steps++ == PINGS) {
        prober.get().verify(now, member);
      } else {
        kernel.requests.ping(
            now,
            member,
            now + PINGS * kernel.config.probeTimeout().toNanos() / 2,
            then -> {
              answeredDirectly(then, member);
              return Requests.Result.ALIVE;
            });
      }
    }
    planStep(now, check);
  }
}
