package io.gossip.spring.loadbalancer.calls;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The failures of one kind at one instance, and the {@link Evidence} that they give. */
final class Failures {

  /** Peers fail at least this share, so that one deadlock does not prove anything. */
  static final double LEAST_SHARE = 0.005;

  /**
   * A longer row adds nothing, or peers that fail nearly all calls would look better in the end.
   */
  private static final int MOST_IN_A_ROW = 100;

  private static final double COMMON_SHARE = 0.25;

  /** More evidence than one failure can give. */
  static final double SUSPICIOUS = 2.5;

  /** A body that lasts this long may be a stream, and streams break now and then. */
  private static final long STREAM_NANOS = Duration.ofSeconds(1).toNanos();

  /** A stream is no evidence if more answers lie between it and the last one that broke. */
  private static final int MOST_BETWEEN = 8;

  private static final long LATELY_NANOS = Duration.ofSeconds(30).toNanos();
  private static final double SOME_BODIES = 1.5;
  private static final double MOST_BODIES = 0.7;

  final FailureShare share = new FailureShare();

  /** The share of calls that the peers fail, as last compared. */
  double peersShare = LEAST_SHARE;

  /** The failures since the last answer. */
  int inARow;

  /** The failures and answers since the evidence was zero. */
  private long failed;

  private long answered;
  private @Nullable Long bodyBrokeAt;
  private long answersBeforeStream;

  void count(boolean hasFailed) {
    share.count(hasFailed);
    inARow = hasFailed ? inARow + 1 : 0;
    if (hasFailed) {
      failed++;
    } else if (failed > 0) {
      answered++;
      if (evidence() <= 0) {
        pardon();
      }
    }
  }

  /**
   * Turns an answer into a failure. A call counts as answered when its headers arrive, because its
   * body may be a stream without an end. So such failures never come in a row.
   */
  void countBrokenBody(long now, Call call) {
    share.correct();
    if (now - call.since >= STREAM_NANOS) {
      boolean isAlone = Math.abs(call.answersBefore - answersBeforeStream) > MOST_BETWEEN;
      answersBeforeStream = call.answersBefore;
      if (isAlone) {
        return;
      }
    }
    answered = Math.max(0, answered - 1);
    failed++;
    bodyBrokeAt = now;
  }

  /** Returns whether some of the last calls have failed, and bodies are among them. */
  boolean someBodiesBreak(long now) {
    return bodyBrokeAt != null
        && now - bodyBrokeAt < LATELY_NANOS
        && share.recentFailures() >= SOME_BODIES;
  }

  boolean mostBodiesBreak(long now) {
    return someBodiesBreak(now) && share.recentShare() >= MOST_BODIES;
  }

  /** Returns whether the failures since the evidence was zero are two, four, six and so on. */
  boolean areEven() {
    return failed > 0 && failed % 2 == 0;
  }

  /** Returns whether the peers have so many that one more, as in a trial, proves nothing. */
  boolean areCommon() {
    return peersShare >= COMMON_SHARE;
  }

  /** Returns how many answers make up for one failure. */
  int answersForFailure() {
    return (int) Math.ceil(ofFailure() / Evidence.OF_ANSWER);
  }

  /** Returns whether the last call has failed, and others shortly before it. */
  boolean areSuspicious() {
    return inARow > 0 && evidence() >= SUSPICIOUS;
  }

  /** Returns the evidence. It falls at once when the peers begin to fail too. */
  double evidence() {
    return failed == 0 ? 0 : (double) failed * ofFailure() - (double) answered * Evidence.OF_ANSWER;
  }

  /** Returns the evidence of the failures in a row alone. */
  double evidenceInARow() {
    return (double) Math.min(failed, Math.min(inARow, MOST_IN_A_ROW)) * ofFailure();
  }

  /** Forgets the evidence, but not the share. */
  void pardon() {
    failed = 0;
    answered = 0;
  }

  private double ofFailure() {
    return Evidence.ofFailure(Math.max(LEAST_SHARE, peersShare));
  }
}
