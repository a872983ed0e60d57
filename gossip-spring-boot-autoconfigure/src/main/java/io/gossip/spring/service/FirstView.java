package io.gossip.spring.service;

import io.gossip.MembershipListener;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.swim.SwimReport.Phase;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this node knows enough of the cluster to give its list to a program that has one
 * already. That program would drop each instance that is missing. Thread-safe.
 */
public final class FirstView implements MembershipListener {

  /** The time after a join in which the members arrive. */
  private static final Duration ARRIVAL = Duration.ofSeconds(3);

  /** The time within which the others find a seed that has restarted, and has no other to ask. */
  private static final Duration FOUND_WITHIN = Duration.ofMinutes(1);

  private final InstantSource clock;
  private volatile @Nullable Instant joinedAt;

  /** Creates the check of a node that has not joined. It needs all events of that node. */
  public FirstView(InstantSource clock) {
    this.clock = clock;
  }

  @Override
  public void onEvent(MembershipEvent event, Membership view) {
    noteJoin(view);
  }

  @Override
  public void onResync(Membership view, int dropped) {
    if (dropped == 0) {
      joinedAt = null;
    }
    noteJoin(view);
  }

  private void noteJoin(Membership view) {
    if (joinedAt == null && view.members().size() > 1) {
      joinedAt = clock.instant();
    }
  }

  /** Returns why the view may lack members, as a sentence; {@code null} if it can be given out. */
  public @Nullable String whyIncomplete(Membership view, Phase phase) {
    if (phase == Phase.CONFLICT || phase == Phase.LEAVING || phase == Phase.LEFT) {
      return "This node takes no part in the cluster. Ask another member";
    }
    noteJoin(view); // a look-up may have joined the node before its listeners were subscribed
    Instant joined = joinedAt;
    if (joined != null) {
      return isOver(joined, ARRIVAL)
          ? null
          : "This node has just joined. Ask again in a few seconds";
    }
    if (phase != Phase.ALONE) {
      return "This node has not joined the cluster yet. If that lasts, its log says why";
    }
    return isOver(Instant.ofEpochMilli(view.self().generation()), FOUND_WITHIN)
        ? null
        : "This node knows no other member yet. It answers when one has joined, or a minute after its start";
  }

  /** A clock that is set back must not lengthen the wait by hours. */
  private boolean isOver(Instant since, Duration wait) {
    return Duration.between(since, clock.instant()).abs().compareTo(wait) >= 0;
  }
}
