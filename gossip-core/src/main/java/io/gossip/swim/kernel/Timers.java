package io.gossip.swim.kernel;

import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * The actions that are due at a certain time, soonest first. Actions for the same time run in the
 * order in which they were set. Each one finds out whether it is still needed; it is only cancelled
 * so that an idle node sleeps longer.
 */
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

  /** An action that is set. */
  public record Timer(long due, long sequence, Scope scope, Action action)
      implements Comparable<Timer> {
    @Override
    public int compareTo(Timer other) {
      int byTime = Long.compare(due, other.due);
      return byTime != 0 ? byTime : Long.compare(sequence, other.sequence);
    }
  }

  private final PriorityQueue<Timer> queue = new PriorityQueue<>();
  private long sequence;

  public Timer at(long due, Scope scope, Action action) {
    Timer timer = new Timer(due, sequence++, scope, action);
    queue.add(timer);
    return timer;
  }

  /** Sets an action that runs in all phases of this node. */
  public void always(long due, Action action) {
    at(due, Scope.ALWAYS, action);
  }

  /** Sets an action that runs as long as this node is a member, also while it leaves. */
  public void whileMember(long due, Action action) {
    at(due, Scope.WHILE_MEMBER, action);
  }

  /** Sets an action that runs as long as this node is a member and does not leave. */
  public void whileStaying(long due, Action action) {
    at(due, Scope.WHILE_STAYING, action);
  }

  /**
   * Removes a timer if it is the next one. A search for any other would cost more than running it.
   */
  public void cancelIfNext(Timer timer) {
    Timer head = queue.peek();
    if (head != null && head.sequence == timer.sequence) {
      queue.remove();
    }
  }

  public int size() {
    return queue.size();
  }

  /** Returns the time of the next timer; {@link Long#MAX_VALUE} for never. */
  public long next() {
    Timer head = queue.peek();
    return head == null ? Long.MAX_VALUE : head.due;
  }

  /** Removes and returns the next timer that is due; {@code null} if none is. */
  @Nullable
  public Timer poll(long now) {
    Timer head = queue.peek();
    if (head == null || head.due > now) {
      return null;
    }
    queue.remove();
    return head;
  }
}
