package io.gossip.addon.table.protocol;

import io.gossip.wire.TableEntry;
import io.gossip.wire.TableName;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One copy of a table: the winning write of each key. Copies that got the same entries in any order
 * are equal. Not thread-safe.
 */
public final class Table {
  /** Writers keep to a quarter of this, but the sides of a partition may each have used that. */
  public static final int MOST_VALUES = 4_000;

  /** Deletions are kept by count and not by time, so that no clock decides about them. */
  public static final int MOST_DELETIONS = 1_000;

  private static final Comparator<TableEntry> OLDEST_FIRST =
      Comparator.comparingLong(TableEntry::stamp).thenComparing(TableEntry::key);

  private final TableName name;
  private final Map<String, TableEntry> byKey = new TreeMap<>();
  private final TreeMap<Long, TableEntry> byHash = new TreeMap<>(Long::compareUnsigned);
  private final TreeSet<TableEntry> values = new TreeSet<>(OLDEST_FIRST);
  private final TreeSet<TableEntry> deletions = new TreeSet<>(OLDEST_FIRST);
  private final Runnable onLimit;
  private long root;
  private @Nullable Map<String, String> snapshot;

  /**
   * Creates an empty table. It calls {@code onLimit} when it drops its oldest entry for lack of
   * room.
   */
  public Table(TableName name, Runnable onLimit) {
    this.name = name;
    this.onLimit = onLimit;
  }

  /** Adds an entry if it wins, and returns whether the table has changed. */
  public boolean merge(TableEntry entry) {
    TableEntry held = byKey.get(entry.key());
    if (!entry.winsAgainst(held)) {
      return false;
    }
    long before = root;
    snapshot = null;
    if (held != null) {
      remove(held);
    }
    add(entry);
    if (values.size() > MOST_VALUES || deletions.size() > MOST_DELETIONS) {
      remove(kindOf(entry).first());
      onLimit.run();
    }
    return root != before;
  }

  /** Returns an unsigned write that wins against what this copy holds, whatever the clock says. */
  public TableEntry next(String key, @Nullable String value, long millis, String writer) {
    TableEntry held = byKey.get(key);
    // A new deletion must not be the next one that is dropped.
    long stamp =
        value == null && deletions.size() == MOST_DELETIONS && millis <= deletions.first().stamp()
            ? deletions.last().stamp() + 1
            : millis;
    return held == null
        ? new TableEntry(name, key, value, stamp, writer, List.of(), null)
        : held.next(value, stamp, writer);
  }

  public TableName name() {
    return name;
  }

  /** Returns the sum of the hashes of the entries; 0 if there are none. */
  public long root() {
    return root;
  }

  public @Nullable TableEntry find(String key) {
    return byKey.get(key);
  }

  /** Returns a copy of the entries, ordered by key. */
  public List<TableEntry> entries() {
    return List.copyOf(byKey.values());
  }

  /** Returns the keys that have values, in order. Unmodifiable, and the same until a change. */
  public Map<String, String> values() {
    if (snapshot == null) {
      Map<String, String> copy = new TreeMap<>();
      values.forEach(entry -> copy.put(entry.key(), Objects.requireNonNull(entry.value())));
      snapshot = Collections.unmodifiableMap(copy);
    }
    return snapshot;
  }

  /** Returns the entries with hashes in this range, by hash. */
  public Map<Long, TableEntry> between(long from, long to) {
    return Collections.unmodifiableMap(byHash.subMap(from, true, to, true));
  }

  private void add(TableEntry entry) {
    long hash = entry.hash();
    byKey.put(entry.key(), entry);
    byHash.put(hash, entry);
    kindOf(entry).add(entry);
    root += hash;
  }

  private void remove(TableEntry entry) {
    long hash = entry.hash();
    byKey.remove(entry.key());
    byHash.remove(hash);
    kindOf(entry).remove(entry);
    root -= hash;
  }

  private SortedSet<TableEntry> kindOf(TableEntry entry) {
    return entry.value() == null ? deletions : values;
  }
}
