package io.gossip.spring.loadbalancer.calls;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The time for which one instance is avoided, and the trial calls after it.
 *
 * <p>It works like a circuit breaker. After the time, one call at a time tries the instance.
 * Several answers in a row end the quarantine. A failed trial begins another of twice the length,
 * and so does a relapse soon after the end.
 */
final class Quarantine {

  /** Why an instance is in quarantine. */
  enum Cause {
    /** It accepts no connections. This is no guess, and it ends as soon as it accepts one. */
    CLOSED,
    /** Calls wait. A late answer shows that it was only slow. */
    WAITING,
    /** Calls fail or time out. */
    FAILURES,
    /** It rejects each request. */
    REJECTIONS
  }

  static final int DOUBLINGS = 4;

  /** The answers in a row that end a first quarantine. Each doubling needs one more. */
  private static final int ANSWERS = 3;

  /**
   * The calls that a first quarantine lasts at least. Or each call of a rare caller were a trial.
   */
  private static final long CALLS = 4;

  /** The failed trials that confirm a quarantine, and the wait of one trial that does. */
  private static final int CONFIRMING_TRIALS = 2;

  private static final long LONG_TRIAL_NANOS = Duration.ofSeconds(5).toNanos();

  private static final long RELAPSE_NANOS = Duration.ofMinutes(1).toNanos();

  private static final long LONGEST_PAUSE_NANOS = Duration.ofSeconds(10).toNanos();

  /** How long a chosen trial may take to begin. Some callers choose, and report no call. */
  private static final long CLAIM_NANOS = Duration.ofSeconds(1).toNanos();

  @Nullable Cause cause;
  String error = "";
  long since;
  long until;
  @Nullable Call trial;

  /** Whether a trial has failed while the peers worked. The fault then is the instance's own. */
  boolean hasFailedATrial;

  /** The pause after the first answer, whose body may still break; zero if bodies do not break. */
  long pauseNanos;

  /** Whether a peer has begun to fail since the quarantine began. */
  boolean havePeersFailed;

  private final long firstNanos;
  private final LongSupplier callsOfService;
  private long restartedAt;
  private long untilCall;
  private int doublings;
  private int failedTrials;
  private int answers;
  private @Nullable Long endedAt;
  private long claimedUntil;

  /**
   * Creates it for an instance that is not in quarantine.
   *
   * @param callsOfService returns how many calls to the whole service have begun
   */
  Quarantine(Duration first, LongSupplier callsOfService) {
    this.callsOfService = callsOfService;
    firstNanos = first.toNanos();
  }

  boolean isOn() {
    return cause != null;
  }

  void begin(long now, Cause why, String what) {
    boolean isRelapse = endedAt != null && now - endedAt < RELAPSE_NANOS;
    doublings = isRelapse ? Math.min(doublings + 1, DOUBLINGS) : 0;
    cause = why;
    since = now;
    failedTrials = 0;
    hasFailedATrial = false;
    havePeersFailed = false;
    trial = null;
    restart(now, what);
  }

  /** Begins the time again, twice as long. */
  void lengthen(long now, String what) {
    doublings = Math.min(doublings + 1, DOUBLINGS);
    cause = cause == Cause.WAITING ? Cause.FAILURES : cause;
    restart(now, what);
  }

  /**
   * Lets the next trial come now, if the time of a first quarantine has passed since the last, and
   * its body can no longer break.
   */
  void shorten(long now) {
    boolean waitsForBody = answers > 0 && pauseNanos > 0;
    if (isOn() && now - restartedAt >= firstNanos && !waitsForBody) {
      until = now + Math.min(0, until - now);
      untilCall = Math.min(untilCall, callsOfService.getAsLong());
    }
  }

  /** Shortens the time and the trials, because the peers cannot take the calls of this instance. */
  void hurry(long now) {
    havePeersFailed = true;
    doublings = failedTrials == 0 ? 0 : doublings;
    shorten(now);
  }

  /** Returns whether a call may try the instance now. */
  boolean admitsTrial(long now) {
    return trial == null && now - until >= 0 && callsOfService.getAsLong() >= untilCall;
  }

  /** Returns whether a trial has been due for a while, and for this many calls to the service. */
  boolean isTrialOverdue(long now, long calls) {
    return admitsTrial(now - firstNanos) && callsOfService.getAsLong() >= untilCall + calls;
  }

  /** Returns whether a call may try the instance, and keeps other calls from doing the same. */
  boolean claimTrial(long now) {
    if (!admitsTrial(now) || now - claimedUntil < 0) {
      return false;
    }
    claimedUntil = now + CLAIM_NANOS;
    return true;
  }

  /** A session may fail for its own reasons, so its calls try only a closed port. */
  void callBegan(Call call) {
    if (admitsTrial(call.since) && (!call.isOfSession || cause == Cause.CLOSED)) {
      trial = call;
      claimedUntil = call.since;
    }
  }

  /** Returns whether this call was the trial. */
  boolean callEnded(Call call) {
    if (!call.equals(trial)) {
      return false;
    }
    trial = null;
    return true;
  }

  /** Counts an answer, and returns whether there are enough to end the quarantine. */
  boolean answered(long now) {
    if (pauseNanos == 0 || answers > 0) {
      failedTrials = 0; // the failures may be those of one session
    } else if (now + pauseNanos - until > 0) {
      until = now + pauseNanos;
    }
    return ++answers >= ANSWERS + doublings || cause == Cause.CLOSED;
  }

  /**
   * Lets the second trial wait for the body of the first, because one has broken after this time.
   */
  void bodyBroke(long tookNanos) {
    pauseNanos =
        Math.min(LONGEST_PAUSE_NANOS, tookNanos + tookNanos / 2 + InstanceCalls.BRIEF_NANOS);
  }

  /** Sets an error off against {@code count} answers, and returns whether the trials had enough. */
  boolean offsetError(int count) {
    boolean hasEnough = answers > 0 && answers >= count;
    answers -= hasEnough ? count : 0;
    return hasEnough;
  }

  void trialFailed() {
    failedTrials++;
    hasFailedATrial = true;
  }

  void failed() {
    answers = 0;
  }

  /** Notes that a port is still closed. If its host has refused, no trial call is needed. */
  void confirm(long now, boolean wasRefused) {
    failedTrials = CONFIRMING_TRIALS;
    if (wasRefused) {
      restart(now, error);
    }
  }

  QuarantinedInstance describe(long now, Standing standing, AnswerTimes times) {
    boolean isAvoided = standing == Standing.CLOSED || standing == Standing.QUARANTINED;
    long trialNanos = trial == null ? 0 : now - trial.since;
    boolean isConfirmed =
        failedTrials >= CONFIRMING_TRIALS
            || (trialNanos >= LONG_TRIAL_NANOS && times.shareAsSlowAs(trialNanos) == 0);
    return new QuarantinedInstance(
        error,
        isAvoided ? Duration.ofNanos(Math.max(0, until - now)) : null,
        isConfirmed && standing != Standing.FAILING ? Duration.ofNanos(now - since) : null);
  }

  void end(long now) {
    if (cause == Cause.FAILURES || cause == Cause.REJECTIONS) {
      endedAt = now;
    }
    cause = null;
    trial = null;
  }

  /** Begins the time again. */
  void restart(long now, String what) {
    error = what;
    answers = 0;
    restartedAt = now;
    // A closed port is checked without calls. The trial is for one that only a proxy can reach.
    until = now + (firstNanos << (cause == Cause.CLOSED ? DOUBLINGS : doublings));
    untilCall = cause == Cause.CLOSED ? 0 : callsOfService.getAsLong() + (CALLS << doublings);
    claimedUntil = now;
  }
}
