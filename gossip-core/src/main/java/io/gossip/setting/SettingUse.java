package io.gossip.setting;

/**
 * What one member does with the last write of a key.
 *
 * @param detail the reason, for people; may be empty. Other members get its first 300 characters
 */
public record SettingUse(State state, String detail) {
  /** The kinds of answers. */
  public enum State {
    /** All that reads the key has the value. */
    APPLIED,
    /** Nothing is known to read the key. */
    UNUSED,
    /** The value is not valid there. */
    REFUSED,
    /** Something reads the key only at the start. */
    NEEDS_RESTART,
    /** The value is accepted, and is applied at a later time. */
    WAITING,
    /** The member does not have this write, or has not yet checked it. */
    UNDECIDED,

    /** No answer has come in time. */
    NO_ANSWER
  }

  /** Returns an answer without a detail. */
  public static SettingUse of(State state) {
    return new SettingUse(state, "");
  }
}
