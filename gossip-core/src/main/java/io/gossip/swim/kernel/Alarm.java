package io.gossip.swim.kernel;

/**
 * An action that runs at a certain time. Only the time that was set last counts. It is no longer
 * set when it runs.
 */
public final class Alarm {

  /** The due time of an alarm that is not set. */
  public static final long NEVER = Long.MAX_VALUE;

  public final Timers.Scope scope;
  public final Timers.Action action;
  private final Timers timers;
  long due = NEVER;
  long sequence;

  Alarm(Timers timers, Timers.Scope scope, Timers.Action action) {
    this.timers = timers;
    this.scope = scope;
    this.action = action;
  }

  /** Sets it to this time, whether it was set before or not. */
  public void at(long time) {
    timers.move(this, time);
  }

  /** Sets it to this time, unless it is due earlier. */
  public void notAfter(long time) {
    if (time < due) {
      at(time);
    }
  }

  public void cancel() {
    at(NEVER);
  }

  public boolean isSet() {
    return due != NEVER;
  }

  public long due() {
    return due;
  }
}
