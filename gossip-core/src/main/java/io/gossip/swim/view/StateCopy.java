package io.gossip.swim.view;

import io.gossip.wire.Limits;
import io.gossip.wire.PacketWriter;
import io.gossip.wire.Signature;
import io.gossip.wire.Update;
import io.gossip.wire.Utf8;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A copy of a member's state at one version, as far as it is known. Immutable. */
public final class StateCopy {
  static final StateCopy EMPTY = new StateCopy(List.of(), 0, null);

  private final List<Update.Entry> entries;
  private final long purged;
  private final @Nullable Signature signature;
  private @Nullable Map<String, String> valuesByKey;

  /**
   * Creates a copy.
   *
   * @param entries one entry for each key, deletions included, ordered by version
   * @param purged deletions up to this version may be missing among the entries
   * @param signature the owner's signature; {@code null} if there is none
   */
  private StateCopy(List<Update.Entry> entries, long purged, @Nullable Signature signature) {
    this.entries = entries;
    this.purged = purged;
    this.signature = signature;
  }

  /** Creates a copy without a signature. */
  StateCopy(List<Update.Entry> entries, long purged) {
    this(entries, purged, null);
  }

  /** Returns the same copy with this signature. */
  public StateCopy signed(@Nullable Signature newSignature) {
    StateCopy copy = new StateCopy(entries, purged, newSignature);
    copy.valuesByKey = valuesByKey;
    return copy;
  }

  /** Returns the owner's signature of this copy; {@code null} if there is none. */
  @Nullable
  public Signature signature() {
    return signature;
  }

  public List<Update.Entry> entries() {
    return entries;
  }

  long purged() {
    return purged;
  }

  /**
   * Returns the version of the newest entry; 0 if there are no entries. It is always above {@code
   * purged}, or both are 0.
   */
  public long version() {
    return entries.isEmpty() ? 0 : entries.get(entries.size() - 1).version();
  }

  /** Returns the values by key, without deletions and ordered by key; always the same object. */
  Map<String, String> valuesByKey() {
    Map<String, String> known = valuesByKey;
    if (known == null) {
      Map<String, String> sorted = new TreeMap<>();
      for (Update.Entry entry : entries) {
        if (entry.value() != null) {
          sorted.put(entry.key(), entry.value());
        }
      }
      known = sorted.isEmpty() ? Collections.emptyMap() : Collections.unmodifiableMap(sorted);
      valuesByKey = known;
    }
    return known;
  }

  /**
   * Returns this copy. If its values equal those of the other copy, both return the same map from
   * now on.
   */
  StateCopy reusingValuesOf(StateCopy other) {
    if (valuesByKey().equals(other.valuesByKey())) {
      valuesByKey = other.valuesByKey();
    }
    return this;
  }

  /** Returns the deleted keys whose deletion is not purged yet. */
  Set<String> deletions() {
    Set<String> deletions = new LinkedHashSet<>();
    for (Update.Entry entry : entries) {
      if (entry.value() == null) {
        deletions.add(entry.key());
      }
    }
    return deletions;
  }

  /** Returns a copy in which these newer entries replace those with the same keys. */
  StateCopy with(List<Update.Entry> newer) {
    Set<String> superseded = new LinkedHashSet<>();
    for (Update.Entry entry : newer) {
      superseded.add(entry.key());
    }
    List<Update.Entry> result = new ArrayList<>(entries.size() + newer.size());
    for (Update.Entry entry : entries) {
      if (!superseded.contains(entry.key())) {
        result.add(entry);
      }
    }
    result.addAll(newer);
    return new StateCopy(Collections.unmodifiableList(result), purged);
  }

  /**
   * Returns a copy without the deletions up to a version, which must be below the version of this
   * copy.
   */
  StateCopy purgedTo(long version) {
    if (version <= purged) {
      return this;
    }
    List<Update.Entry> result = new ArrayList<>(entries.size());
    for (Update.Entry entry : entries) {
      if (entry.value() != null || entry.version() > version) {
        result.add(entry);
      }
    }
    return new StateCopy(Collections.unmodifiableList(result), version, signature);
  }

  /**
   * Returns the oldest deletion that may be purged; {@code null} if there is none. The newest entry
   * is never purged, because it shows the version.
   */
  Update.@Nullable Entry oldestDeletion() {
    for (int i = 0; i < entries.size() - 1; i++) {
      if (entries.get(i).value() == null) {
        return entries.get(i);
      }
    }
    return null;
  }

  /**
   * Returns an update with the entries above a version, as many as fit into {@code maxBytes};
   * {@code null} if there are none or not even one fits. A signature is not counted in {@code
   * maxBytes}.
   *
   * @param target see {@link Update.State}
   */
  Update.@Nullable State run(long handle, long from, long target, int maxBytes) {
    int start = 0;
    while (start < entries.size() && entries.get(start).version() <= from) {
      start++;
    }
    RunSize size = new RunSize(maxBytes);
    int end = start;
    while (end < entries.size() && size.add(entries.get(end))) {
      end++;
    }
    if (start == end) {
      return null;
    }
    long to = entries.get(end - 1).version();
    return new Update.State(
        handle,
        from,
        to,
        target,
        purged,
        entries.subList(start, end),
        to == version() ? signature : null);
  }

  /**
   * Returns an update with the newest entries, as many as fit into {@code maxBytes}; {@code null}
   * if there are none or not even one fits. If all entries fit and deletions were purged, the
   * update is a reset, which helps a receiver that has missed the purged deletions.
   */
  Update.@Nullable State newest(long handle, int maxBytes) {
    RunSize size = new RunSize(maxBytes);
    int start = entries.size();
    while (start > 0 && size.add(entries.get(start - 1))) {
      start--;
    }
    if (start == entries.size()) {
      return null;
    }
    long from = start == 0 ? 0 : entries.get(start - 1).version();
    long target = start == 0 && purged > 0 ? version() : 0;
    return new Update.State(
        handle, from, version(), target, purged, entries.subList(start, entries.size()), signature);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof StateCopy copy
        && purged == copy.purged
        && entries.equals(copy.entries)
        && Objects.equals(signature, copy.signature);
  }

  @Override
  public int hashCode() {
    return Long.hashCode(31 * version() + purged) + entries.hashCode();
  }

  /** The space that is left in a state update. */
  private static final class RunSize {
    private int bytes;
    private int textBytes = Limits.STATE_BYTES;
    private int count = Limits.STATE_KEYS;

    RunSize(int maxBytes) {
      bytes = maxBytes - PacketWriter.STATE_OVERHEAD;
    }

    boolean add(Update.Entry entry) {
      String value = entry.value();
      int text = Utf8.length(entry.key()) + (value == null ? 0 : Utf8.length(value));
      bytes -= PacketWriter.sizeOf(entry);
      textBytes -= text;
      count--;
      return bytes >= 0 && textBytes >= 0 && count >= 0;
    }
  }
}
