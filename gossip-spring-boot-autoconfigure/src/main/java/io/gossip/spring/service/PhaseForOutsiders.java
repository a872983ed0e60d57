package io.gossip.spring.service;

import io.gossip.MembershipListener;
import io.gossip.membership.Accusation;
import io.gossip.membership.Evidence;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.TrailEntry;
import io.gossip.swim.SwimReport.Phase;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The phase by which a node decides whether to give its list to a program that is no member. It is
 * {@code ALONE} if the node has no reason to believe that others run beyond a cut. It needs all
 * events of the node. Thread-safe.
 */
public final class PhaseForOutsiders implements Supplier<Phase>, MembershipListener {

  /** A seed that runs answers within this time. */
  private static final Duration FIRST_ANSWER = Duration.ofSeconds(3);

  /** The time within which a node finds all the members that were killed together. */
  private static final Duration CRASHES_FOUND_WITHIN = Duration.ofSeconds(30);

  private final Supplier<Membership> view;
  private final Supplier<Phase> phase;
  private final BooleanSupplier isSeedAlone;
  private final boolean asksRegistry;
  private final Duration firstAnswer;
  private final InstantSource clock;

  private @Nullable Instant linkLostAt;

  /**
   * Whether the last other member has left or crashed, and has not fallen silent. It lasts until
   * the node is connected again, which is a moment after a new member has appeared.
   */
  private boolean hasLastMemberEnded;

  /**
   * Follows a node with this view and phase.
   *
   * @param asksRegistry whether another registry gives the seeds. That is empty during the start,
   *     and for some clients while their server is down, so the node cannot know that it is first
   */
  public PhaseForOutsiders(
      Supplier<Membership> view,
      Supplier<Phase> phase,
      BooleanSupplier isSeedAlone,
      boolean asksRegistry,
      FirstWait wait) {
    this.view = view;
    this.phase = phase;
    this.isSeedAlone = isSeedAlone;
    this.asksRegistry = asksRegistry;
    this.firstAnswer = wait.atMost(FIRST_ANSWER);
    this.clock = wait.clock();
  }

  @Override
  public synchronized void onEvent(MembershipEvent event, Membership after) {
    boolean isAlone = after.members().size() == 1;
    if (event instanceof MembershipEvent.Failed failed) {
      hasLastMemberEnded = hasCrashed(failed) && isAlone;
    } else if (event instanceof MembershipEvent.Left
        || (event instanceof MembershipEvent.Connected && !isAlone)) {
      hasLastMemberEnded = isAlone;
    }
  }

  @Override
  public synchronized void onResync(Membership after, int dropped) {
    hasLastMemberEnded = false;
  }

  @Override
  public synchronized Phase get() {
    Phase own = phase.get();
    Membership now = view.get();
    return switch (own) {
      case ALONE -> asksRegistry ? Phase.JOINING : own;
      case JOINING ->
          !asksRegistry && isSeedAlone.getAsBoolean() && hasAsked(now) ? Phase.ALONE : own;
      case ISOLATED -> hasLastMemberEnded ? withoutCut(now) : own;
      default -> own;
    };
  }

  private static Phase withoutCut(Membership now) {
    return now.members().size() == 1 ? Phase.ALONE : Phase.JOINED;
  }

  private boolean hasAsked(Membership now) {
    return Math.abs(clock.millis() - now.self().generation()) >= firstAnswer.toMillis();
  }

  /** A firewall may refuse connections too, but it does not end the ones that are open. */
  private boolean hasCrashed(MembershipEvent.Failed failed) {
    Instant now = clock.instant();
    for (TrailEntry entry : failed.trail()) {
      if (entry.step() == TrailEntry.Step.LINK_LOST) {
        Instant at = now.minus(entry.age());
        linkLostAt = linkLostAt == null || at.isAfter(linkLostAt) ? at : linkLostAt;
      }
    }
    boolean hasLostLink = linkLostAt != null && linkLostAt.plus(CRASHES_FOUND_WITHIN).isAfter(now);
    return failed.accusations().stream()
        .map(Accusation::evidence)
        .anyMatch(each -> each == Evidence.WRONG_IDENTITY || (each.showsCrash() && hasLostLink));
  }
}
