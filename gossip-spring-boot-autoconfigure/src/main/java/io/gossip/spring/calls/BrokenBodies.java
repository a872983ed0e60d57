package io.gossip.spring.calls;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The answers of one instance that broke off after their headers. A call counts as answered when
 * its headers arrive, because a body may be a stream without an end. A break corrects that, so such
 * failures never come in a row.
 */
final class BrokenBodies {

  /** Bodies that last this long may be streams, of which one lost connection breaks many. */
  private static final long LONG_NANOS = Duration.ofSeconds(1).toNanos();

  private static final long LONGEST_PAUSE_NANOS = Duration.ofSeconds(10).toNanos();

  private static final long LATELY_NANOS = Duration.ofSeconds(30).toNanos();

  private static final double SOME = 1.5;
  private static final double MOST_SHARE = 0.7;

  /** A long body is no evidence if more answers lie between it and the last one that broke. */
  private static final int MOST_BETWEEN = 8;

  private @Nullable Long countedAt;
  private long answersBeforeLong;

  /** Corrects the failures of the instance. Long bodies that break together count as one. */
  void count(long now, Call call, Failures failures) {
    failures.share.correct();
    if (now - call.since >= LONG_NANOS) {
      boolean isAlone = Math.abs(call.answersBefore - answersBeforeLong) > MOST_BETWEEN;
      answersBeforeLong = call.answersBefore;
      if (isAlone) {
        return;
      }
      if (countedAt != null && now - countedAt < InstanceCalls.BRIEF_NANOS) {
        failures.takeBackAnswer();
        return;
      }
    }
    countedAt = now;
    failures.takeBackAnswer();
    failures.addFailure();
  }

  /** Returns whether some of the last calls have failed, and bodies are among them. */
  boolean someBreak(long now, Failures failures) {
    return countedAt != null
        && now - countedAt < LATELY_NANOS
        && failures.share.recentFailures() >= SOME;
  }

  boolean mostBreak(long now, Failures failures) {
    return someBreak(now, failures) && failures.share.recentShare() >= MOST_SHARE;
  }

  /** Returns how long to wait for the body of a trial, if one has broken after this time. */
  static long pauseAfter(long tookNanos) {
    return Math.min(LONGEST_PAUSE_NANOS, tookNanos + tookNanos / 2 + InstanceCalls.BRIEF_NANOS);
  }
}
