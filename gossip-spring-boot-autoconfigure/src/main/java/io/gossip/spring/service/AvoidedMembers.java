package io.gossip.spring.service;

import java.util.Map;

/**
 * Members that a caller avoids for a time, as of one moment. Immutable. As long as the members are
 * the same, so is the object.
 *
 * @param <K> what names a member
 * @param until when each member is called normally again, in nanoseconds
 * @param firstEnd the earliest of these times
 */
public record AvoidedMembers<K>(Map<K, Long> until, long firstEnd) {

  /** Returns an empty set of members. */
  public static <K> AvoidedMembers<K> none() {
    return new AvoidedMembers<>(Map.of(), 0);
  }

  /** Returns these members. Their times are those of the clock that shows {@code now}. */
  public static <K> AvoidedMembers<K> of(Map<K, Long> until, long now) {
    long rest = until.values().stream().mapToLong(end -> end - now).min().orElse(0);
    return until.isEmpty() ? none() : new AvoidedMembers<>(Map.copyOf(until), now + rest);
  }

  /** Returns whether this member is avoided. */
  public boolean contains(K member) {
    return until.containsKey(member);
  }

  /** Returns whether no member is avoided. */
  public boolean isEmpty() {
    return until.isEmpty();
  }

  /** Returns the number of avoided members. */
  public int size() {
    return until.size();
  }

  /** Returns whether the time of at least one member is over. */
  public boolean isOver(long now) {
    return !until.isEmpty() && firstEnd - now <= 0;
  }
}
