package io.gossip.netty;

import io.gossip.membership.NodeId;
import io.gossip.membership.Problem;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Notices a call of listeners that does not return, and finds the listener in the stack of its
 * thread. One thread at a time calls listeners; any thread may check.
 */
public final class ListenerWatch {
  private static final long BLOCKED_SECONDS = 30;

  /** The beginnings of the names of classes that only pass events on to listeners. */
  private static final List<String> CALLERS =
      List.of(
          "java.",
          "jdk.",
          "sun.",
          "kotlin.",
          "org.springframework.",
          "io.gossip.internal.delivery.ListenerCalls",
          "io.gossip.internal.delivery.Mailbox",
          "io.gossip.internal.delivery.CallQueue",
          "io.gossip.addon.",
          "io.gossip.spring.support.tasks.",
          "io.gossip.spring.message.Message",
          "io.gossip.spring.event.GossipEventPublisher");

  private record Call(Thread thread, long since) {}

  private final String listenerClass;
  private volatile @Nullable Call call;

  /** Creates the watch for a listener of this class. It may pass events on to others. */
  public ListenerWatch(Class<?> listener) {
    this.listenerClass = listener.getName();
  }

  /** Notes that this thread calls the listener now. */
  public void begin() {
    call = new Call(Thread.currentThread(), System.nanoTime());
  }

  /** Notes that the listener has returned. */
  public void end() {
    call = null;
  }

  /**
   * Returns the problem; {@code null} if the listener is not blocked, or only waits for its turn.
   *
   * @param now the value of {@link System#nanoTime}
   * @param waiting the number of events that wait for the listener
   */
  public @Nullable Problem check(long now, NodeId node, int waiting) {
    Call current = call;
    long seconds = current == null ? 0 : TimeUnit.NANOSECONDS.toSeconds(now - current.since);
    if (current == null || seconds < BLOCKED_SECONDS) {
      return null;
    }
    String listener = listenerIn(current.thread.getStackTrace());
    return listener == null
        ? null
        : new Problem(
            Problem.Kind.LISTENER_BLOCKED,
            node,
            "Listener "
                + listener
                + " has been busy for "
                + seconds
                + " s on thread "
                + current.thread.getName()
                + "; "
                + waiting
                + (waiting == 1 ? " event waits" : " events wait"),
            "Let the listener return, and do slow work on another thread");
  }

  private @Nullable String listenerIn(StackTraceElement[] stack) {
    for (int i = stack.length - 1; i >= 0; i--) {
      StackTraceElement frame = stack[i];
      if (isListener(frame.getClassName()) && !frame.getClassName().contains("$$")) { // not a proxy
        return frame.getClassName()
            + "."
            + frame.getMethodName()
            + " (line "
            + frame.getLineNumber()
            + ")";
      }
    }
    return isListener(listenerClass) ? listenerClass : null;
  }

  private static boolean isListener(String className) {
    return CALLERS.stream().noneMatch(className::startsWith);
  }
}
