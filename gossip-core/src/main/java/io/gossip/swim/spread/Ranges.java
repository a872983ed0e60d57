package io.gossip.swim.spread;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Divides the members into ranges of handles, and chooses the member that gets each range. A range
 * is valid within one region, so news crosses into each region once.
 */
final class Ranges {

  /**
   * A range, and the member that gets it.
   *
   * @param others the members in it, without that one
   */
  record Range(Peer member, long from, long to, int others) {
    static Range only(Peer member) {
      return new Range(member, member.handle, member.handle, 0);
    }
  }

  /** A member that has just joined or returned may not know the others yet. */
  private static final long NEWCOMER_NANOS = 1_000_000_000L;

  private final Kernel kernel;

  Ranges(Kernel kernel) {
    this.kernel = kernel;
  }

  /**
   * Returns the other members in this range and in the region of {@code neighbour}, ordered by
   * handle.
   */
  private List<Peer> members(Peer neighbour, long from, long to) {

    String region = regionOf(neighbour);
    List<Peer> members = new ArrayList<>();
    for (Peer peer : kernel.list.kept(from, to)) {
      if (takesPart(peer) && regionOf(peer).equals(region)) {
        members.add(peer);
      }
    }
    return members;
  }

  /** Returns one whole range for each other region. */
  List<Range> otherRegions(long now) {
    String own = regionOf(kernel.list.self());
    Map<String, List<Peer>> regions = new LinkedHashMap<>();
    for (int i = 0; i < kernel.list.activeCount(); i++) {
      Peer peer = kernel.list.active(i);
      String region = regionOf(peer);
      if (takesPart(peer) && !region.equals(own)) {
        regions.computeIfAbsent(region, name -> new ArrayList<>()).add(peer);
      }
    }
    List<Range> ranges = new ArrayList<>();
    for (List<Peer> members : regions.values()) {
      ranges.add(assign(now, members, 0, -1));
    }
    return ranges;
  }

  /**
   * Divides a range into about {@code parts} of equal size. They leave out {@code informed}, and no
   * handle between two members: the receiver may know a member that this node does not.
   */
  List<Range> divide(long now, Peer informed, long from, long to, int parts) {
    long handle = informed.handle;
    List<Peer> below = handle == from ? List.of() : members(informed, from, handle - 1);
    List<Peer> above = handle == to ? List.of() : members(informed, handle + 1, to);
    int size = (below.size() + above.size() + parts - 1) / parts;
    List<Range> ranges = new ArrayList<>();
    cut(now, below, from, handle - 1, size, ranges);
    cut(now, above, handle + 1, to, size, ranges);
    return ranges;
  }

  private void cut(long now, List<Peer> members, long from, long to, int size, List<Range> into) {
    for (int first = 0; first < members.size(); first += size) {
      int end = Math.min(members.size(), first + size);
      into.add(
          assign(
              now,
              members.subList(first, end),
              first == 0 ? from : members.get(first).handle,
              end == members.size() ? to : members.get(end).handle - 1));
    }
  }

  /** Chooses at random, so that all members share the work of a busy sender. */
  private Range assign(long now, List<Peer> members, long from, long to) {
    int start = kernel.random.nextInt(members.size());
    Peer best = members.get(start);
    for (int i = 1; i < members.size() && doubts(now, best) > 0; i++) {
      Peer other = members.get((start + i) % members.size());
      best = doubts(now, other) < doubts(now, best) ? other : best;
    }
    return new Range(best, from, to, members.size() - 1);
  }

  /** Returns 0 for a member that can be expected to pass news on, and more for others. */
  private static long doubts(long now, Peer peer) {
    return peer.status() == MemberStatus.ALIVE
        ? Math.max(0, peer.since + NEWCOMER_NANOS - now)
        : Long.MAX_VALUE;
  }

  private boolean takesPart(Peer peer) {
    return peer.isActive() && peer != kernel.list.self();
  }

  private static String regionOf(Peer peer) {
    String zone = peer.member.zone();
    return zone.substring(0, Math.max(0, zone.indexOf('/')));
  }
}
