package io.gossip.swim.detect;

import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Chooses the member whose turn it is to be probed. */
final class ProbeTurns {

  private final Kernel kernel;
  private final ProbeOrder order;
  private final PartitionHold hold;

  ProbeTurns(Kernel kernel, ProbeOrder order, PartitionHold hold) {
    this.kernel = kernel;
    this.order = order;
    this.hold = hold;
  }

  /** Returns the next active member; {@code null} if there is none. */
  @Nullable Peer next() {
    return next(this::isEligible);
  }

  /** Returns the next active member whose zone is reachable; {@code null} if there is none. */
  @Nullable Peer nextReachable() {
    return next(handle -> isEligible(handle) && !isHeld(handle));
  }

  private @Nullable Peer next(LongPredicate eligible) {
    long handle = order.next(eligible);
    return handle == 0 ? null : kernel.list.find(handle);
  }

  private boolean isHeld(long handle) {
    Peer peer = kernel.list.find(handle);
    return peer != null && hold.holds(peer);
  }

  private boolean isEligible(long handle) {
    Peer peer = kernel.list.find(handle);
    return peer != null && peer.isActive() && peer != kernel.list.self() && !peer.isInFinalProbe();
  }
}
