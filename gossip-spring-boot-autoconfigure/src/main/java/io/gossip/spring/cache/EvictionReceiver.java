package io.gossip.spring.cache;

import io.gossip.MembershipListener;
import io.gossip.membership.Identity;
import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.NodeId;
import io.gossip.membership.OneLine;
import io.gossip.message.MessageListener;
import io.gossip.message.MissedMessages;
import io.gossip.message.ReceivedMessage;
import io.gossip.swim.TokenBucket;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the evictions of other members, and clears a cache for which one may be lost. */
final class EvictionReceiver implements MessageListener, MembershipListener {

  /** The key of a member's state that says which caches it has. */
  static final String STATE_KEY = "gossip.caches";

  private static final int MAX_ANNOUNCED = 32;
  private static final String ANY = "*";
  private static final Logger log = LoggerFactory.getLogger(EvictionReceiver.class);

  /** While evictions cannot arrive, the time between clears doubles from the first to the last. */
  private static final Duration FIRST_PERIOD = Duration.ofSeconds(15);

  private static final Duration LAST_PERIOD = Duration.ofMinutes(5);

  /** The time in which the others behind a cut follow the first that returns. */
  private static final Duration RETURN = Duration.ofMillis(1_500);

  private static final Duration SECOND_LEVEL_DELAY = Duration.ofSeconds(1);

  private final SharedCaches caches;
  private final BooleanSupplier isCutOff;

  /** The failed members, as long as the node remembers them. */
  private final Map<NodeId, Member> lost = new HashMap<>();

  /** Those of them whose end is not proved, so that they may go on behind a cut. */
  private final Map<NodeId, Member> missing = new HashMap<>();

  private final TokenBucket logLines = new TokenBucket(10, 1.0 / 6);
  private final long createdAt;

  /** Processes that this node knew before it was last alone. */
  private Set<Identity> known = Set.of();

  /** The number of the present series of clears. The timer of an earlier one does nothing. */
  private long series;

  /**
   * Creates the receiver.
   *
   * @param isCutOff tells whether the node has not joined yet, or hears none of its members
   */
  EvictionReceiver(SharedCaches caches, BooleanSupplier isCutOff) {
    this.isCutOff = isCutOff;
    this.caches = caches;
    this.createdAt = caches.clock.getAsLong();
  }

  /** Returns the value for {@link #STATE_KEY}: a short hash of each name, as the state is small. */
  static String announcement(Set<String> names) {
    return names.size() > MAX_ANNOUNCED || names.stream().anyMatch(SharedCaches::isPattern)
        ? ANY
        : names.stream().map(EvictionReceiver::hash).collect(Collectors.joining(","));
  }

  @Override
  public void onMessage(ReceivedMessage message) {
    if (message.isOwn() || !message.name().equals(Eviction.MESSAGE)) {
      return;
    }
    List<Eviction> evictions = Eviction.read(message.payload());
    if (evictions == null) {
      clear(
          ANY,
          CacheCounts.Clear.MISSED,
          "An eviction of " + message.publisher() + " cannot be read");
      return;
    }
    for (Eviction received : evictions) {
      if (caches.isListed(received.cache())) {
        Eviction eviction = forOwnKeys(received);
        caches.applyWithoutWaiting(eviction);
        if (received.isClear()) {
          caches.clearedByOther(eviction.cache());
        }
        if (caches.mayHaveSecondLevel(eviction.cache())) {
          repeatLater(eviction);
        }
        caches.counts().received.add(received.count());
      }
    }
  }

  private Eviction forOwnKeys(Eviction received) {
    if (received.isClear() || !caches.keyVersions.differsFrom(received)) {
      return received;
    }
    caches.clearedForKey(
        received.cache(),
        "another instance of this service has other cached methods, so its keys may differ");
    return Eviction.clear(received.cache());
  }

  /** An eviction can overtake the write to Redis, from which the old value is then read again. */
  private void repeatLater(Eviction eviction) {
    caches.timer.accept(() -> caches.applyWithoutWaiting(eviction), SECOND_LEVEL_DELAY);
  }

  @Override
  public void onMissed(MissedMessages missed) {
    // The events of a lost member clear just the caches that it had.
    if (missed.reason() != MissedMessages.Reason.MEMBER_LOST) {
      clear(ANY, CacheCounts.Clear.MISSED, missed.description());
    }
  }

  /**
   * A member that dies between its commit and its message leaves no gap that others could see.
   * Behind a cut, that may happen long after it was declared dead. So its caches are cleared now
   * and then, until the same process is back, or it is given up.
   */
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
        beginSeries(FIRST_PERIOD);
      }
      case MembershipEvent.Connected _ -> {
        if (!isBackWithAll(view)) {
          clear(ANY, CacheCounts.Clear.MISSED, "This node was alone, and has got contact");
        }
      }
      default -> {}
    }
  }

  /** Notes the start of the node, which gets no event if it never joins. */
  synchronized void started() {
    beginSeries(FIRST_PERIOD);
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
      beginSeries(FIRST_PERIOD);
    }
    known = Set.of();
    if (dropped > 0) {
      clear(
          ANY,
          CacheCounts.Clear.FAILURE,
          "Member events were dropped, and a failure may be among them");
    }
  }

  private void failed(MembershipEvent.Failed failed) {
    lost.put(failed.member().id(), failed.member());
    clearOf(failed.member(), "has failed");
    if (failed.accusations().stream().noneMatch(each -> each.evidence().showsCrash())) {
      missing.put(failed.member().id(), failed.member());
      if (failed.member().state().containsKey(STATE_KEY)) {
        beginSeries(FIRST_PERIOD);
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
      beginSeries(RETURN);
    }
  }

  private void beginSeries(Duration delay) {
    long number = ++series;
    caches.timer.accept(() -> clearAgain(number, FIRST_PERIOD.multipliedBy(2)), delay);
  }

  private synchronized void clearAgain(long number, Duration period) {
    if (number != series) {
      return;
    }
    if (isCutOff.getAsBoolean()) {
      clear(ANY, CacheCounts.Clear.FAILURE, "This node hears no other member, and so no evictions");
    } else if (missing.isEmpty()) {
      return;
    } else {
      clear(
          missing.values().stream()
              .map(EvictionReceiver::cachesOf)
              .collect(Collectors.joining(",")),
          CacheCounts.Clear.FAILURE,
          "Members are still missing, and may evict behind a cut");
    }
    Duration doubled = period.multipliedBy(2);
    Duration next = doubled.compareTo(LAST_PERIOD) < 0 ? doubled : LAST_PERIOD;
    caches.timer.accept(() -> clearAgain(number, next), period);
  }

  private long now() {
    return caches.clock.getAsLong() - createdAt;
  }

  private boolean isBackWithAll(Membership view) {
    Set<Identity> present =
        view.members().stream().map(Member::identity).collect(Collectors.toSet());
    return lost.values().stream().allMatch(each -> present.contains(each.identity()))
        && (!lost.isEmpty() || !Collections.disjoint(known, present));
  }

  private void clearOf(Member member, String what) {
    clear(
        cachesOf(member),
        CacheCounts.Clear.FAILURE,
        member.id() + " " + what + ", and its last evictions may be lost");
  }

  private synchronized void clear(String announced, CacheCounts.Clear reason, String why) {
    List<String> names =
        caches.inUse().stream()
            .filter(name -> announced.contains(ANY) || announced.contains(hash(name)))
            .sorted()
            .toList();
    for (String name : names) {
      caches.applyWithoutWaiting(Eviction.clear(name));
      caches.counts().count(reason);
    }
    if (!names.isEmpty() && logLines.take(now(), 1)) {
      log.info(
          "{}. Cleared the caches {}",
          why,
          names.size() > MAX_ANNOUNCED
              ? "of " + SharedCaches.PROPERTY
              : OneLine.of(names.toString()));
    }
  }

  private static String cachesOf(Member member) {
    return member.state().getOrDefault(STATE_KEY, "");
  }

  private static String hash(String name) {
    return HexFormat.of().toHexDigits((short) name.hashCode());
  }
}
