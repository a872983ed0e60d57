package io.gossip.spring.diagnostics;

import io.gossip.membership.NodeId;
import io.gossip.membership.Problem;
import org.jspecify.annotations.Nullable;

/** A bean that can have a problem. It is asked once a second. */
public interface ProblemSource {

  /** Returns the present problem of this member; {@code null} if there is none. */
  @Nullable Problem problem(NodeId self);
}
