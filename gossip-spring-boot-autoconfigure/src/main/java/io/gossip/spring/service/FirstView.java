package io.gossip.spring.service;

import io.gossip.MembershipListener;
import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.swim.SwimReport.Phase;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether this node knows enough of the cluster to give its list to a program that has one
 * already. That program would drop each instance that is missing.
 *
 * <p>A join alone does not prove it. When all seeds restart together, or a source of seeds has lost
 * its entries, new members join each other before the running ones find them. So a node waits for
 * these, unless it meets a member that has waited and gives its list. Thread-safe.
 */
public final class FirstView implements MembershipListener {

  /** The time after a join in which the members arrive. */
  private static final Duration ARRIVAL = Duration.ofSeconds(3);

  /**
   * A key of the state. Its value is the generation, because the state outlasts a run of the node.
   */
  private static final String GIVES_LIST = "gossip.gives-list";

  private static final Logger log = LoggerFactory.getLogger(FirstView.class);

  private final String key;
  private final InstantSource clock;
  private final Duration foundWithin;
  private final Duration arrival;
  private final BiConsumer<String, String> announce;
  private @Nullable Instant joinedAt;
  private @Nullable Instant metListingMemberAt;
  private @Nullable Instant aloneSince;
  private boolean wasSeenJoining;
  private boolean hasWaited;

  /**
   * Creates the check of a node that has not joined. It needs all events of that node.
   *
   * @param announce puts an entry into the state of the node
   */
  public FirstView(FirstWait wait, BiConsumer<String, String> announce) {
    this(GIVES_LIST, wait, announce);
  }

  /** Creates a check that trusts only the members that announce this key. */
  public FirstView(String key, FirstWait wait, BiConsumer<String, String> announce) {
    this.key = key;
    this.announce = announce;
    this.clock = wait.clock();
    this.foundWithin = wait.longest();
    this.arrival = wait.atMost(ARRIVAL);
  }

  @Override
  public synchronized void onEvent(MembershipEvent event, Membership view) {
    noteMembers(view);
  }

  @Override
  public synchronized void onResync(Membership view, int dropped) {
    if (dropped == 0) {
      joinedAt = null;
      metListingMemberAt = null;
      aloneSince = null;
      wasSeenJoining = false;
      hasWaited = false;
    }
    noteMembers(view);
  }

  /** Notes another proof that this node has found the running members. */
  public synchronized void noteRunningMembers() {
    if (metListingMemberAt == null) {
      metListingMemberAt = clock.instant();
    }
  }

  /** Returns whether the instances in the view can be given out, though others may be missing. */
  public synchronized boolean isUsable(Membership view, Phase phase) {
    return whyUnusable(view, phase) == null;
  }

  /**
   * Returns whether the view is usable, and all running members have had time to find this node.
   */
  public synchronized boolean hasWaitedForOthers(Membership view, Phase phase) {
    return isUsable(view, phase) && hasWaited;
  }

  /** Returns why the view may lack members, as a sentence; {@code null} if it can be given out. */
  public synchronized @Nullable String whyIncomplete(Membership view, Phase phase) {
    String why = whyUnusable(view, phase);
    if (why != null) {
      return why;
    }
    return hasWaited || knowsRunningMembers()
        ? null
        : "Running members may not have found this node yet. It answers "
            + inWords()
            + " after its join at the latest";
  }

  private @Nullable String whyUnusable(Membership view, Phase phase) {
    if (phase == Phase.CONFLICT || phase == Phase.LEAVING || phase == Phase.LEFT) {
      return "This node takes no part in the cluster. Ask another member";
    }
    noteMembers(view); // a look-up may have joined the node before its listeners were subscribed
    if (joinedAt != null) {
      hasWaited |= isOver(joinedAt, foundWithin);
      return hasWaited || isOver(joinedAt, arrival)
          ? null
          : "This node has just joined. Ask again in a few seconds";
    }
    Instant startedAt = Instant.ofEpochMilli(view.self().generation());
    if (phase != Phase.ALONE) {
      wasSeenJoining |= isOver(startedAt, ARRIVAL.multipliedBy(2)); // before, each node is joining
      aloneSince = null;
      return "This node has not joined the cluster yet. If that lasts, its log says why";
    }
    if (aloneSince == null) {
      aloneSince = wasSeenJoining ? clock.instant() : startedAt;
    }
    if (!hasWaited && isOver(aloneSince, foundWithin)) {
      hasWaited = true;
      log.info(
          "This node has found no other member within {} (gossip.lists.first-wait), and answers from what it knows. If a network partition separates it from running members, its lists lack their instances",
          inWords());
    }
    return hasWaited
        ? null
        : "This node knows no other member yet. It waits "
            + inWords()
            + " for them before it answers (gossip.lists.first-wait)";
  }

  private String inWords() {
    return foundWithin.equals(Duration.ofMinutes(1)) ? "a minute" : foundWithin.toSeconds() + " s";
  }

  private void noteMembers(Membership view) {
    if (joinedAt == null && view.members().size() > 1) {
      joinedAt = clock.instant();
    }
    if (metListingMemberAt == null
        && !isOver(joinedAt, foundWithin)
        && view.members().stream().anyMatch(this::givesList)) {
      metListingMemberAt = clock.instant();
    }
  }

  private boolean givesList(Member member) {
    String generation = member.state().get(key);
    return generation != null && generation.equals(Long.toString(member.generation()));
  }

  private boolean knowsRunningMembers() {
    return isOver(joinedAt, foundWithin) || isOver(metListingMemberAt, arrival);
  }

  /** Tells new members that they need not wait, if this node's own wait is over. */
  public synchronized void announceIfComplete(Membership view) {
    Member self = view.self();
    try {
      if (knowsRunningMembers() && !givesList(self)) {
        announce.accept(key, Long.toString(self.generation()));
      }
    } catch (IllegalArgumentException e) {
      log.debug("The state of this node has no room for {}, so new members wait longer", key, e);
    }
  }

  /** A clock that is set back must not lengthen the wait by hours. */
  private boolean isOver(@Nullable Instant since, Duration wait) {
    return since != null && Duration.between(since, clock.instant()).abs().compareTo(wait) >= 0;
  }
}
