package io.gossip.swim.extension;

import io.gossip.swim.detect.LocalMember;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.spread.Broadcasts;

/** The parts of the engine that an extension may use. */
public record ExtensionHost(Kernel kernel, LocalMember self, Joins joins, Broadcasts broadcasts) {

  /** The attempts of this node to join. A member may become known before any of them has ended. */
  public interface Joins {
    /** Returns whether a node that has been asked may soon name further members. */
    boolean expectMembers(long now);
  }
}
