package io.gossip.swim.view;

import io.gossip.membership.TrailEntry;
import io.gossip.membership.TrailEntry.Step;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;

/** The evidence trail of one member: the latest entries for and against it, the oldest first. */
final class Trail {

  private static final CompactTrailEntry[] NONE = {};

  private final int capacity;
  private CompactTrailEntry[] entries = NONE;

  /** Creates an empty trail that keeps at most {@code capacity} entries. */
  Trail(int capacity) {
    this.capacity = capacity;
  }

  /**
   * Adds an entry. A postponement that goes on stays one entry. If the trail is full, one entry is
   * removed: the oldest one that repeats an earlier entry and is itself repeated later, so that the
   * first signs stay. If there is no such entry, the oldest one is removed.
   */
  void add(CompactTrailEntry entry) {
    int size = entries.length;
    if (size > 0
        && entry.note().step() == Step.PUT_OFF
        && entries[size - 1].note() == entry.note()) {
      entries[size - 1] = entry; // lists returned earlier do not use this array
    } else if (size < capacity) {
      entries = Arrays.copyOf(entries, size + 1);
      entries[size] = entry;
    } else {
      int removed = indexOfRepeated(entry);
      System.arraycopy(entries, removed + 1, entries, removed, size - removed - 1);
      entries[size - 1] = entry;
    }
  }

  /**
   * Returns the index of the oldest entry that is neither the first nor the last of its kind; 0 if
   * there is none.
   */
  private int indexOfRepeated(CompactTrailEntry next) {
    int start = entries.length;
    while (start > 0 && !entries[start - 1].endsEarlierEvidence()) {
      start--;
    }
    for (int i = start + 1; i < entries.length; i++) {
      if (isAmong(entries[i], start, i)
          && (entries[i].repeats(next) || isAmong(entries[i], i + 1, entries.length))) {
        return i;
      }
    }
    return 0;
  }

  private boolean isAmong(CompactTrailEntry entry, int from, int to) {
    for (int i = from; i < to; i++) {
      if (entries[i].repeats(entry)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the time of the first sign against the member since {@code after}, and since the last
   * entry that settled earlier signs; {@code now} if there is none.
   */
  long firstSign(long after, long now) {
    long first = now;
    for (int i = entries.length - 1;
        i >= 0 && entries[i].at() > after && !entries[i].endsEarlierEvidence();
        i--) {
      first = Math.min(first, Math.max(after, entries[i].began()));
    }
    return first;
  }

  /** Returns all entries, as seen at this time. They are put into words only when they are read. */
  List<TrailEntry> entriesAt(long now) {
    return new Told(now, entries.clone());
  }

  private static final class Told extends AbstractList<TrailEntry> {
    private final long now;
    private final CompactTrailEntry[] entries;

    Told(long now, CompactTrailEntry[] entries) {
      this.now = now;
      this.entries = entries;
    }

    @Override
    public TrailEntry get(int index) {
      return entries[index].toTrailEntry(now);
    }

    @Override
    public int size() {
      return entries.length;
    }
  }
}
