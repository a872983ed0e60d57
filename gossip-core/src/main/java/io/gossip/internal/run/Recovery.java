package io.gossip.internal.run;

import io.gossip.internal.io.Breakdown;
import io.gossip.membership.NodeId;
import io.gossip.membership.Problem;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a run replaced after its {@link Breakdown}, and tries until that succeeds or the node stops.
 * It uses the I/O thread of that run when the loop has ended, so a healthy node needs no further
 * thread, and none has to be created on a full heap.
 */
final class Recovery implements Runnable {

  private static final Logger log = LoggerFactory.getLogger(Recovery.class);

  static {
    EngineClasses.initialize();
  }

  private final NodeId id;
  private final Breakdown breakdown;
  private final @Nullable Failure before;
  private volatile @Nullable Runnable replacement;
  private volatile @Nullable Throwable obstacle;
  private int inARow; // for the thread that runs this

  /**
   * Prepares the recovery of a run.
   *
   * @param before the failure of the run that this run replaces, if any
   */
  Recovery(NodeId id, Breakdown breakdown, @Nullable Failure before) {
    this.id = id;
    this.breakdown = breakdown;
    this.before = before;
  }

  /** Returns the failure of the run before; {@code null} if this run replaces none. */
  @Nullable Failure before() {
    return before;
  }

  /** Sets what starts the next run, and throws if it cannot. Without it, none is started. */
  void replaceWith(@Nullable Runnable action) {
    replacement = action;
  }

  @Override
  public void run() {
    Throwable cause = breakdown.cause();
    Runnable action = replacement;
    if (cause == null || action == null) {
      return;
    }
    inARow = before != null && before.isRecent() ? before.inARow() : 0;
    do {
      breakdown.awaitNextStart(inARow++);
    } while (!attempt(action, cause) && !breakdown.isGivenUp());
  }

  private boolean attempt(Runnable action, Throwable cause) {
    if (obstacle == null) {
      report(cause, null);
    }
    try {
      action.run();
      return true;
    } catch (Throwable e) {
      if (obstacle == null || obstacle.getClass() != e.getClass()) {
        report(cause, e);
      }
      obstacle = e;
      return false;
    }
  }

  private void report(Throwable cause, @Nullable Throwable failedStart) {
    try {
      if (breakdown.isGivenUp()) {
        log.warn("An error has hit gossip node {} before its stop", id, cause);
      } else {
        log.error(
            "Gossip node {}: {}",
            id,
            Failure.whileDown(id, cause, failedStart),
            failedStart == null ? cause : failedStart);
      }
    } catch (Throwable unlogged) {
      // The heap is full again. The list of problems still tells.
    }
  }

  /** Returns the problem of the node; {@code null} while the run is well. */
  @Nullable Problem problem() {
    Throwable cause = breakdown.cause();
    return cause == null ? null : Failure.whileDown(id, cause, obstacle);
  }

  /** Returns what the next run is told about this one, which has listened on this port. */
  Failure failure(int port) {
    return new Failure(Objects.requireNonNull(breakdown.cause()), port, System.nanoTime(), inARow);
  }
}
