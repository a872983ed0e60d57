package io.gossip.swim.view;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.wire.Limits;
import io.gossip.wire.UnreachableZone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The zones and regions of the view, with the number of their members. {@link MembershipList}
 * updates them when records change. A zone named {@code eu/a} belongs to the region {@code eu}.
 * Members without a zone are in none.
 */
public final class Zones {

  private static final int SWEEP_ABOVE = 1_000;
  private static final int MOST_DESCRIBED = 64;

  private final String own;
  private final Map<String, Zone> byName = new LinkedHashMap<>();
  private int suspects;

  Zones(String own) {
    this.own = own;
  }

  /** Adds an active member other than this node, as described by this record. */
  void add(Member member) {
    count(member, 1);
  }

  /** Removes an active member other than this node, as described by this record. */
  void remove(Member member) {
    count(member, -1);
  }

  private void count(Member member, int change) {
    int suspect = member.status() == MemberStatus.SUSPECT ? change : 0;
    suspects += suspect;
    if (member.zone().isEmpty()) {
      return;
    }
    Zone zone = byName.get(member.zone());
    if (zone == null) {
      zone = create(member.zone());
    }
    for (Zone each = zone; each != null; each = each.region) {
      each.members += change;
      each.suspects += suspect;
    }
  }

  private Zone create(String name) {
    if (byName.size() >= SWEEP_ABOVE) { // other members choose the names
      sweep();
    }
    int slash = name.indexOf('/');
    Zone region = null;
    if (slash > 0) {
      String regionName = name.substring(0, slash);
      region = byName.get(regionName);
      if (region == null) {
        boolean ownRegion = own.equals(regionName) || own.startsWith(regionName + "/");
        region = new Zone(regionName, null, ownRegion);
        byName.put(regionName, region);
      }
    }
    Zone zone = new Zone(name, region, own.equals(name) || own.startsWith(name + "/"));
    byName.put(name, zone);
    return zone;
  }

  private void sweep() {
    List<Zone> empty = new ArrayList<>();
    for (Zone zone : byName.values()) {
      if (zone.members == 0 && zone.state == Zone.State.CONNECTED) {
        empty.add(zone);
      }
    }
    for (Zone zone : empty) {
      // A region without members has no zone with members, so no zone keeps a removed region.
      byName.remove(zone.name);
    }
  }

  /** Returns the zone of a member; {@code null} if it has none. */
  @Nullable
  public Zone of(Member member) {
    return member.zone().isEmpty() ? null : byName.get(member.zone());
  }

  @Nullable
  public Zone named(String name) {
    return byName.get(name);
  }

  /**
   * Returns all zones that exist or existed recently, in the order in which they were first seen.
   */
  public Collection<Zone> all() {
    return byName.values();
  }

  /** Returns the names of the zones that are cut off, in alphabetical order. */
  public List<String> unreachable() {
    List<String> names = new ArrayList<>();
    for (Zone zone : byName.values()) {
      if (zone.members > 0 && zone.isUnreachable()) {
        names.add(zone.name);
      }
    }
    names.sort(null);
    return List.copyOf(names);
  }

  /**
   * Returns what another member is told of the zones that are cut off. A hold that has ended is
   * named for as long again, because members that began theirs later may still keep the zone.
   */
  public List<UnreachableZone> describeUnreachable(long now, Duration hold) {
    List<UnreachableZone> described = new ArrayList<>();
    for (Zone zone : byName.values()) {
      if (zone.isUnreachable()
          && now - zone.holdEnds < hold.toNanos()
          && described.size() < MOST_DESCRIBED) {
        long millis = Math.max(0, zone.holdEnds - now) / 1_000_000;
        described.add(
            new UnreachableZone(zone.name, zone.suspects, Math.min(millis, Limits.MAX_AGE_MILLIS)));
      }
    }
    return List.copyOf(described);
  }

  /** Returns the number of suspected members, whether they have a zone or not. */
  public int suspects() {
    return suspects;
  }
}
