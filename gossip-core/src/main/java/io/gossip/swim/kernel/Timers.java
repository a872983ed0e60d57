package io.gossip.swim.kernel;

import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The alarms that are set. Those for the same time run in the order in which they were set. */
public final class Timers {

  /** Something to do at a certain time. */
  public interface Action {
    void run(long now);
  }

  /** The phases of this node in which an action runs. */
  public enum Scope {
    /** All phases. */
    ALWAYS,
    /** All but a conflict about this node's id: the action is put off until the conflict ends. */
    WHILE_MEMBER,
    /** The same, but the action is dropped once this node leaves. */
    WHILE_STAYING
  }

  private final TreeSet<Alarm> queue = new TreeSet<>(Timers::compare);
  private long sequence;

  /** Returns an alarm that is not set yet. */
  public Alarm alarm(Scope scope, Action action) {
    return new Alarm(this, scope, action);
  }

  /** Runs an action once, in any phase of this node. */
  public void always(long due, Action action) {
    alarm(Scope.ALWAYS, action).at(due);
  }

  /** Runs an action once, as long as this node is a member, also while it leaves. */
  public void whileMember(long due, Action action) {
    alarm(Scope.WHILE_MEMBER, action).at(due);
  }

  /** Runs an action once, as long as this node is a member and does not leave. */
  public void whileStaying(long due, Action action) {
    alarm(Scope.WHILE_STAYING, action).at(due);
  }

  public int size() {
    return queue.size();
  }

  /** Returns the time of the next alarm; {@link Alarm#NEVER} if none is set. */
  public long next() {
    return queue.isEmpty() ? Alarm.NEVER : queue.first().due;
  }

  /** Returns the next alarm that is due, and unsets it; {@code null} if none is. */
  public @Nullable Alarm poll(long now) {
    if (queue.isEmpty() || queue.first().due > now) {
      return null;
    }
    Alarm first = queue.removeFirst();
    first.due = Alarm.NEVER;
    return first;
  }

  void move(Alarm alarm, long due) {
    if (alarm.isSet()) {
      queue.remove(alarm);
    }
    alarm.due = due;
    alarm.sequence = sequence++;
    if (alarm.isSet()) {
      queue.add(alarm);
    }
  }

  private static int compare(Alarm one, Alarm other) {
    int byTime = Long.compare(one.due, other.due);
    return byTime != 0 ? byTime : Long.compare(one.sequence, other.sequence);
  }
}
