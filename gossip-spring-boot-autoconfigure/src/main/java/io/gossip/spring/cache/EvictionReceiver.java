package io.gossip.spring.cache;

import io.gossip.MembershipListener;
import io.gossip.membership.Identity;
import io.gossip.membership.Member;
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
import java.util.concurrent.TimeUnit;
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

  /** Members that fail within this time may be behind the same cut. */
  private static final long SAME_CUT_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** The time in which the others behind a cut follow the first that returns. */
  private static final Duration RETURN = Duration.ofMillis(1_500);

  private static final Duration SECOND_LEVEL_DELAY = Duration.ofSeconds(1);

  private record Lost(Member member, long at) {}

  private final SharedCaches caches;

  /** The failed members, as long as the node remembers them. */
  private final Map<NodeId, Lost> lost = new HashMap<>();

  private final TokenBucket logLines = new TokenBucket(10, 1.0 / 6);
  private final long createdAt;

  /** Processes that this node knew before it was last alone. */
  private Set<Identity> known = Set.of();

  EvictionReceiver(SharedCaches caches) {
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
    clear(ANY, CacheCounts.Clear.MISSED, missed.description());
  }

  /**
   * A member that dies between its commit and its message leaves no gap that others could see.
   * Behind a cut, that may happen long after it was declared dead, so the end of a cut clears, too,
   * unless the same processes are back.
   */
  @Override
  public synchronized void onEvent(MembershipEvent event, Membership view) {
    Member member = event.member();
    if (event instanceof MembershipEvent.Failed) {
      lost.put(member.id(), new Lost(member, now()));
      clearOf(member, "has failed");
    } else if (event instanceof MembershipEvent.Joined) {
      Lost before = lost.remove(member.id());
      if (before != null) {
        returned(before, member);
      }
    } else if (event instanceof MembershipEvent.Forgotten) {
      lost.remove(member.id());
    } else if (event instanceof MembershipEvent.Restarted restarted) {
      clearOf(restarted.previous(), "has restarted without leaving");
    } else if (event instanceof MembershipEvent.Isolated) {
      known =
          view.members().stream()
              .filter(other -> !other.id().equals(member.id()))
              .map(Member::identity)
              .collect(Collectors.toSet());
    } else if (event instanceof MembershipEvent.Connected && !isBackWithAll(view)) {
      clear(ANY, CacheCounts.Clear.MISSED, "This node was alone, and has got contact");
    }
  }

  @Override
  public synchronized void onResync(Membership view, int dropped) {
    lost.clear();
    known = Set.of();
    if (dropped > 0) {
      clear(
          ANY,
          CacheCounts.Clear.FAILURE,
          "Member events were dropped, and a failure may be among them");
    }
  }

  private void returned(Lost before, Member member) {
    if (before.member.generation() != member.generation()) {
      clearOf(before.member, "is back as a new process");
      return;
    }
    known = Set.of(member.identity());
    if (!lost.isEmpty()) {
      caches.timer.accept(() -> clearOfMissing(before.at), RETURN);
    }
  }

  private synchronized void clearOfMissing(long cutAt) {
    for (Lost each : List.copyOf(lost.values())) {
      if (Math.abs(each.at - cutAt) < SAME_CUT_NANOS) {
        lost.remove(each.member.id());
        clearOf(each.member, "has not returned with the others");
      }
    }
  }

  private long now() {
    return caches.clock.getAsLong() - createdAt;
  }

  private boolean isBackWithAll(Membership view) {
    Set<Identity> present =
        view.members().stream().map(Member::identity).collect(Collectors.toSet());
    return lost.values().stream().allMatch(each -> present.contains(each.member.identity()))
        && (!lost.isEmpty() || !Collections.disjoint(known, present));
  }

  private void clearOf(Member member, String what) {
    clear(
        member.state().getOrDefault(STATE_KEY, ""),
        CacheCounts.Clear.FAILURE,
        member.id() + " " + what + ", and its last evictions may be lost");
  }

  private synchronized void clear(String announced, CacheCounts.Clear reason, String why) {
    List<String> names =
        caches.inUse().stream()
            .filter(name -> announced.equals(ANY) || announced.contains(hash(name)))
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

  private static String hash(String name) {
    return HexFormat.of().toHexDigits((short) name.hashCode());
  }
}
