package io.gossip.setting;

/** A write was refused. Nothing has been changed. */
public final class SettingRefusedException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** Why a write was refused. */
  public enum Reason {
    /** A key or a value is not valid, or too long. */
    INVALID,
    /** The cluster has no room for more. */
    FULL,
    /** This node writes too often. */
    TOO_MANY,
    /** This node may not write, or not this key. */
    NOT_ALLOWED,
    /** The node has not started, or leaves. */
    NOT_RUNNING
  }

  private final Reason reason;

  /** Creates the exception with a message that names the remedy. */
  public SettingRefusedException(Reason reason, String message) {
    super(message);
    this.reason = reason;
  }

  /** Returns why the write was refused. */
  public Reason reason() {
    return reason;
  }
}
