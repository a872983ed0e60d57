package io.gossip.internal.run;

import io.gossip.membership.NodeId;
import io.gossip.membership.Problem;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What a run of a node knows about the run that it replaces.
 *
 * @param cause the error that ended that run
 * @param port the port that it listened on
 * @param replacedAt the {@link System#nanoTime} of the new start
 * @param inARow how many runs have failed, each within a minute of its start
 */
record Failure(Throwable cause, int port, long replacedAt, int inARow) {

  private static final long RECENT_NANOS = TimeUnit.MINUTES.toNanos(1);

  boolean isRecent() {
    return System.nanoTime() - replacedAt < RECENT_NANOS;
  }

  /** Returns the problem of the new run; {@code null} after its first minute. */
  @Nullable Problem problem(NodeId node) {
    return isRecent()
        ? new Problem(
            Problem.Kind.NODE_FAILED,
            node,
            "This node was stopped by " + text(cause) + ", and has started again by itself",
            remedy(cause))
        : null;
  }

  /**
   * Returns the problem of a node whose run has not been replaced yet.
   *
   * @param obstacle why the last attempt has failed; {@code null} before the first one
   */
  static Problem whileDown(NodeId node, Throwable cause, @Nullable Throwable obstacle) {
    return new Problem(
        Problem.Kind.NODE_FAILED,
        node,
        "This node was stopped by "
            + text(cause)
            + ", and tries to start again"
            + (obstacle == null ? "" : "; the last attempt failed with " + text(obstacle)),
        obstacle == null ? remedy(cause) : "Remove that cause, or restart the application");
  }

  private static String remedy(Throwable cause) {
    return cause instanceof OutOfMemoryError
        ? "Find what uses up the memory of this process, or give it more"
        : "The log has the stack trace. If it happens again, restart the application";
  }

  private static String text(Throwable thrown) {
    return thrown.toString().lines().findFirst().orElse("");
  }
}
