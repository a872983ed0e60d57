package io.gossip.wire;

/** What the application of a member does with an entry of a table. */
public enum EntryUse {
  /** The member does not have the entry, or has not yet decided. It is asked again. */
  UNDECIDED(0),
  APPLIED(1),
  UNUSED(2),
  REFUSED(3),
  NEEDS_RESTART(4),
  WAITING(5);

  final int code;

  EntryUse(int code) {
    this.code = code;
  }

  /** A code of a later version counts as {@link #UNDECIDED}. */
  static EntryUse ofCode(int code) {
    for (EntryUse use : values()) {
      if (use.code == code) {
        return use;
      }
    }
    return UNDECIDED;
  }
}
