package io.gossip.spring.cache;

import io.gossip.MembershipListener;
import io.gossip.membership.Identity;
import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Clears the caches of members whose evictions may not arrive.
 *
 * <p>A member that dies between its commit and its message leaves no gap that others could see.
 * Behind a cut, that may happen long after it was declared dead. So its caches are cleared now and
 * then, until the same process is back, or it is given up.
 */
final class LostMembers implements MembershipListener {

  /** While evictions cannot arrive, the time between clears doubles from the first to the last. */
  private static final Duration FIRST_PERIOD = Duration.ofSeconds(15);

  private static final Duration LAST_PERIOD = Duration.ofMinutes(5);

  /** The time in which the others behind a cut follow the first that returns. */
  private static final Duration RETURN = Duration.ofMillis(1_500);

  private final SharedCaches caches;
  private final CacheClears clears;
  private final BooleanSupplier isCutOff;

  /** The failed members, as long as the node remembers them. */
  private final Map<NodeId, Member> lost = new HashMap<>();

  /** Those of them whose end is not proved, so that they may go on behind a cut. */
  private final Map<NodeId, Member> missing = new HashMap<>();

  /** Processes that this node knew before it was last alone. */
  private Set<Identity> known = Set.of();

  /** When the next clear is due. A timer for another time does nothing. */
  private @Nullable Long dueAt;

  private Duration period = FIRST_PERIOD;

  /**
   * Creates the listener.
   *
   * @param isCutOff tells whether the node has not joined yet, or hears none of its members
   */
  LostMembers(SharedCaches caches, CacheClears clears, BooleanSupplier isCutOff) {
    this.caches = caches;
    this.clears = clears;
    this.isCutOff = isCutOff;
  }

  @Override
  public synchronized void onEvent(MembershipEvent event, Membership view) {
    switch (event) {
      case MembershipEvent.Failed failed -> failed(failed);
      case MembershipEvent.Joined joined -> joined(joined.member());
      case MembershipEvent.Restarted restarted ->
          clearOf(restarted.previous(), "has restarted without leaving");
      case MembershipEvent.Forgotten(Member member) -> {
        lost.remove(member.id());
        if (missing.remove(member.id()) != null) {
          clearOf(member, "is given up");
        }
      }
      case MembershipEvent.Isolated(Member self) -> {
        known =
            view.members().stream()
                .filter(other -> !other.id().equals(self.id()))
                .map(Member::identity)
                .collect(Collectors.toSet());
        clearSoon();
      }
      case MembershipEvent.Connected _ -> {
        if (!isBackWithAll(view)) {
          clears.clearAll(CacheCounts.Clear.MISSED, "This node was alone, and has got contact");
        }
      }
      default -> {}
    }
  }

  /** Notes the start of the node, which gets no event if it never joins. */
  synchronized void started() {
    clearSoon();
  }

  @Override
  public synchronized void onResync(Membership view, int dropped) {
    lost.clear();
    missing.clear();
    for (Member departed : view.departed()) {
      if (departed.status() == MemberStatus.DEAD) {
        lost.put(departed.id(), departed);
        missing.put(departed.id(), departed);
      }
    }
    if (!missing.isEmpty()) {
      clearSoon();
    }
    known = Set.of();
    if (dropped > 0) {
      clears.clearAll(
          CacheCounts.Clear.FAILURE, "Member events were dropped, and a failure may be among them");
    }
  }

  private void failed(MembershipEvent.Failed failed) {
    lost.put(failed.member().id(), failed.member());
    clearOf(failed.member(), "has failed");
    if (failed.accusations().stream().noneMatch(each -> each.evidence().showsCrash())) {
      missing.put(failed.member().id(), failed.member());
      if (failed.member().state().containsKey(CacheClears.STATE_KEY)) {
        clearSoon();
      }
    }
  }

  private void joined(Member member) {
    Member before = lost.remove(member.id());
    boolean seemedEnded = missing.remove(member.id()) == null;
    if (before == null) {
      return;
    }
    if (before.generation() != member.generation()) {
      clearOf(before, "is back as a new process");
      return;
    }
    known = Set.of(member.identity());
    if (seemedEnded) { // so it was a firewall that refused, perhaps for the others too
      missing.putAll(lost);
    }
    if (!missing.isEmpty()) {
      period = FIRST_PERIOD;
      clearAfter(RETURN);
    }
  }

  /** A clear that is due earlier stays, or a row of events would put it off for ever. */
  private void clearSoon() {
    period = FIRST_PERIOD;
    if (dueAt == null || dueAt - caches.clock.getAsLong() > FIRST_PERIOD.toNanos()) {
      clearAfter(FIRST_PERIOD);
    }
  }

  private void clearAfter(Duration delay) {
    long at = caches.clock.getAsLong() + delay.toNanos();
    dueAt = at;
    caches.timer.accept(() -> clearAgain(at), delay);
  }

  private synchronized void clearAgain(long at) {
    if (dueAt == null || dueAt != at) {
      return;
    }
    if (isCutOff.getAsBoolean()) {
      clears.clearAll(
          CacheCounts.Clear.FAILURE, "This node hears no other member, and so no evictions");
    } else if (!missing.isEmpty()) {
      clears.clearOf(
          missing.values(), "Members are still missing, and may evict in a network partition");
    } else {
      dueAt = null;
      return;
    }
    Duration doubled = period.multipliedBy(2);
    period = doubled.compareTo(LAST_PERIOD) < 0 ? doubled : LAST_PERIOD;
    clearAfter(period);
  }

  private boolean isBackWithAll(Membership view) {
    Set<Identity> present =
        view.members().stream().map(Member::identity).collect(Collectors.toSet());
    return lost.values().stream().allMatch(each -> present.contains(each.identity()))
        && (!lost.isEmpty() || !Collections.disjoint(known, present));
  }

  private void clearOf(Member member, String what) {
    clears.clearOf(
        List.of(member), member.id() + " " + what + ", and its last evictions may be lost");
  }
}
