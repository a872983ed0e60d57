package io.gossip.sim;

import io.gossip.membership.Accusation;
import io.gossip.membership.Evidence;
import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.swim.Rule;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.swim.view.RecentKeys;
import io.gossip.wire.Message;
import io.gossip.wire.ProbeMessage.Ack;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.ViewFilter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * Checks from outside how a process declares members dead. S4: it declares no member dead before
 * the shortest suspicion ends, without a final probe, faster than the rate limit allows, while it
 * is isolated, or right after a pause, which it must notice. Evidence of a crash needs no waiting
 * and no final probe. If it alone found that a host refuses connections, this does not suffice for
 * a death among more than three members; and it reports a refusal only after a ping had time to be
 * answered. S9: it does not answer a ping that is meant for another process. S10: it accepts no
 * answer that it did not ask for.
 */
final class DeathInvariants {
  private static final int MAX_QUESTIONS = 4_096;
  private static final int MAX_TARGETS = 1_024;

  /** Pings remembered for each member. After a pause, a relay sends many at once. */
  private static final int PINGS = 64;

  private static final long SHORTEST_FINAL_PROBE_NANOS = 450_000_000L;
  private static final long FINAL_PROBE_NANOS = 2_200_000_000L;
  private static final long LONGEST_FINAL_PROBE_NANOS = 8_200_000_000L;
  private static final int MIN_DEATH_LIMIT = 2;
  private static final int MIN_DEATH_LIMIT_ISOLATED = 8;
  private static final int SMALL_CLUSTER = 3;
  private static final int FULL_HOLD_CLUSTER = 5;

  private final Object self;
  private final String id;
  private final SwimConfig config;
  private final ToLongFunction<Counter> counts;
  private final long interval;

  // Recent pings of this process, with their targets.
  private final Set<Long> questions = new LinkedHashSet<>();
  private final Map<Long, long[]> pings = new LinkedHashMap<>(); // the latest ones of each target

  private final Deque<Long> deaths = new ArrayDeque<>();
  private final List<MembershipEvent.Failed> failed = new ArrayList<>();
  private final Set<Long> mayAnswer = new LinkedHashSet<>();
  private final RecentKeys<Long> filters = new RecentKeys<>(MAX_QUESTIONS, Long.MAX_VALUE);
  private final List<Long> answered = new ArrayList<>();
  private final Deque<Size> views = new ArrayDeque<>(); // each smaller than the one before it
  private long turn; // start of the current turn
  private boolean byDatagram; // whether the current turn handles datagrams
  private long lastInput; // from any sender
  private long lastHeard; // from a sender that is certainly a member
  private long pausedAt;
  private long pauses;
  private long deathsBefore;
  private long directBefore;
  private boolean shouldNoticePause;

  /** The size of the view at one moment. */
  private record Size(long at, int members) {}

  /**
   * Creates the checks for a process that has not started.
   *
   * @param counts returns the counters of the process
   */
  DeathInvariants(Object self, SwimConfig config, ToLongFunction<Counter> counts) {
    this.self = self;
    this.id = self.toString();
    this.config = config;
    this.counts = counts;
    interval = config.probeInterval().toNanos();
  }

  // What the process sends and publishes

  void sends(long now, List<Message> messages) {
    for (Message message : messages) {
      if (message instanceof Ping ping) {
        remember(now, ping);
      } else if (message instanceof Ack ack) {
        answered.add(ack.nonce());
      }
    }
  }

  private void remember(long now, Ping ping) {
    questions.add(ping.nonce());
    if (questions.size() > MAX_QUESTIONS) {
      questions.remove(questions.iterator().next());
    }
    long[] times = pings.remove(ping.target());
    if (times == null) {
      times = new long[PINGS];
      Arrays.fill(times, Long.MIN_VALUE / 2);
    }
    System.arraycopy(times, 1, times, 0, PINGS - 1);
    times[PINGS - 1] = now;
    pings.put(ping.target(), times);
    if (pings.size() > MAX_TARGETS) {
      pings.remove(pings.keySet().iterator().next());
    }
  }

  void publishes(MembershipEvent event) {
    if (event instanceof MembershipEvent.Failed death) {
      failed.add(death);
      if (death.detection().toNanos() < interval) { // otherwise its own accusation may be old
        checkWaited(turn, death.member(), death.accusations());
      }
    } else if (event instanceof MembershipEvent.Suspected suspicion) {
      checkWaited(turn, suspicion.member(), suspicion.accusations());
    }
  }

  /**
   * Checks that a process that reports a refusal has pinged the member and given it time to answer.
   */
  private void checkWaited(long now, Member accused, List<Accusation> accusations) {
    for (Accusation accusation : accusations) {
      if (accusation.evidence() == Evidence.REFUSED && isMine(accusation)) {
        long[] times = pings.get(accused.identity().handle());
        if (times == null || Arrays.stream(times).noneMatch(ping -> isWaitedFor(now, ping))) {
          throw new Violation("S4: " + self + " does not wait for an answer of " + accused);
        }
      }
    }
  }

  private boolean isMine(Accusation accusation) {
    return accusation.accuser().equals(id);
  }

  private boolean isWaitedFor(long now, long pinged) {
    long ago = now - pinged;
    return ago >= config.probeTimeoutFloor().toNanos() && ago <= 2 * LONGEST_FINAL_PROBE_NANOS;
  }

  // Turns of the process

  /**
   * Starts the checks of a turn.
   *
   * @param due when the next timer of the process was due
   */
  void beforeTurn(long now, long due) {
    turn = now;
    byDatagram = false;
    failed.clear();
    answered.clear();
    deathsBefore = counts.applyAsLong(Counter.DEATHS_DECLARED);
    directBefore = counts.applyAsLong(Counter.PROBES_DIRECT);
    pauses = counts.applyAsLong(Counter.PAUSES);
    long since = Math.max(due, pausedAt);
    // This is twice the delay that the process must notice.
    shouldNoticePause = since < now && now - since > config.probeTimeout().toNanos();
  }

  /** Notes a datagram that is about to be handled. */
  void beforeDatagram(long now, boolean fromMember) {
    byDatagram = true;
    lastInput = now;
    lastHeard = fromMember ? now : lastHeard;
  }

  /** Checks the answers, after a datagram was handled. */
  void afterDatagram(List<Message> messages, long handleBefore, long handleAfter) {
    Set<Long> expected = new LinkedHashSet<>();
    mayAnswer.clear();
    for (Message message : messages) {
      if (message instanceof Ack ack && questions.contains(ack.nonce())) {
        expected.add(ack.nonce());
      } else if (message instanceof Ping ping
          && (ping.target() == 0
              || ping.target() == handleBefore
              || ping.target() == handleAfter)) {
        mayAnswer.add(ping.nonce());
      } else if (message instanceof ViewFilter filter) { // it names no process
        filters.add(0, filter.nonce());
      }
    }
    answered.removeIf(nonce -> filters.contains(0, nonce));
    long taken = counts.applyAsLong(Counter.PROBES_DIRECT) - directBefore;
    if (taken > expected.size()) {
      throw new Violation("S10: " + self + " accepts " + messages + " as an answer");
    }
    // An answer from a new address of a member counts only after that address is known.
    if (taken > 0) {
      questions.removeAll(expected);
    }
    if (!mayAnswer.containsAll(answered)) {
      throw new Violation("S9: " + self + " answers " + messages + ", meant for another process");
    }
  }

  /** Notes a frame that was handled. */
  void afterFrame(long now) {
    lastInput = now;
  }

  /** Checks a turn after its end. */
  void afterTurn(long now, Membership view, boolean byTimer) {
    if (counts.applyAsLong(Counter.PAUSES) > pauses) {
      pausedAt = now;
      lastInput = now;
      lastHeard = now;
    } else if (shouldNoticePause && uses(Rule.PAUSE_GUARD)) {
      throw new Violation("S4: " + self + " does not notice that it has paused");
    }
    measure(now, view.members().size());
    for (long i = counts.applyAsLong(Counter.DEATHS_DECLARED) - deathsBefore; i > 0; i--) {
      deaths.addLast(now);
    }
    if (counts.applyAsLong(Counter.DEATHS_DECLARED) > deathsBefore) {
      checkDeaths(now, view.members().size());
    }
    for (MembershipEvent.Failed death : failed) {
      checkCrashConfirmed(now, view.members().size(), death);
      if (byTimer) {
        checkSuspicion(now, death);
      }
    }
  }

  /**
   * Checks that a refused connection that only this node found does not cause a death, unless the
   * cluster is small or the node may be isolated.
   */
  private void checkCrashConfirmed(long now, int members, MembershipEvent.Failed death) {
    boolean mayBeIsolated = now - lastHeard > interval + interval / 2;
    List<Accusation> crash =
        death.accusations().stream().filter(each -> each.evidence().showsCrash()).toList();
    if (crash.size() == 1
        && crash.get(0).evidence() == Evidence.REFUSED
        && isMine(crash.get(0))
        && death.detection().toNanos() < (long) (config.suspicionMultiplier() * interval)
        && !byDatagram // otherwise a small group of other nodes may have decided it
        && members > SMALL_CLUSTER
        && !mayBeIsolated) {
      throw new Violation("S4: " + self + " declares a death on its own accusation only: " + death);
    }
  }

  /**
   * Remembers how large the view was recently. A share of it may be declared dead at a time, and
   * this number is fixed when a final probe begins.
   */
  private void measure(long now, int members) {
    while (!views.isEmpty() && views.getLast().members <= members) {
      views.removeLast();
    }
    views.addLast(new Size(now, members));
    while (now - views.getFirst().at > 5 * interval + LONGEST_FINAL_PROBE_NANOS
        && views.size() > 1) {
      views.removeFirst();
    }
  }

  private void checkDeaths(long now, int members) {
    while (now - deaths.getFirst() >= 5 * interval) {
      deaths.removeFirst();
    }
    long isolatedAfter = interval + interval / 2;
    boolean isolated = now - lastInput > isolatedAfter;
    boolean mayBeIsolated = now - lastHeard > isolatedAfter;
    int least = mayBeIsolated ? MIN_DEATH_LIMIT_ISOLATED : MIN_DEATH_LIMIT;
    int most = Math.max(least, (int) Math.ceil(config.deathShare() * views.getFirst().members));
    if (deaths.size() > most && uses(Rule.STORM_BRAKE)) {
      throw new Violation("S4: " + self + " declares " + deaths.size() + " deaths at a time");
    }
    if (isolated && now - lastHeard < isolatedAfter + hold(members) && uses(Rule.DEAF_HOLD)) {
      throw new Violation("S4: " + self + " declares a death while it is isolated");
    }
    // A final probe begins only after the grace period.
    long grace = interval + (uses(Rule.LAST_LOOK) ? SHORTEST_FINAL_PROBE_NANOS : 0);
    if (now - pausedAt < grace && pausedAt > 0 && uses(Rule.PAUSE_GUARD)) {
      throw new Violation("S4: " + self + " declares a death right after a pause");
    }
  }

  private boolean uses(Rule rule) {
    return config.rules().contains(rule);
  }

  private long hold(int members) {
    long hold = config.deafHold().toNanos();
    return members <= SMALL_CLUSTER ? 0 : members < FULL_HOLD_CLUSTER ? hold / 3 : hold;
  }

  /** Checks that a death without evidence of a crash follows a full suspicion and a final probe. */
  private void checkSuspicion(long now, MembershipEvent.Failed death) {
    for (Accusation accusation : death.accusations()) {
      if (accusation.evidence().showsCrash()) {
        return;
      }
    }
    if (death.detection().toNanos() < (long) (config.suspicionMultiplier() * interval)) {
      throw new Violation("S4: " + self + " declares a death too early: " + death);
    }
    Member victim = death.member();
    long[] times = pings.get(victim.identity().handle());
    boolean probed = times != null && now - times[PINGS - 2] <= FINAL_PROBE_NANOS;
    if (!probed && uses(Rule.LAST_LOOK)) {
      throw new Violation("S4: " + self + " makes no final probe before " + death);
    }
  }
}
