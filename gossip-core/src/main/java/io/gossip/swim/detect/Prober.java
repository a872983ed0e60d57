package io.gossip.swim.detect;

import io.gossip.membership.Evidence;
import io.gossip.membership.MemberStatus;
import io.gossip.swim.Rule;
import io.gossip.swim.SwimStats;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Requests;
import io.gossip.swim.kernel.StreamPings;
import io.gossip.swim.kernel.Timers;
import io.gossip.swim.view.CompactTrailEntry.Note;
import io.gossip.swim.view.Peer;
import io.gossip.swim.view.Suspicion;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The failure detector. Probes members directly, then through relays and over TCP at the same time,
 * and reports the result to {@link Suspicions} (SWIM §3.1, Lifeguard's LHA-Probe). A probe fails
 * only when all paths have reported, or its time is over.
 */
public final class Prober implements StreamPings.Caller {

  private static final int MAX_EXTRA_PROBES = 64;
  private static final int REMINDER_INTERVALS = 5;
  private static final long SUCCESSOR_NANOS = 500_000_000L;
  private static final long FINAL_PROBE_STEP_NANOS = 100_000_000L;

  /**
   * A long final probe spreads its pings. All members may make one at the same time, and a member
   * whose answers are lost would otherwise exceed its bandwidth with them.
   */
  private static final int MAX_FINAL_PROBE_STEPS = 20;

  private final Kernel kernel;
  private final Suspicions suspicions;
  private final CrashQuorum crashQuorum;
  private final PartitionHold hold;
  private final ProbeTimeouts times;
  private final ProbePaths paths;
  private final Detector.Listener listener;
  private final Map<Long, Probe> probes = new LinkedHashMap<>();

  public Prober(
      Kernel kernel,
      Suspicions suspicions,
      CrashQuorum crashQuorum,
      PartitionHold hold,
      ProbeTimeouts times,
      ProbePaths paths,
      Detector.Listener listener) {
    this.kernel = kernel;
    this.suspicions = suspicions;
    this.crashQuorum = crashQuorum;
    this.hold = hold;
    this.times = times;
    this.paths = paths;
    this.listener = listener;
  }

  /** Begins the protocol periods at this time. */
  public void start(long first, ProbeTurns turns) {
    kernel.timers.whileStaying(first, then -> start(period(then, turns), turns));
  }

  /**
   * Begins a protocol period: probes the next member in turn. If its zone is unreachable, also
   * probes the next member of a reachable zone, so that deaths on this side are found as fast as
   * usual. Returns the time at which the next period begins.
   */
  private long period(long now, ProbeTurns turns) {
    Peer target = turns.next();
    if (target != null && hold.holds(target)) {
      begin(now, Probe.Kind.ROUND, target);
      target = turns.nextReachable();
    }
    if (target != null) {
      begin(now, Probe.Kind.ROUND, target);
    }
    return times.nextPeriod(now);
  }

  /** Probes a member now, out of turn, unless a probe of it is running. */
  public void verify(long now, Peer target) {
    if (target != kernel.list.self() && target.isActive()) {
      beginExtra(now, Probe.Kind.VERIFY, target);
    }
  }

  /**
   * Probes a member now, directly and over TCP at once, because there is a sign that its process
   * has ended.
   */
  public void urgent(long now, Peer target) {
    if (target != kernel.list.self()
        && target.isActive()
        && kernel.list.find(target.handle) == target) {
      beginExtra(now, Probe.Kind.URGENT, target);
    }
  }

  /** Probes an active or dead member only to get an answer. A failure has no effect. */
  public void probeAgain(long now, Peer target) {
    if (target != kernel.list.self() && target.status() != MemberStatus.LEFT) {
      beginExtra(now, Probe.Kind.GREETING, target);
    }
  }

  /**
   * Begins the final probe of a member whose suspicion has run out: several pings on every path.
   */
  void beginFinalProbe(long now, Peer target) {
    Probe probe = begin(now, Probe.Kind.LAST_LOOK, target);
    target.setInFinalProbe(true);
    widen(now, probe);
    scheduleFinalPing(now, probe);
  }

  private void scheduleFinalPing(long now, Probe probe) {
    long next = now + Math.max(FINAL_PROBE_STEP_NANOS, probe.window / MAX_FINAL_PROBE_STEPS);
    if (next < probe.startedAt + probe.window) {
      kernel.timers.whileStaying(next, then -> continueFinalProbe(then, probe.nonce));
    }
  }

  /** Sends another ping of a final probe, and asks another relay. */
  void continueFinalProbe(long now, long nonce) {
    Probe probe = find(nonce);
    if (probe != null) {
      paths.ping(now, probe);
      paths.relays(now, probe, 1);
      scheduleFinalPing(now, probe);
    }
  }

  private void beginExtra(long now, Probe.Kind kind, Peer target) {
    for (Probe probe : probes.values()) {
      boolean asUrgent = kind != Probe.Kind.URGENT || probe.kind == Probe.Kind.URGENT;
      if (probe.target == target && asUrgent && now - probe.startedAt < probe.window) {
        return;
      }
    }
    if (probes.size() >= MAX_EXTRA_PROBES) {
      kernel.stats.drop(SwimStats.Drop.LIMIT);
      return;
    }
    begin(now, kind, target);
  }

  private Probe begin(long now, Probe.Kind kind, Peer target) {
    Probe probe = new Probe(kind, target, now, times.window(now, kind, target), kernel, this);
    probe.begunHeld = hold.holds(target);
    probe.mayMeetCut = !hold.rulesOutCut(now, target);
    probes.put(probe.nonce, probe);

    kernel.stats.add(Counter.PROBES);
    if (kind != Probe.Kind.LAST_LOOK && kind != Probe.Kind.GREETING) {
      probe.lateness.at(now + times.direct(now, kind, target));
    }
    probe.request.orElse(Timers.Scope.WHILE_STAYING, then -> timedOut(then, probe.nonce));
    paths.ping(now, probe);
    if (kind == Probe.Kind.URGENT) {
      paths.stream(now, probe, this);
    }
    return probe;
  }

  /** Asks relays and pings over TCP, because the direct answer is late. */
  void directTimedOut(long now, Probe probe) {
    if (find(probe.nonce) == null || !probe.target.isActive() || hold.holds(probe.target)) {
      return;
    }
    probe.late = true;
    if (!showsCrash(now, probe)) {
      widen(now, probe);
    }
    failIfExhausted(now, probe);
  }

  private void widen(long now, Probe probe) {
    probe.widened = true;
    paths.relays(now, probe, kernel.config.relays());
    paths.stream(now, probe, this);
  }

  /**
   * Returns the probe with this nonce; {@code null} if the list no longer has its target, for
   * example after a restart of the member.
   */
  private @Nullable Probe find(long nonce) {
    Probe probe = probes.get(nonce);
    if (probe != null && kernel.list.find(probe.target.handle) != probe.target) {
      remove(probe);
      return null;
    }
    return probe;
  }

  private void remove(Probe probe) {
    probes.remove(probe.nonce);
    probe.request.end();
    probe.lateness.cancel();
  }

  /** Handles the direct answer. */
  Requests.Result acked(long now, Probe probe) {
    if (find(probe.nonce) == null) {
      return Requests.Result.UNEXPECTED;
    }
    Peer target = probe.target;
    target.setEchoed(true);
    if (probe.kind != Probe.Kind.LAST_LOOK) {
      times.sample(target, now - probe.startedAt);
    }
    succeed(now, probe, Counter.PROBES_DIRECT);
    paths.trySize(now, target);
    return probe.relaysAsked > 0 ? Requests.Result.ALIVE : Requests.Result.PROOF;
  }

  /**
   * Handles a relay's report that the target answered. Returns whether this node had asked for it.
   */
  public boolean relayAcked(long now, long nonce, Peer relay, long target) {
    Probe probe = find(nonce);
    if (probe == null || probe.target.handle != target || !probe.silentRelays.remove(relay)) {
      return false;
    }
    suspicions.heardDirectly(now, probe.target, Note.RELAYED);
    succeed(now, probe, Counter.PROBES_INDIRECT);
    return true;
  }

  /**
   * Handles a relay's report that the target did not answer. Returns whether this node had asked
   * for it.
   */
  public boolean nacked(long now, long nonce, Peer relay) {
    Probe probe = find(nonce);
    if (probe == null || !probe.silentRelays.remove(relay)) {
      return false;
    }
    probe.relaysNacked++;
    failIfExhausted(now, probe);
    return true;
  }

  /**
   * Handles an answer of another process at the target's address. Returns whether this node had
   * probed that address.
   */
  public boolean wrongTarget(long now, long nonce, InetSocketAddress from) {
    Probe probe = find(nonce);
    if (probe == null || !probe.target.address().equals(from)) {
      return false;
    }
    replaced(now, probe);
    return true;
  }

  @Override
  public void ended(long now, StreamPings.Outcome outcome) {
    Probe probe = find(outcome.nonce());
    if (probe != null) {
      streamEnded(now, probe, outcome);
    }
  }

  private void streamEnded(long now, Probe probe, StreamPings.Outcome outcome) {
    Evidence evidence = outcome.evidence();
    if (evidence != null && evidence != Evidence.REFUSED && outcome.isHostThere()) {
      hold.answered(now, probe.target); // at least its host did
    }
    if (evidence == Evidence.REFUSED) {
      hold.refused(now, probe.target);
    }
    probe.streamPending = false;
    if (evidence == null) {
      suspicions.heardDirectly(now, probe.target, Note.STREAMED);
      succeed(now, probe, Counter.PROBES_STREAM);
      paths.trySize(now, probe.target);
    } else if (evidence == Evidence.WRONG_IDENTITY) {
      replaced(now, probe);
    } else if (probe.mayHaveConnectedTooEarly(evidence)) {
      probe.streamRepeated = true;
      probe.streamAsked = false;
      paths.stream(now, probe, this);
    } else {
      probe.streamEvidence =
          kernel.config.has(Rule.KERNEL_EVIDENCE) ? evidence : Evidence.UNANSWERED;
      failIfExhausted(now, probe);
    }
  }

  /** Ends a probe whose time is over, as failed. */
  private void timedOut(long now, long nonce) {
    Probe probe = find(nonce);
    if (probe != null) {
      fail(now, probe);
    }
  }

  /** Discards all running probes, because this process was paused and may have missed answers. */
  public void discardAll(long now) {
    kernel.stats.add(Counter.PROBES_DISCARDED, probes.size());
    for (Probe probe : probes.values()) {
      probe.target.setInFinalProbe(false);
      if (probe.kind == Probe.Kind.LAST_LOOK) {
        suspicions.arm(probe.target, now);
      }
    }
    List.copyOf(probes.values()).forEach(this::remove);
  }

  private void succeed(long now, Probe probe, Counter path) {
    remove(probe);
    hold.answered(now, probe.target);
    paths.answered(now, probe, path == Counter.PROBES_DIRECT);
    kernel.stats.add(path);
    kernel.stats.took(path, now - probe.startedAt);
    probe.target.setInFinalProbe(false);
    if (probe.kind == Probe.Kind.ROUND) {
      kernel.health.add(-1);
    } else if (probe.kind == Probe.Kind.LAST_LOOK) {
      kernel.stats.add(Counter.LAST_LOOKS_SAVED);
      suspicions.clearSuspicion(now, probe.target, Note.ANSWERED_FINAL_PROBE);
    }
  }

  /**
   * Handles another process at the target's address. After a sign that the target's process has
   * ended, and in a storm, this may be the restarted member, which will soon announce itself.
   */
  private void replaced(long now, Probe probe) {
    remove(probe);
    probe.target.setInFinalProbe(false);
    if (probe.kind == Probe.Kind.URGENT
        || (probe.kind == Probe.Kind.ROUND && kernel.storm.isOn(now))) {
      kernel.timers.whileStaying(
          now + SUCCESSOR_NANOS, then -> checkAgain(then, probe.target.handle));
    } else {
      suspicions.wrongIdentity(now, probe.target);
      InetSocketAddress address = probe.target.address();
      kernel.timers.whileStaying(
          now + SUCCESSOR_NANOS, then -> listener.foundNewProcess(then, address));
    }
  }

  /** Probes a member again after the process at its address has had time to announce itself. */
  public void checkAgain(long now, long handle) {
    Peer target = kernel.list.find(handle);
    if (target != null) {
      verify(now, target);
    }
  }

  private void failIfExhausted(long now, Probe probe) {
    if (showsCrash(now, probe) || (probe.isExhausted() && probe.kind != Probe.Kind.LAST_LOOK)) {
      fail(now, probe);
    }
  }

  /**
   * Returns whether an urgent probe has found a crash: the host refuses connections, and no answer
   * came. Another member has to confirm it. Where no confirmation is needed, the relays must report
   * first: perhaps only these two members cannot reach each other. The relays must also report
   * first if a firewall may have refused the connection.
   */
  private boolean showsCrash(long now, Probe probe) {
    return probe.kind == Probe.Kind.URGENT
        && probe.late
        && probe.evidence().showsCrash()
        && crashQuorum.observersNeeded(now) > 1
        && hold.mustHaveEnded(now, probe.target);
  }

  private void fail(long now, Probe probe) {
    remove(probe);
    Peer target = probe.target;
    target.setInFinalProbe(false);
    if (probe.kind == Probe.Kind.GREETING) {
      return;
    }
    kernel.stats.add(Counter.PROBES_FAILED);
    kernel.stats.took(Counter.PROBES_FAILED, now - probe.startedAt);
    if (target.isActive()) { // otherwise it was declared dead meanwhile
      kernel.trails.probeFailed(
          now,
          target,
          probe.note(),
          probe.streamEvidence,
          now - probe.startedAt,
          probe.relaysNacked,
          probe.relaysAsked);
    }
    boolean onlyTargetAsked = probe.begunHeld && !probe.widened;
    if (hold.holds(target) || onlyTargetAsked || hold.hasComeBack(target, probe.startedAt)) {
      // The probe was sent into a cut. It proves nothing about the target or this node.
      if (target.suspicion() != null) {
        suspicions.arm(target, now);
      }
      return;
    }
    if (probe.kind == Probe.Kind.LAST_LOOK) {
      suspicions.finalProbeFailed(now, target, probe.relaysAsked > 0 && probe.relaysNacked == 0);
      return;
    }
    if (isRefusalOutdated(now, probe)) {
      urgent(now, target);
      return;
    }
    if (probe.kind == Probe.Kind.ROUND && !probe.evidence().showsCrash()) {
      kernel.health.add(probe.relaysAsked == 0 ? 1 : probe.relaysAsked - probe.relaysNacked);
    }
    if (probe.hasTargetRecovered() && !probe.evidence().showsCrash()) {
      // After a pause, a process answers its oldest pings first, and may not have come to this one.
      verify(now, target);
      return;
    }
    boolean isFirstAccuser = target.suspicion() == null;
    suspicions.accused(now, target, probe.evidence());
    Suspicion begun = target.suspicion();
    if (isFirstAccuser && begun != null && kernel.config.has(Rule.LIFE_EVIDENCE)) {
      remindLater(now, target, begun);
    }
  }

  /**
   * Pings a suspect now and then while no other member confirms this node's accusation. The
   * accusation may have been lost, and then no refutation would come.
   */
  private void remindLater(long now, Peer target, Suspicion begun) {
    kernel.timers.whileStaying(
        now + REMINDER_INTERVALS * kernel.config.probeInterval().toNanos(),
        then -> {
          if (kernel.list.find(target.handle) == target
              && target.suspicion() == begun
              && begun.hasOneAccuser()) {
            probeAgain(then, target);
            remindLater(then, target, begun);
          }
        });
  }

  /**
   * Returns whether a refusal would count as a crash only because of answers that came while the
   * probe ran. A firewall may have refused the connection, and have been opened since.
   */
  private boolean isRefusalOutdated(long now, Probe probe) {
    return probe.evidence() == Evidence.REFUSED
        && probe.mayMeetCut
        && !hold.mustHaveEnded(now, probe.target)
        && hold.rulesOutCut(now, probe.target);
  }

  /** The number of running probes. */
  public int underWay() {
    return probes.size();
  }

  int finalProbes() {
    int count = 0;
    for (Probe probe : probes.values()) {
      count += probe.kind == Probe.Kind.LAST_LOOK ? 1 : 0;
    }
    return count;
  }
}
