package io.gossip.wire;

/** The reason why a seed refused a joiner. */
public enum RefusalReason {
  /** The seed could not reach the joiner at the address it announces. */
  UNREACHABLE(1),
  /** The seed and the joiner have no protocol version in common. */
  VERSION(2),
  /** Another running process has the joiner's id. */
  CONFLICT(3),
  /**
   * A previous process with this id had a higher generation. The joiner must take a higher one and
   * ask again.
   */
  STALE_GENERATION(4),
  /** The joiner's generation is more than a year ahead of the seed's clock. */
  FUTURE_GENERATION(5),
  /** The seed's view is full. */
  FULL(6),
  /** The request was not understood. */
  MALFORMED(7),
  /** The joiner has not proved that it may use its id, or it is not allowed to join. */
  IDENTITY(8),
  /** The joiner has found the address only, and may belong to another cluster of the same name. */
  STRANGER(9),
  /**
   * The joiner announces another address family than the seed, and has not shown that it reaches
   * the seed's.
   */
  FAMILY(10);

  private final int code;

  RefusalReason(int code) {
    this.code = code;
  }

  int code() {
    return code;
  }

  /** Returns the reason with this code. A code that only later versions know gives MALFORMED. */
  static RefusalReason ofCode(int code) {
    for (RefusalReason reason : values()) {
      if (reason.code == code) {
        return reason;
      }
    }
    return MALFORMED;
  }
}
