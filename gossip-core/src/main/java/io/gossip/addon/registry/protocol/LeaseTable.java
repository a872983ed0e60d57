package io.gossip.addon.registry.protocol;

import io.gossip.wire.LeaseEntry;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * This node's copy of the leases. An expired lease stays listed for a while, as a suspected member
 * does, so that a keeper that knows better can refute the expiry.
 */
public final class LeaseTable {
  /**
   * The limits for writers. A table takes twice as much, because each side of a cut may use them.
   */
  public static final int MOST_LEASES = 10_000;

  public static final int MOST_BYTES = 32 << 20;

  private static final int LEAST_GRACE_SECONDS = 5;
  private static final int ENDED_SECONDS = 3_600;
  private static final int MOST_ENDED_BYTES = 8 << 20;

  /**
   * After this time a table counts as whole, because the only member that could say so may be gone.
   */
  private static final int WHOLE_SECONDS = 60;

  private record Ended(LeaseRow row, long at) {}

  private final Map<String, LeaseRow> listed = new LinkedHashMap<>();
  private final Map<String, Long> graceEnds = new LinkedHashMap<>();
  private final Map<String, Ended> ended = new LinkedHashMap<>(); // the oldest first
  private final Set<String> changed = new LinkedHashSet<>();
  private long listedBytes;
  private long endedBytes;
  private long second;
  private long listedSeconds;
  private int heldSeconds;

  LeaseTable() {}

  /** Returns whether {@link #merge} would change the table. */
  boolean isNews(LeaseEntry entry) {
    LeaseRow row = find(entry.key());
    if (!entry.isNote()) {
      return row == null || entry.winsAgainst(row.entry);
    }
    return row != null && entry.winsAgainst(row.noteEntry);
  }

  /** Returns whether the table would stay within {@code times} its limits, or not grow. */
  boolean hasRoomFor(LeaseEntry entry, int times) {
    LeaseRow row = listed.get(entry.key());
    int added = LeaseRow.bytesOf(entry) - (row == null ? 0 : LeaseRow.bytesOf(row.entry));
    if (entry.isNote() || added <= 0 || (row == null && !entry.isInForce())) {
      return true;
    }
    return listedBytes + added <= (long) times * MOST_BYTES
        && (row != null || listed.size() < times * MOST_LEASES);
  }

  /** Adds an entry that {@link #isNews}. */
  void merge(LeaseEntry entry) {
    String key = entry.key();
    LeaseRow before = find(key);
    boolean wasListed = listed.containsKey(key);
    if (entry.isNote()) {
      put(new LeaseRow(Objects.requireNonNull(before).entry, entry), wasListed);
      return;
    }
    boolean isInGrace = wasListed && entry.isExpired();
    graceEnds.remove(key);
    if (isInGrace) {
      graceEnds.put(key, second + 1 + Math.max(LEAST_GRACE_SECONDS, entry.seconds() / 2));
    }
    // The writer deletes the note of an ended lease, but a new member has never heard of it.
    LeaseEntry note =
        before == null || (!wasListed && before.hasNoteFromBefore(entry)) ? null : before.noteEntry;
    put(new LeaseRow(entry, note), entry.isInForce() || isInGrace);
  }

  /** Notes that this node has all leases of a cluster that has had some for {@code seconds}. */
  void isWholeSince(int seconds) {
    heldSeconds = listed.isEmpty() ? 0 : Math.max(heldSeconds, Math.min(seconds, ENDED_SECONDS));
  }

  /** Counts a second. Time in which this process stands still does not count. */
  void tick() {
    second++;
    for (String key : List.copyOf(graceEnds.keySet())) {
      if (graceEnds.remove(key, second)) {
        put(Objects.requireNonNull(listed.get(key)), false);
      }
    }
    listedSeconds = listed.isEmpty() ? 0 : listedSeconds + 1;
    isWholeSince(heldSeconds > 0 || listedSeconds > WHOLE_SECONDS ? heldSeconds + 1 : 0);
    forgetOldest();
  }

  /** Returns the keys whose listing may have changed since the last call. */
  List<String> takeChanged() {
    List<String> keys = List.copyOf(changed);
    changed.clear();
    return keys;
  }

  long second() {
    return second;
  }

  int heldSeconds() {
    return heldSeconds;
  }

  boolean isEmpty() {
    return listed.isEmpty() && ended.isEmpty();
  }

  Collection<LeaseRow> listed() {
    return listed.values();
  }

  @Nullable LeaseRow listed(String key) {
    return listed.get(key);
  }

  /** Also finds a lease that has ended lately. */
  @Nullable LeaseRow find(String key) {
    Ended over = ended.get(key);
    return over != null ? over.row : listed.get(key);
  }

  List<Long> sums(int buckets) {
    long[] sums = new long[buckets];
    listed.values().forEach(row -> sums[row.bucket(buckets)] += row.hash);
    return Arrays.stream(sums).boxed().toList();
  }

  /** Returns the keys of the leases that a member with these sums may lack. */
  List<String> differingFrom(List<Long> theirs) {
    int buckets = theirs.size();
    List<Long> own = sums(buckets);
    return listed.values().stream()
        .filter(row ->
            row.entry.isInForce()
                && !own.get(row.bucket(buckets)).equals(theirs.get(row.bucket(buckets))))
        .map(LeaseRow::key)
        .toList();
  }

  private void put(LeaseRow row, boolean isListed) {
    remove(row.key());
    changed.add(row.key());
    if (isListed) {
      listed.put(row.key(), row);
      listedBytes += LeaseRow.bytesOf(row.entry);
    } else {
      ended.put(row.key(), new Ended(row, second));
      endedBytes += LeaseRow.bytesOf(row.entry);
      forgetOldest();
    }
  }

  private void remove(String key) {
    LeaseRow row = listed.remove(key);
    Ended over = ended.remove(key);
    listedBytes -= row == null ? 0 : LeaseRow.bytesOf(row.entry);
    endedBytes -= over == null ? 0 : LeaseRow.bytesOf(over.row.entry);
  }

  /** A lease that returns because all have forgotten its end gets no renewal, and expires. */
  private void forgetOldest() {
    while (!ended.isEmpty()) {
      Ended oldest = ended.values().iterator().next();
      if (second - oldest.at < ENDED_SECONDS && endedBytes <= MOST_ENDED_BYTES) {
        return;
      }
      remove(oldest.row.key());
    }
  }
}
