package io.gossip.spring.calls;

/** One attempt to get an answer from an instance. Each retry is a call of its own. */
public final class Call {

  /** How a call ended. */
  public enum End {
    /** The instance served it. */
    ANSWERED,
    /** It ended with an error, or the instance answered that it cannot serve it. */
    FAILED,
    /** The caller stopped waiting. */
    CANCELLED
  }

  final InstanceCalls instance;
  final long since;

  Call(InstanceCalls instance, long since) {
    this.instance = instance;
    this.since = since;
  }

  /** Returns when the call began, as {@link System#nanoTime} does. */
  public long since() {
    return since;
  }
}
