package io.gossip.spring.calls;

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

  /** Half of the evidence that begins a quarantine. */
  private static final double TELLING = 4;

  final FailureShare share = new FailureShare();

  /** The share of calls that the peers fail, as last compared. */
  double peersShare = LEAST_SHARE;

  /** The failures since the last answer. */
  int inARow;

  /** The failures and answers since the evidence was zero. */
  private long failed;

  private long answered;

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

  /** Takes back an answer, which then is no evidence for the instance. */
  void takeBackAnswer() {
    answered = Math.max(0, answered - 1);
  }

  /** Adds the evidence of a call that was counted as answered. */
  void addFailure() {
    failed++;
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

  /** Returns whether they are enough to keep up a quarantine. */
  boolean areTelling() {
    return evidence() >= TELLING;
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
