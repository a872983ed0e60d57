package io.gossip.wire;

/** What a member does with the range that it was given. */
public enum RangeStatus {
  /** It does not pass the news on, so another member has to. */
  DECLINED(0),
  /** It passes the news on, and answers again when it has finished. */
  WORKING(1),
  /** It needs nothing more from the sender. */
  DONE(2);

  final int code;

  RangeStatus(int code) {
    this.code = code;
  }

  /** Returns the status with this code. One of a later version counts as declined. */
  static RangeStatus ofCode(int code) {
    return code == DONE.code ? DONE : code == WORKING.code ? WORKING : DECLINED;
  }
}
