package io.gossip.swim.detect;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import io.gossip.swim.view.Suspicion;
import io.gossip.swim.view.Zone;
import io.gossip.swim.view.Zone.State;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds out without new probes which zones could be cut off, which have just answered, and which
 * members fell silent together with a zone that is cut off.
 */
final class ZoneReachability {

  static final int LEAST_MEMBERS = 3;

  private static final int ANSWER_COUNTS_FOR = 3;
  private static final int CUT_SHOWS_WITHIN = 30;
  private static final int CRASH_COUNTS_FOR = 60;

  private final long interval;
  private final boolean holds;
  private final Kernel kernel;

  ZoneReachability(Kernel kernel) {
    this.kernel = kernel;
    this.interval = kernel.config.probeInterval().toNanos();
    this.holds = !kernel.config.partitionHold().isZero();
  }

  /**
   * Returns the zone that a member counts to: its own, or the region if its own is too small to
   * judge. {@code null} if the member has none that could be cut off.
   */
  @Nullable Zone of(Peer peer) {
    Zone zone = holds ? kernel.list.zones().of(peer.member) : null;
    while (zone != null && !canBeCutOff(zone)) {
      zone = zone.region;
    }
    return zone;
  }

  /**
   * Returns whether a zone is large enough and is not the whole cluster. This node may also be cut
   * off from other members of its own zone.
   */
  boolean canBeCutOff(Zone zone) {
    return zone.size() >= LEAST_MEMBERS && kernel.list.activeCount() > zone.size();
  }

  /** Returns whether the zone is known to be reachable without asking it. */
  boolean hasJustAnswered(long now, Zone zone) {
    return zone.mostAreSuspect()
        ? haveEnoughAnswered(now, zone)
        : zone.lastAnswer != Peer.NEVER && now - zone.lastAnswer <= interval + interval / 2;
  }

  /** Returns whether enough members of a zone have answered recently. */
  boolean haveEnoughAnswered(long now, Zone zone) {
    return zone.answeredAt != Peer.NEVER && now - zone.answeredAt <= ANSWER_COUNTS_FOR * interval;
  }

  /**
   * Returns whether a region has not answered recently, and none of its zones is held or given up.
   */
  boolean isSilent(long now, Zone region) {
    return !isAnyZoneHeld(region)
        && !hasJustAnswered(now, region)
        && !haveEnoughAnswered(now, region);
  }

  boolean isAnyZoneHeld(Zone region) {
    for (Zone zone : kernel.list.zones().all()) {
      if (zone.region == region && zone.isUnreachable()) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether neither the zone, nor its region, nor one of its zones is cut off. */
  boolean isOutsideKnownCuts(Zone zone) {
    return !zone.isUnreachable()
        && !(zone.region != null && zone.region.isUnreachable())
        && !isAnyZoneHeld(zone);
  }

  /**
   * Returns whether the member fell silent together with a zone that is cut off. It may then be on
   * the other side of the cut, whatever its own zone is. If the cut works in one direction only,
   * packets that were heard since then prove nothing, and the member's next probe may come much
   * later.
   */
  boolean fellSilentWithHeldZone(Peer peer, long suspectedAt) {
    for (Zone zone : kernel.list.zones().all()) {
      if (zone.state == State.HELD && peer.lastAnswer() < zone.since) {
        boolean isRecent = suspectedAt - zone.since <= CUT_SHOWS_WITHIN * interval;
        if (zone.isHeard || (isRecent && peer.lastHeard() < zone.since)) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Returns the other zones that have suspects and have not answered since this member was
   * suspected. They may be cut off, and the member with them.
   */
  List<Zone> otherSilentZones(Peer peer, long suspectedAt) {
    List<Zone> unheard = others(peer);
    unheard.removeIf(zone -> zone.suspects == 0 || zone.lastAnswer >= suspectedAt);
    return unheard;
  }

  /** Returns the zones that do not contain the member and are not known to be cut off. */
  List<Zone> others(Peer peer) {
    List<Zone> others = new ArrayList<>();
    for (Zone zone : kernel.list.zones().all()) {
      if (isOutsideKnownCuts(zone) && canBeCutOff(zone) && !isIn(zone, peer)) {
        others.add(zone);
      }
    }
    return others;
  }

  /**
   * Returns whether so many members of the peer's zone have crashed recently that few are left.
   * Then the members that refuse connections have crashed as well. Crashes that still wait for a
   * second observer count too.
   */
  boolean haveMostCrashed(long now, Peer peer) {
    Zone zone = of(peer);
    if (zone == null) {
      return false;
    }
    int dead = recentCrashes(now, zone);
    // The first check is cheap, and usually fails.
    return areMost(zone, dead, zone.suspects)
        && areMost(zone, dead, zone.suspects - silentMembers(zone));
  }

  private static boolean areMost(Zone zone, int dead, int accused) {
    return dead + accused >= Math.max(LEAST_MEMBERS, zone.size() - accused);
  }

  private int recentCrashes(long now, Zone zone) {
    int crashed = 0;
    for (int i = 0; i < kernel.list.departedCount(); i++) {
      Peer gone = kernel.list.departed(i);
      if (gone.status() == MemberStatus.DEAD
          && now - gone.since <= CRASH_COUNTS_FOR * interval
          && CrashQuorum.hasCrashEvidence(gone.charges())
          && isIn(zone, gone)) {
        crashed++;
      }
    }
    return crashed;
  }

  /**
   * Returns suspects of a zone whose hosts refused this node's connection; at most {@code most}.
   */
  List<Peer> suspectsThatRefused(Zone zone, int most) {
    List<Peer> refusing = new ArrayList<>();
    for (int i = 0; i < kernel.list.activeCount() && refusing.size() < most; i++) {
      Suspicion running = kernel.list.active(i).suspicion();
      if (running != null && running.isRefusedHere() && isIn(zone, kernel.list.active(i))) {
        refusing.add(kernel.list.active(i));
      }
    }
    return refusing;
  }

  /** Returns the number of members of a zone that are suspected without evidence of a crash. */
  int silentMembers(Zone zone) {
    int silent = 0;
    for (int i = 0; i < kernel.list.activeCount(); i++) {
      Peer peer = kernel.list.active(i);
      silent +=
          peer.status() == MemberStatus.SUSPECT && !isCrashed(peer) && isIn(zone, peer) ? 1 : 0;
    }
    return silent;
  }

  static boolean isCrashed(Peer peer) {
    Suspicion running = peer.suspicion();
    return running != null && running.crashObservers() > 0;
  }

  /** Returns whether a member other than this node is in the zone or region. */
  boolean isIn(Zone zone, Peer peer) {
    Zone its = peer == kernel.list.self() ? null : kernel.list.zones().of(peer.member);
    return its != null && (its == zone || its.region == zone);
  }
}
