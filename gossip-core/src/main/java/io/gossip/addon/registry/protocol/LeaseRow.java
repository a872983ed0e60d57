package io.gossip.addon.registry.protocol;

import io.gossip.registry.Lease;
import io.gossip.wire.Fields;
import io.gossip.wire.LeaseEntry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The winning write of a lease, and that of its note. Immutable. */
public final class LeaseRow implements Lease {
  /** What a row takes in memory beside its texts. */
  private static final int OVERHEAD = 256;

  /** The same for a field that the application has decoded. */
  private static final int FIELD_OVERHEAD = 64;

  /** Fields beyond these are metadata. The application keeps it in maps, so it counts twice. */
  private static final int USUAL_FIELDS = 32;

  final LeaseEntry entry;
  final @Nullable LeaseEntry noteEntry;

  /** Ended leases have 0, because each member forgets them at a time of its own. */
  final long hash;

  LeaseRow(LeaseEntry entry, @Nullable LeaseEntry noteEntry) {
    this.entry = entry;
    this.noteEntry = noteEntry;
    this.hash = entry.isInForce() ? entries().stream().mapToLong(LeaseEntry::hash).sum() : 0;
  }

  static int bytesOf(LeaseEntry entry) {
    int counted = entry.fields().count() + Math.max(0, entry.fields().count() - USUAL_FIELDS);
    return OVERHEAD + entry.key().length() + entry.fields().size() + counted * FIELD_OVERHEAD;
  }

  /** They travel together, so that no member lists a lease without its note. */
  List<LeaseEntry> entries() {
    return noteEntry == null ? List.of(entry) : List.of(entry, noteEntry);
  }

  boolean hasNote() {
    return noteEntry != null && noteEntry.isInForce();
  }

  /** Returns whether it has a note, and all of it was written before this entry. */
  boolean hasNoteFromBefore(LeaseEntry later) {
    return hasNote() && entries().stream().allMatch(each -> each.stamp() < later.stamp());
  }

  /** Returns whether it is listed only until its expiry is refuted or final. */
  public boolean isExpired() {
    return entry.isExpired();
  }

  int bucket(int buckets) {
    return (int) Long.remainderUnsigned(hash, buckets);
  }

  @Override
  public String key() {
    return entry.key();
  }

  @Override
  public Map<String, String> fields() {
    return entry.fields().toMap();
  }

  @Override
  public Map<String, String> note() {
    return (noteEntry == null ? Fields.NONE : noteEntry.fields()).toMap();
  }

  @Override
  public Duration duration() {
    return Duration.ofSeconds(entry.seconds());
  }

  @Override
  public long writtenAt() {
    return entry.stamp();
  }

  @Override
  public String toString() {
    return entries().toString();
  }
}
