package io.gossip.spring.loadbalancer.calls;

import io.gossip.membership.Identity;
import io.gossip.spring.loadbalancer.calls.Call.End;
import io.gossip.spring.loadbalancer.calls.Quarantine.Cause;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The record of one instance: all that calls have shown about it. Guarded by its service. */
final class InstanceCalls {

  /** A shorter call is never late, and calls that begin within this time may share one cause. */
  static final long BRIEF_NANOS = Duration.ofMillis(100).toNanos();

  /** A call is late if less than this share of the answers take about as long. */
  static final double LATE_SHARE = 0.1;

  static final String GIVEN_UP = "no answer before the caller gave up";

  /** A call that breaks later than this has run into a timeout. */
  private static final long RESET_NANOS = Duration.ofSeconds(1).toNanos();

  /** The late answers in a row, to calls that were not alone, that show an overload. */
  private static final int LATE_IN_A_ROW = 5;

  private static final long OVERLOAD_NANOS = Duration.ofSeconds(10).toNanos();

  private static final long LATELY_NANOS = Duration.ofSeconds(30).toNanos();

  /** An overloaded instance takes a turn if it has fewer calls under way. */
  private static final int CALLS_IN_OVERLOAD = 2;

  /** How long after its last call an instance of the application's own list is a peer. */
  private static final long PEER_NANOS = Duration.ofMinutes(1).toNanos();

  /** The calls under way, the oldest first. */
  final Set<Call> underWay = new LinkedHashSet<>();

  final Identity identity;
  final Quarantine quarantine;
  final Busyness busyness;
  final SlowStart slowStart;
  final OpenBodies openBodies = new OpenBodies();
  final RareFailures rareFailures = new RareFailures();
  final Silence.Calls unanswered = new Silence.Calls();
  Failures failures = new Failures();
  Failures rejections = new Failures();
  FailureShare timeOuts = new FailureShare();

  /** The calls that were given up after a usual wait: by a tight timeout, or by a user. */
  Failures cancellations = new Failures();

  /** Where the last call went; {@code null} before the first one. */
  @Nullable Callee callee;

  /** Those to its address; nobody else's before the first call. */
  Connections connections = new Connections();

  boolean isListed;
  boolean hasLeftList;

  /** Whether it serves a lane. It then gets other requests, and is compared with nobody. */
  boolean isInLane;

  /** Whether it is closed although its port is open, so that only a trial call can reopen it. */
  boolean hasLostAddress;

  long usedAt;
  long answers;
  String error = "";

  /** The evidence of the calls that have timed out. */
  double timeOutPhi;

  /** The evidence of these and of the calls that wait, as last compared. */
  double phi;

  /** The share of calls that time out at the peers, as last compared. */
  double peersTimeOuts;

  /** Calls that began before this moment are no evidence. */
  long judgedSince;

  /** The recent time until an answer, without the penalties of {@link #busyness}. */
  private final RecentTime answerTime = new RecentTime(5);

  private final CallRules rules;
  private final LongSupplier callsOfService;
  private boolean wasCalledUnlisted;
  private long calledAt;
  private long calledAtCall;
  private long answeredCallSince;
  private long failedAt;
  private long failedAtCall;
  private long firstInARowAt;
  private long forgotten;
  private int lateInARow;
  private long lateAt;

  /**
   * Whether the last call that belonged to no session was served. The failures of a session are
   * then its own: the peers never get its requests, so they would only seem to do better.
   */
  private boolean servesOthers;

  InstanceCalls(
      long now,
      Identity identity,
      CallRules rules,
      RecentTime ofService,
      LongSupplier callsOfService) {
    this.callsOfService = callsOfService;
    this.identity = identity;
    this.rules = rules;
    quarantine = new Quarantine(rules.quarantine(), callsOfService);
    busyness = new Busyness(ofService);
    slowStart = new SlowStart(now);
    usedAt = now;
    judgedSince = now;
    answeredCallSince = now;
  }

  void began(Call call) {
    callee = call.callee();
    isInLane = call.label.lane() != null;
    wasCalledUnlisted = !isListed;
    calledAt = call.since;
    calledAtCall = callsOfService.getAsLong();
    underWay.add(call);
    busyness.begin(call.since);
    if (quarantine.isOn()) {
      quarantine.callBegan(call);
    }
  }

  void forgot(Call call) {
    busyness.forget();
    quarantine.callEnded(call);
    forgotten++;
  }

  /**
   * Records the end of a call if it says nothing about this process, and returns whether it has.
   * That holds if the caller's own upload has failed, if the call began before the instance
   * returned, or if it took a connection to a former process.
   */
  boolean endedByAnotherCause(long now, Call call, End end) {
    boolean wasStale =
        end == End.BROKEN
            && connections.broke(
                now, now - call.since < RESET_NANOS, call.equals(quarantine.trial));
    call.mayHaveHadOldConnection = wasStale && now - call.since < RESET_NANOS;
    boolean isAnothers =
        wasStale
            || (end == End.CANCELLED && call.waitsForCaller())
            || (!end.hasAnswer() && !isOfThisStart(call));
    if (isAnothers) {
      busyness.endUnmeasured(end);
      quarantine.callEnded(call);
    }
    return isAnothers;
  }

  /**
   * Records the end of a call.
   *
   * @param shareAsSlow the share of the service's answers that take as long as this call
   * @param what what went wrong, if anything did
   */
  void ended(long now, Call call, End end, double shareAsSlow, String what) {
    long took = now - call.since;
    if (end.hasAnswer()) {
      answerTime.add((double) took);
    }
    if (end.hasAnswer() && call.since - answeredCallSince > 0) {
      answeredCallSince = call.since;
    }
    if (end.hasAnswer() && !quarantine.isOn()) {
      connections.answered(call.company + 1);
    }
    boolean isLate = took >= BRIEF_NANOS && shareAsSlow < LATE_SHARE;
    boolean isExcused =
        call.isOfSession && servesOthers && end != End.ANSWERED && end != End.REFUSED;
    if (isOfThisStart(call) && !isExcused) {
      busyness.end(now, took, end);
    } else {
      busyness.endUnmeasured(end);
    }
    call.wasTrial = quarantine.callEnded(call);
    if (isExcused && !isClosed()) {
      return;
    }
    if (end == End.CANCELLED && !isLate) {
      if (took >= BRIEF_NANOS) {
        cancelled(now, call);
      }
      return;
    }
    if (!call.isOfSession && end != End.REJECTED) {
      servesOthers = end == End.ANSWERED;
    }
    boolean hasTimedOut = isLate && (end == End.BROKEN || end == End.CANCELLED);
    if (end != End.ANSWERED) {
      noteFailure(now, hasTimedOut ? "no answer within " + took / 1_000_000 + " ms" : what);
      quarantine.pauseNanos = 0;
    }
    count(end, hasTimedOut ? phiOfWait(shareAsSlow) : -1);
    firstInARowAt = failures.inARow == 1 ? now : firstInARowAt;
    if (end == End.ANSWERED && (!isLate || call.company > 0)) {
      lateInARow = isLate ? lateInARow + 1 : 0;
      lateAt = now;
    }
    if (end == End.REFUSED && !isClosed()) {
      close(now, what);
    } else if (quarantine.isOn() && call.since - quarantine.since >= 0) {
      tried(now, end, call.wasTrial);
    } else if (quarantine.cause == Cause.WAITING && took >= rules.minWait().toNanos()) {
      waitEnded(now, end);
    }
  }

  /** Records that the body of an answer has broken off. */
  void bodyBroke(long now, Call call, String what) {
    long took = now - call.since;
    if (call.since - judgedSince < 0 || took > InstanceTable.LONGEST_CALL.toNanos()) {
      return;
    }
    if (call.isOfSession && servesOthers) {
      busyness.failed++;
      return;
    }
    servesOthers = false;
    noteFailure(now, what);
    busyness.fail(now, 0);
    failures.countBrokenBody(now, call);
    quarantine.bodyBroke(took);
    if (rules.errors() && quarantine.isOn() && !isClosed() && call.since - quarantine.since >= 0) {
      tried(now, End.BROKEN, call.wasTrial);
    }
  }

  /** Returns the evidence of one call that has had no answer, and is as slow as this share. */
  double phiOfWait(double shareAsSlow) {
    return Math.min(rules.phiOfOneCall(), Evidence.ofFailure(shareAsSlow + peersTimeOuts));
  }

  /** Returns whether the last failure tells about the present: it is recent in time or in calls. */
  boolean hasFailedLately(long now, int peers) {
    return now - failedAt < LATELY_NANOS || callsOfService.getAsLong() - failedAtCall <= 2L * peers;
  }

  /** Returns whether the last few calls have failed or were given up, which is no verdict yet. */
  boolean beginsToFail() {
    return failures.inARow == 2
        || failures.areSuspicious()
        || rejections.evidenceInARow() >= Failures.SUSPICIOUS
        || cancellations.inARow % 4 == 2
        || (failures.inARow == 1 && rareFailures.areSuspicious());
  }

  /** Returns whether it has had one of the last turns, so that it knows the present requests. */
  boolean isInTurn(int peers) {
    return callsOfService.getAsLong() - calledAtCall <= 8L * peers;
  }

  /** Returns the time from the first to the last of the failures in a row. */
  long outageNanos() {
    return failures.inARow == 0 ? 0 : failedAt - firstInARowAt;
  }

  boolean hasAnsweredLaterCall(Call call) {
    return answeredCallSince - call.since >= BRIEF_NANOS;
  }

  boolean isOverloaded(long now) {
    return rules.overload() && lateInARow >= LATE_IN_A_ROW && now - lateAt < OVERLOAD_NANOS;
  }

  boolean isClosed() {
    return quarantine.cause == Cause.CLOSED;
  }

  /** Returns whether only a list of the application has this instance, perhaps an outdated one. */
  boolean isOfOwnList() {
    return !isListed && (!hasLeftList || wasCalledUnlisted);
  }

  boolean isPeer(long now) {
    return isListed || (isOfOwnList() && now - usedAt < PEER_NANOS);
  }

  @Nullable Call oldest() {
    return underWay.isEmpty() ? null : underWay.iterator().next();
  }

  long longestWait(long now) {
    Call oldest = oldest();
    return oldest == null ? 0 : now - oldest.since;
  }

  boolean takesTurn(long now, Standing standing) {
    return switch (standing) {
      case CLOSED, QUARANTINED -> false;
      case ON_TRIAL -> quarantine.claimTrial(now);
      case FAILING -> true;
      case OVERLOADED -> underWay.size() < CALLS_IN_OVERLOAD;
      case NEW -> slowStart.takesTurn(now, rules.slowStart(), timeOrWait(now));
    };
  }

  /** Returns what is wrong now: that a call waits for long, or else the last error. */
  String presentError(long now) {
    long waited = longestWait(now);
    return error.isEmpty() || waited >= RESET_NANOS
        ? "no answer within " + waited / 1_000_000 + " ms"
        : error;
  }

  /** Returns why the least busy choice prefers others; {@code null} if it does not. */
  @Nullable String whyPassedOver(long now) {
    if (!busyness.isPassedOver || quarantine.isOn()) {
      return null;
    }
    return failures.inARow > 0
        ? "its last call failed: " + presentError(now)
        : "the others answer faster";
  }

  CalledInstance describe(String service) {
    return new CalledInstance(
        service,
        identity.id().value(),
        busyness.calls,
        busyness.failed,
        forgotten,
        underWay.size(),
        answerTime.isKnown() ? answerTime.nanos() / 1e6 : null,
        rules.judgesWaiting() ? Math.min(CallRules.MAX_PHI, phi) : null);
  }

  /** Ends a quarantine whose trial is overdue, because no call selects this instance any more. */
  void releaseIfUntried(long now, int peers) {
    if (quarantine.isOn()
        && quarantine.isTrialOverdue(now, 2L * peers)
        && now - calledAt >= rules.quarantine().toNanos()
        && underWay.isEmpty()) {
      release(now);
    }
  }

  void reopen(long now) {
    release(now);
    slowStart.since = now; // probably a new process
    connections.becomeStale(now);
    rareFailures.pardon();
    busyness.time.clear(); // its failures would make it look slow
  }

  void close(long now, String what) {
    if (rules.feedback()) {
      quarantine.begin(now, Cause.CLOSED, what);
    }
  }

  private void noteFailure(long now, String what) {
    error = what;
    failedAt = now;
    failedAtCall = callsOfService.getAsLong();
  }

  /** A call that began before the instance returned has waited for the network, not for it. */
  private boolean isOfThisStart(Call call) {
    return call.since - slowStart.since >= 0;
  }

  /** Returns the recent answer time, or the wait of the oldest call if that is longer. */
  private double timeOrWait(long now) {
    for (Call call : underWay) {
      if (isOfThisStart(call)) {
        return Math.max(busyness.time.nanos(), (double) (now - call.since));
      }
    }
    return busyness.time.nanos();
  }

  /** Ends the quarantine. The failures so far must not make errors look usual to the peers. */
  private void release(long now) {
    quarantine.end(now);
    hasLostAddress = false;
    rareFailures.released();
    failures = new Failures();
    rejections = new Failures();
    cancellations = new Failures();
    timeOuts = new FailureShare();
    timeOutPhi = 0;
    phi = 0;
    judgedSince = now;
  }

  /** Counts a result; {@code phiOfTimeOut} is negative if the call has not timed out. */
  private void count(End end, double phiOfTimeOut) {
    boolean hasFailed = end != End.ANSWERED && end != End.REJECTED;
    failures.count(hasFailed);
    rareFailures.count(hasFailed, failures.peersShare);
    failures.share.forgetEndedOutage(hasFailed);
    timeOuts.count(phiOfTimeOut >= 0);
    if (end.hasAnswer()) {
      answers++;
      rejections.count(end == End.REJECTED);
      cancellations.count(false);
      timeOutPhi = Math.max(0, timeOutPhi - Evidence.OF_ANSWER);
    } else if (phiOfTimeOut >= 0) {
      timeOutPhi += phiOfTimeOut;
    }
  }

  private void cancelled(long now, Call call) {
    cancellations.count(true);
    if (call.wasTrial && quarantine.cause == Cause.FAILURES && !cancellations.areCommon()) {
      noteFailure(now, GIVEN_UP);
      tried(now, End.CANCELLED, /* wasTrial= */ true);
    }
  }

  /** Calls of a session come during the quarantine. They may end it, but do not lengthen it. */
  private void tried(long now, End end, boolean wasTrial) {
    boolean isOfRejections = quarantine.cause == Cause.REJECTIONS;
    boolean countsErrors = rules.errors() && quarantine.cause != Cause.CLOSED;
    boolean hasPassed =
        end == End.ANSWERED
            || (end == End.REJECTED && !isOfRejections)
            || (end == End.FAILED && !countsErrors);
    if (hasPassed) {
      if (quarantine.answered(now)) {
        release(now);
      }
      return;
    }
    Failures kind = isOfRejections ? rejections : failures;
    if (end.hasAnswer() && quarantine.offsetError(kind.answersForFailure())) {
      return;
    }
    quarantine.failed();
    if (wasTrial && (end == End.REFUSED || !kind.areCommon())) {
      quarantine.trialFailed();
      quarantine.lengthen(now, error);
    } else if (wasTrial) {
      quarantine.restart(now, error);
    }
  }

  /** A late error does not show that it was only slow: it may be a timeout in the instance. */
  private void waitEnded(long now, End end) {
    if (end.hasAnswer() && (end != End.FAILED || !rules.errors())) {
      release(now);
      lateInARow = LATE_IN_A_ROW; // it works, and has a queue until a quick answer shows otherwise
      lateAt = now;
    } else {
      quarantine.lengthen(now, error);
    }
  }
}
