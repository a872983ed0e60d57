package io.gossip.message;

import java.time.Duration;

/** A message was not published. No listener gets it, not even one of this node. */
public final class MessageRefusedException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** Why a message was refused. */
  public enum Reason {
    /** Name and payload have more than 256 KiB. */
    TOO_LARGE,
    /** The buffer is full of messages that too few members hold yet. */
    TOO_MANY,
    /** The node is not started, is leaving, or is silent because another process has its id. */
    NOT_RUNNING
  }

  private final Reason reason;
  private final Duration retryAfter;

  /** Creates the exception. */
  public MessageRefusedException(Reason reason, Duration retryAfter, String message) {
    super(message);
    this.reason = reason;
    this.retryAfter = retryAfter;
  }

  /** Returns why the message was refused. */
  public Reason reason() {
    return reason;
  }

  /**
   * Returns the time after which the message may be accepted; zero unless there are {@linkplain
   * Reason#TOO_MANY too many}.
   */
  public Duration retryAfter() {
    return retryAfter;
  }
}
