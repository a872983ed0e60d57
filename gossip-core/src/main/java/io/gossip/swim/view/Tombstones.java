package io.gossip.swim.view;

import io.gossip.membership.MemberStatus;
import io.gossip.membership.NodeId;
import io.gossip.swim.SwimStats;
import io.gossip.wire.Signature;
import io.gossip.wire.Update;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The tombstones of forgotten members, so that old news does not bring them back. Their number is
 * limited: the oldest are removed first.
 */
public final class Tombstones {

  /**
   * The end of one process of a member.
   *
   * @param id the member's id; {@code null} if only its handle was ever heard
   * @param generation the generation that ended; 0 if not known
   * @param incarnation the last incarnation; unsigned
   * @param status DEAD or LEFT
   * @param time when this node recorded the end
   * @param signature the member's own signature that it has left; {@code null} if there is none
   */
  public record Tombstone(
      long handle,
      @Nullable NodeId id,
      long generation,
      int incarnation,
      MemberStatus status,
      long time,
      @Nullable Signature signature) {

    /** Creates a tombstone without a signature. */
    public Tombstone(
        long handle,
        @Nullable NodeId id,
        long generation,
        int incarnation,
        MemberStatus status,
        long time) {
      this(handle, id, generation, incarnation, status, time, null);
    }

    /** Returns a tombstone of the same process, which has ended later than was known here. */
    public Tombstone later(int incarnation, MemberStatus status, long time) {
      return new Tombstone(handle, id, generation, incarnation, status, time);
    }

    /** Returns the news that the member has left; the status must be LEFT. */
    public Update.Left left() {
      return new Update.Left(handle, incarnation, signature);
    }
  }

  private final int capacity;
  private final SwimStats stats;
  private final Map<Long, Tombstone> byHandle = new LinkedHashMap<>();
  private final Map<NodeId, Tombstone> newestById = new TreeMap<>();

  /** The latest processes that the application has not accepted. */
  private final Set<Long> filtered = new LinkedHashSet<>();

  public Tombstones(int capacity, SwimStats stats) {
    this.capacity = capacity;
    this.stats = stats;
  }

  public void add(Tombstone tombstone) {
    remove(tombstone.handle);
    if (byHandle.size() >= capacity) {
      remove(byHandle.keySet().iterator().next());
      stats.add(SwimStats.Counter.TOMBSTONES_DROPPED);
    }
    byHandle.put(tombstone.handle, tombstone);
    NodeId id = tombstone.id;
    if (id != null) {
      Tombstone newest = newestById.get(id);
      if (newest == null || newest.generation <= tombstone.generation) {
        newestById.put(id, tombstone);
      }
    }
  }

  @Nullable
  public Tombstone find(long handle) {
    return byHandle.get(handle);
  }

  /** Returns the highest generation of this id that is known to have ended; 0 for none. */
  public long endedGeneration(NodeId id) {
    Tombstone newest = newestById.get(id);
    return newest == null ? 0 : newest.generation;
  }

  public void remove(long handle) {
    Tombstone removed = byHandle.remove(handle);
    if (removed != null && removed.id != null && removed.equals(newestById.get(removed.id))) {
      newestById.remove(removed.id);
    }
  }

  /** Removes the tombstones that were recorded before {@code time}, and returns them. */
  public List<Tombstone> removeBefore(long time) {
    List<Tombstone> removed = new ArrayList<>();
    Iterator<Tombstone> oldestFirst = byHandle.values().iterator();
    while (oldestFirst.hasNext()) {
      Tombstone tombstone = oldestFirst.next();
      if (tombstone.time >= time) {
        break;
      }
      oldestFirst.remove();
      removed.add(tombstone);
      if (tombstone.id != null && tombstone.equals(newestById.get(tombstone.id))) {
        newestById.remove(tombstone.id);
      }
    }
    return removed;
  }

  public void addFiltered(long handle) {
    if (filtered.add(handle) && filtered.size() > capacity) {
      filtered.remove(filtered.iterator().next());
      stats.add(SwimStats.Counter.TOMBSTONES_DROPPED);
    }
  }

  /** Returns the handles of the members that the application has refused. */
  public Set<Long> filtered() {
    return Collections.unmodifiableSet(filtered);
  }

  public int size() {
    return byHandle.size();
  }
}
