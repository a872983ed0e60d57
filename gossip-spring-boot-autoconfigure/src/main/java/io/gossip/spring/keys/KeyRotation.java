package io.gossip.spring.keys;

import io.gossip.crypto.Key;
import io.gossip.crypto.Keyring;
import io.gossip.membership.Member;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Changes a key ring in steps, so that all members can always read each other's packets: a new key
 * is added at once, becomes the primary key when all members hold it, and an old key is removed
 * when no member has encrypted with it for a while. Each member does this on its own, based on the
 * keys that the others announce. If a process that lacks the new key returns while the old one is
 * kept, the old one becomes the primary key again, until a process comes that has only the new one.
 * Not thread-safe.
 */
final class KeyRotation {

  /**
   * The state of a change.
   *
   * @param ring the current key ring
   * @param done whether the ring holds the wanted keys and no others
   * @param waitingFor ids of members that the change waits for, at most {@value #MAX_NAMED}
   * @param reason what the change waits for, as text; empty when done
   */
  record Stage(Keyring ring, boolean done, List<String> waitingFor, String reason) {}

  private static final int MAX_NAMED = 10;

  private final long retireNanos;
  private final Map<Integer, Long> unusedSince = new HashMap<>();
  private final Stragglers stragglers;
  private List<Key> wanted;

  /** Whether the first of the wanted keys has been the primary key since it is wanted. */
  private boolean wasSwitched = true;

  /**
   * Creates the rotation. The keys of this ring are the wanted ones.
   *
   * @param retireAfter how long no member must have encrypted with a key before it is removed: as
   *     long as a member may be away and return with that key
   */
  KeyRotation(Keyring ring, Duration retireAfter, Stragglers stragglers) {
    this.stragglers = stragglers;
    this.wanted = ring.keys();
    this.retireNanos = retireAfter.toNanos();
  }

  /** Returns the keys that the ring should hold. */
  List<Key> wanted() {
    return wanted;
  }

  /** Sets the keys that the ring should hold, the primary key first. */
  void setWantedKeys(Keyring ring) {
    wasSwitched &= ring.primary().equals(wanted.get(0));
    wanted = ring.keys();
  }

  /**
   * Changes the ring as far as possible now.
   *
   * @param others the active members except this one
   */
  Stage advance(Keyring ring, List<Member> others, long now) {
    stragglers.observe(ring, key -> isUsed(key, ring, others), now);
    Keyring held = hold(retire(ring, others, now));
    Key primary = wanted.get(0);
    if (held.find(primary.id()) == null) {
      return waiting(
          held, List.of(), "the key ring is full, so " + primary + " cannot be added yet");
    }
    boolean isNeeded = wasSwitched && stragglers.need(primary, now);
    List<Member> behind = others.stream().filter(m -> !holds(m, primary)).toList();
    if (!behind.isEmpty() && !isNeeded) {
      stragglers.haveJoined();
      Key common = heldByAll(held.keys(), others);
      Key best = common != null ? common : wasSwitched ? primary : held.primary();
      if (!best.equals(primary)) {
        return waiting(held.promote(best.id()), behind, "not all members hold " + primary + " yet");
      }
    }
    Key missed =
        heldByAll(
            held.keys().stream()
                .filter(key -> !key.equals(primary) && stragglers.need(key, now))
                .toList(),
            others);
    if (missed != null && !isNeeded) {
      return waiting(
          held.promote(missed.id()), List.of(), "a process that is no member still uses " + missed);
    }
    held = held.promote(primary.id());
    wasSwitched = true;
    if (held.keys().size() > wanted.size()) {
      return waiting(
          held,
          users(held, others),
          "old keys are kept until no member has used them for gossip.encryption.retire-after");
    }
    return new Stage(held, true, List.of(), "");
  }

  private Keyring hold(Keyring ring) {
    Keyring held = ring;
    for (Key key : wanted) {
      if (held.find(key.id()) == null && held.keys().size() < Keyring.MAX_KEYS) {
        held = held.with(key);
      }
    }
    return held;
  }

  private Keyring retire(Keyring ring, List<Member> others, long now) {
    Keyring left = ring;
    for (Key key : ring.keys()) {
      if (isUsed(key, ring, others) || wanted.contains(key)) {
        unusedSince.remove(key.id());
      } else if (now - unusedSince.computeIfAbsent(key.id(), id -> now) >= retireNanos) {
        left = left.remove(key.id());
        unusedSince.remove(key.id());
      }
    }
    return left;
  }

  private List<Member> users(Keyring held, List<Member> others) {
    List<Member> users = new ArrayList<>();
    for (Key key : held.keys()) {
      if (!wanted.contains(key)) {
        others.stream().filter(m -> uses(m, key) && !users.contains(m)).forEach(users::add);
      }
    }
    return users;
  }

  private static boolean isUsed(Key key, Keyring ring, List<Member> others) {
    return key.equals(ring.primary()) || others.stream().anyMatch(m -> uses(m, key));
  }

  private static @Nullable Key heldByAll(List<Key> keys, List<Member> others) {
    return keys.stream()
        .filter(key -> others.stream().allMatch(m -> holds(m, key)))
        .findFirst()
        .orElse(null);
  }

  private static boolean holds(Member member, Key key) {
    return MemberKeys.of(member).contains(key.idText());
  }

  /** Returns whether a member encrypts with this key. */
  private static boolean uses(Member member, Key key) {
    List<String> ids = MemberKeys.of(member);
    return !ids.isEmpty() && ids.get(0).equals(key.idText());
  }

  private static Stage waiting(Keyring ring, List<Member> members, String reason) {
    return new Stage(
        ring,
        false,
        members.stream().limit(MAX_NAMED).map(member -> member.id().value()).toList(),
        reason);
  }
}
