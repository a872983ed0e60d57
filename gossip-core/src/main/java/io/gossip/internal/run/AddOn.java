package io.gossip.internal.run;

import io.gossip.membership.Problem;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.engine.Swim;
import java.util.List;

/**
 * The side of an add-on that the threads of the application use. It stays the same across stops and
 * starts of the node, while each run has a new engine.
 */
public interface AddOn {

  /** Is called before a start, while it can still change the state with which the node joins. */
  default void prepare() {}

  /** Adds its protocol to the engine of a new run, which has not yet started. */
  default void extend(Swim engine) {}

  /** Begins that run, on the I/O thread. */
  default void begin(NodeDriver driver, SwimConfig config) {}

  /** Tells its listeners to look again: an error may have come between a change and their call. */
  default void afterFailure() {}

  /** Drops what is too old. It is called every second. */
  default void sweep() {}

  /** Returns what operators should know now. */
  default List<Problem> problems() {
    return List.of();
  }

  /** Begins or ends to keep events for listeners that subscribe later. */
  default void keep(boolean keeps) {}

  /** Refuses further work, before a leave or a stop. */
  default void refuseFurther() {}

  /** Takes nothing more in for the application, whose node will stop later. */
  default void windDown() {
    refuseFurther();
  }

  /** Ends a run, and the waits of its callers. */
  default void end() {}

  /** Waits briefly for its last work after a stop. It is not called on the I/O thread. */
  default void awaitEnd() throws InterruptedException {}
}
