package io.gossip.swim.detect;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.MembershipEvent;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.KeyedAlarms;
import io.gossip.swim.view.CompactTrailEntry.Note;
import io.gossip.swim.view.Peer;
import io.gossip.swim.view.Suspicion;
import io.gossip.swim.view.Zone;
import io.gossip.swim.view.Zone.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Distinguishes a zone that is cut off from members that have died. When several members of a zone
 * or region are silent and no other member there answers, the whole zone is declared unreachable at
 * once. For some time its members are not declared dead (ours).
 *
 * <p>A zone is checked when three of its members are suspected, and before one of them is declared
 * dead, unless a member has just answered a probe. The check probes some of its other members. If
 * too few answer, the zone is cut off. Each node decides this for itself, unless it has started
 * during the cut ({@link InheritedHolds}). Other packets do not count as answers: a cut may work in
 * one direction only. Suspicions with evidence of a crash do not count as silence: a kernel that
 * refuses a connection does answer.
 *
 * <p>A member that is suspected only because of its zone has status SUSPECT and no {@link
 * Suspicion}.
 */
public final class PartitionHold {

  private static final int LEAST_MEMBERS = ZoneReachability.LEAST_MEMBERS;
  private static final int ASKED_AT_A_TIME = 3;
  private static final int MAX_CHECKS = 3;
  private static final int MOST_REFUSING = 16;
  private static final int ANSWERS_COUNT_FOR = 10;

  private final long interval;
  private final long hold;
  private final Kernel kernel;
  private final ZoneReachability zones;
  private final MassCrash massCrash;
  private final List<Peer> questions = new ArrayList<>();
  private final KeyedAlarms<Zone> checks;
  private int heldZones;

  public PartitionHold(Kernel kernel) {
    this.kernel = kernel;
    this.interval = kernel.config.probeInterval().toNanos();
    this.hold = kernel.config.partitionHold().toNanos();
    this.checks = new KeyedAlarms<>(kernel.timers, this::check);
    this.massCrash = new MassCrash(kernel.config);
    this.zones = new ZoneReachability(kernel);
  }

  /** Returns whether the member's zone or region is unreachable: silence proves nothing then. */
  boolean covers(Peer peer) {
    if (heldZones == 0) {
      return false;
    }
    for (Zone zone = kernel.list.zones().of(peer.member); zone != null; zone = zone.region) {
      if (zone.state == State.HELD) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether the member is suspected only because its zone is unreachable. */
  public boolean holds(Peer peer) {
    return heldZones > 0
        && peer.status() == MemberStatus.SUSPECT
        && peer.suspicion() == null
        && covers(peer);
  }

  /** Returns the members to probe for an answer from their zones. Each is returned once. */
  public List<Peer> takeQuestions() {
    if (questions.isEmpty()) {
      return List.of();
    }
    List<Peer> taken = List.copyOf(questions);
    questions.clear();
    return taken;
  }

  /**
   * Returns whether a refused connection shows that the member's process has ended. A firewall
   * between two zones may refuse connections too. Then no member of the zone answers, and its
   * kernels close no watch links.
   */
  boolean showsCrash(long now, Peer peer) {
    long suspectedAt = suspectedAt(now, peer);
    return mustHaveEnded(now, peer)
        || (permitsDeath(now, peer, suspectedAt) && !mayBeCutOff(now, peer, suspectedAt));
  }

  /**
   * Returns whether the answers so far show that no cut lies between this node and the member.
   * Begins no check.
   */
  public boolean rulesOutCut(long now, Peer peer) {
    long suspectedAt = suspectedAt(now, peer);
    return hasZoneAnswered(now, peer, suspectedAt)
        && !fellSilentWithHeldZone(peer, suspectedAt)
        && otherSilentZones(peer, suspectedAt).isEmpty();
  }

  private static long suspectedAt(long now, Peer peer) {
    Suspicion running = peer.suspicion();
    return running == null ? now : running.startedAt();
  }

  /** Returns whether a refused connection shows a crash without a check of the zone. */
  public boolean mustHaveEnded(long now, Peer peer) {
    return zones.of(peer) == null
        || peer.hasClosedLinkSince(now - ANSWERS_COUNT_FOR * interval)
        || isInMassCrash(now, peer);
  }

  /**
   * Returns whether so many members have just been killed that a refusal by this one shows a crash
   * too.
   */
  boolean isInMassCrash(long now, Peer peer) {
    return (massCrash.isOn(now) && !covers(peer)) || zones.haveMostCrashed(now, peer);
  }

  /**
   * Returns whether this node is finding one crash after the other, which explains many suspects.
   */
  public boolean findsMassCrash(long now) {
    return massCrash.isOn(now);
  }

  /** Notes that the host of a member has refused the connection of a probe. */
  public void refused(long now, Peer peer) {
    if (peer.status() != MemberStatus.LEFT && !covers(peer)) {
      massCrash.refused(now, peer);
    }
  }

  /** Notes that this node has found the crash of one more member. */
  void crashFound(long now) {
    massCrash.crashFound(now);
  }

  /**
   * Returns whether the member's zone permits that the member is declared dead. Enough members of
   * the zone must have answered since the member was suspected. If not, a check of the zone begins.
   */
  boolean permitsDeath(long now, Peer peer, long suspectedAt) {
    Zone zone = zones.of(peer);
    if (zone == null || hasZoneAnswered(now, peer, suspectedAt)) {
      return true;
    }
    startCheck(now, zone);
    return false;
  }

  private boolean hasZoneAnswered(long now, Peer peer, long suspectedAt) {
    Zone zone = zones.of(peer);
    return zone == null
        || isGivenUp(zone)
        || (!covers(peer) && zones.haveEnoughAnswered(now, zone) && zone.answeredAt >= suspectedAt);
  }

  /**
   * Returns whether to believe other members that declare this one dead without evidence of a
   * crash. Not if most of its zone is silent: those members may be on the other side of a cut.
   */
  boolean believesDeath(long now, Peer peer) {
    Zone zone = zones.of(peer);
    return zone == null
        || isGivenUp(zone)
        || (!covers(peer) && (!zone.mostAreSuspect() || zones.haveEnoughAnswered(now, zone)));
  }

  /**
   * Returns whether the member became silent together with a zone that is or may be cut off. Then
   * the member may be on the other side of the cut, even if its own zone is not. Checks the zones
   * in doubt.
   */
  boolean mayBeCutOff(long now, Peer peer, long suspectedAt) {
    if (fellSilentWithHeldZone(peer, suspectedAt)) {
      return true;
    }
    List<Zone> unheard = otherSilentZones(peer, suspectedAt);
    for (int i = 0; i < unheard.size(); i++) {
      startCheck(now, unheard.get(i));
    }
    return !unheard.isEmpty();
  }

  private boolean fellSilentWithHeldZone(Peer peer, long suspectedAt) {
    return areSeveralSilent() && heldZones > 0 && zones.fellSilentWithHeldZone(peer, suspectedAt);
  }

  private List<Zone> otherSilentZones(Peer peer, long suspectedAt) {
    return areSeveralSilent() ? zones.otherSilentZones(peer, suspectedAt) : List.of();
  }

  private boolean areSeveralSilent() {
    return hold != 0 && kernel.list.zones().suspects() >= 2;
  }

  /**
   * Returns whether no third zone, without the member and without this node, has answered since the
   * member was suspected. Then this node or its zone may be cut off, and this member's silence may
   * be the first sign of it. Checks those zones.
   */
  boolean hearsNoOtherZone(long now, Peer peer, long suspectedAt) {
    if (hold == 0) {
      return false;
    }
    List<Zone> others = zones.others(peer);
    others.removeIf(zone -> zone.own);
    for (int i = 0; i < others.size(); i++) {
      if (others.get(i).lastAnswer >= suspectedAt) {
        return false;
      }
    }
    for (int i = 0; i < others.size(); i++) {
      startCheck(now, others.get(i));
    }
    return !others.isEmpty();
  }

  private static boolean isGivenUp(Zone zone) {
    return zone.state == State.GIVEN_UP
        || (zone.region != null && zone.region.state == State.GIVEN_UP);
  }

  /** Handles an accusation of the member, and checks its zone if the whole zone may be silent. */
  void suspected(long now, Peer peer) {
    Zone zone = zones.of(peer);
    if (zone != null
        && zone.state == State.CONNECTED
        && (zone.suspects >= LEAST_MEMBERS || zone.mostAreSuspect())
        && !covers(peer)
        && !isGivenUp(zone)
        && !zones.hasJustAnswered(now, zone)) {
      startCheck(now, zone);
    }
  }

  /**
   * Holds a zone that has never answered this node, because another member suspects all of it.
   * Probes follow at once: this node may reach what the other one does not.
   */
  void presumeUnreachable(long now, Zone zone, long holdEnds) {
    if (zone.lastAnswer == Peer.NEVER
        && zones.canBeCutOff(zone)
        && zones.isOutsideKnownCuts(zone)) {
      zone.enter(State.ASKED, now);
      declareUnreachable(now, zone, holdEnds);
      addQuestions(zone, ASKED_AT_A_TIME, true);
    }
  }

  private void startCheck(long now, Zone zone) {
    Zone asked = zoneOrRegion(now, zone);
    if (asked.state != State.CONNECTED) {
      return;
    }
    asked.enter(State.ASKED, now);
    probeSome(now, asked);
  }

  private void probeSome(long now, Zone asked) {
    addQuestions(asked, ASKED_AT_A_TIME, false);
    checks.of(asked).at(now + interval);
  }

  private void addQuestions(Zone asked, int count, boolean alsoSuspects) {
    questions.addAll(
        kernel.selector.pickRare(
            count,
            peer ->
                (alsoSuspects || peer.status() == MemberStatus.ALIVE) && zones.isIn(asked, peer)));
  }

  /**
   * Returns the region if all of it is silent, so that one cut is one event; otherwise the zone.
   */
  private Zone zoneOrRegion(long now, Zone zone) {
    Zone region = zone.region;
    return region != null && !region.own && zones.canBeCutOff(region) && zones.isSilent(now, region)
        ? region
        : zone;
  }

  // Conclusions

  /** Checks a zone that was asked or is unreachable. */
  private void check(Zone zone, long now) {
    if (zone.state == State.ASKED) {
      conclude(now, zone);
    } else if (zone.state == State.HELD && now >= zone.holdEnds) {
      zone.enter(State.GIVEN_UP, now);
      heldZones--;
      checks.of(zone).at(now + interval);
    } else if (zone.state != State.CONNECTED && zone.members > 0) {
      // In a large cluster the regular probes of its members may be hours away.
      addQuestions(zone, 1, true);
      checks
          .of(zone)
          .at(zone.state == State.HELD ? Math.min(now + interval, zone.holdEnds) : now + interval);
    }
  }

  private void conclude(long now, Zone zone) {
    if (kernel.isolation.graceUntil() > now
        || kernel.isolation.putsOffDeaths(now, kernel.list.activeCount())) {
      checks.of(zone).at(now + interval); // this node may be cut off itself
      return;
    }
    if (massCrash.isOn(now)) {
      probeSome(now, zone); // its members may be among the victims
      return;
    }
    Zone region = zone.region;
    if (region != null && region.state == State.HELD) {
      zone.enter(State.CONNECTED, now); // the hold of the region covers it
      return;
    }
    int silent = zones.silentMembers(zone);
    boolean last = ++zone.checksDone >= MAX_CHECKS;
    if (zone.answers() >= zone.answersNeeded()) {
      markConnected(now, zone);
    } else if (2 * silent > zone.size()
        || (last && silent > 0) // the others sent packets, but did not answer
        || (zone.answers() == 0 && silent >= LEAST_MEMBERS)) {
      if (region != null && mayRegionBeCutOff(now, zone, region)) {
        checks.of(zone).at(now + interval + interval / 10);
      } else {
        declareUnreachable(now, zone, now + hold);
      }
    } else if (last) {
      zone.enter(State.CONNECTED, now);
    } else {
      probeSome(now, zone);
    }
  }

  private void markConnected(long now, Zone zone) {
    zone.answeredAt = now;
    zone.enter(State.CONNECTED, now);
    questions.addAll(
        zones.suspectsThatRefused(zone, MOST_REFUSING)); // a refusal proves a crash now
  }

  /**
   * Returns whether the whole region may be cut off. It may have answered just before the check of
   * the zone began. Then the region is checked first.
   */
  private boolean mayRegionBeCutOff(long now, Zone zone, Zone region) {
    if (region.state == State.ASKED) {
      return true;
    }
    if (region.state != State.CONNECTED
        || region.own
        || zones.isAnyZoneHeld(region)
        || (region.lastAnswer != Peer.NEVER && region.lastAnswer >= zone.since)) {
      return false;
    }
    region.enter(State.ASKED, now);
    probeSome(now, region);
    return true;
  }

  private void declareUnreachable(long now, Zone zone, long holdEnds) {
    List<Member> suspects = new ArrayList<>(zone.members);
    for (Peer peer : kernel.list.all()) {
      if (peer.isActive()
          && zones.isIn(zone, peer)
          && !ZoneReachability.isCrashed(peer)
          && !zone.hasAnswerOf(peer.handle)) {
        kernel.trails.cutOff(now, peer, holdEnds - now);
        peer.endSuspicion();
        kernel.rumors.removeSuspicion(peer.handle);
        if (peer.status() == MemberStatus.ALIVE) {
          kernel.list.replace(now, peer, peer.member.with(MemberStatus.SUSPECT));
        }
        suspects.add(peer.member);
      }
    }
    zone.enter(State.HELD, now);
    heldZones++;
    zone.holdEnds = holdEnds;
    checks.of(zone).at(Math.min(now + interval, holdEnds));
    // Silent relays in this zone have made this node's local health worse, so it is reset.
    kernel.health.add(Integer.MIN_VALUE);
    kernel.stats.add(Counter.ZONES_HELD);
    kernel.events.add(
        new MembershipEvent.ZoneUnreachable(kernel.list.self().member, zone.name, byId(suspects)));
    checkOtherZones(now, zone);
  }

  /** Checks the other zones: if this node itself is cut off, they are silent too. */
  private void checkOtherZones(long now, Zone cutOff) {
    for (Zone zone : kernel.list.zones().all()) {
      if (zone.region != cutOff
          && cutOff.region != zone
          && !zone.own
          && !isGivenUp(zone)
          && zones.canBeCutOff(zone)
          && !zones.hasJustAnswered(now, zone)) {
        startCheck(now, zone);
      }
    }
  }

  /** Returns whether the member's zone has become reachable again since then. */
  public boolean hasComeBack(Peer peer, long since) {
    for (Zone zone = kernel.list.zones().of(peer.member); zone != null; zone = zone.region) {
      if (zone.backAt != Peer.NEVER && zone.backAt >= since) {
        return true;
      }
    }
    return false;
  }

  // Answers

  /**
   * Handles a packet from a member of an unreachable zone. If the member also answers a probe, the
   * whole zone may be reachable again.
   */
  void heard(Peer peer) {
    for (Zone zone = kernel.list.zones().of(peer.member); zone != null; zone = zone.region) {
      zone.isHeard |= zone.state == State.HELD;
    }
    if (covers(peer) && questions.size() < ASKED_AT_A_TIME) {
      questions.add(peer);
    }
  }

  /** Counts an answer to a probe, from the member or at least its host, for its zone. */
  public void answered(long now, Peer peer) {
    peer.answered(now);
    for (Zone zone = kernel.list.zones().of(peer.member); zone != null; zone = zone.region) {
      zone.lastAnswer = now;
      if (zone.state != State.CONNECTED) {
        boolean isNew = zone.recordAnswer(peer.handle, now, now - ANSWERS_COUNT_FOR * interval);
        boolean areEnough = zone.answers() >= zone.answersNeeded();
        if (zone.state == State.ASKED) {
          if (areEnough) {
            markConnected(now, zone);
          }
        } else if (areEnough) {
          declareReachable(now, zone);
        } else if (isNew) {
          addQuestions(zone, ASKED_AT_A_TIME, true); // do the others answer too?
        }
      }
    }
  }

  private void declareReachable(long now, Zone zone) {
    heldZones -= zone.state == State.HELD ? 1 : 0;
    zone.answeredAt = now;
    zone.backAt = now;
    zone.enter(State.CONNECTED, now);
    List<Member> back = new ArrayList<>(zone.members);
    for (Peer peer : kernel.list.all()) {
      if (peer.status() == MemberStatus.SUSPECT
          && peer.suspicion() == null
          && zones.isIn(zone, peer)
          && !covers(peer)) {
        kernel.trails.refuted(now, peer, Note.ZONE_BACK);
        kernel.list.replace(now, peer, peer.member.with(MemberStatus.ALIVE));
        back.add(peer.member);
      }
    }
    kernel.events.add(
        new MembershipEvent.ZoneReachable(kernel.list.self().member, zone.name, byId(back)));
  }

  private static List<Member> byId(List<Member> members) {
    members.sort(Comparator.comparing(Member::id));
    return List.copyOf(members);
  }

  /** Returns whether most other members are suspected: this node is probably cut off. */
  public boolean mostAreSuspect() {
    int suspects = kernel.list.zones().suspects();
    return suspects >= LEAST_MEMBERS && 2 * suspects > kernel.list.activeCount() - 1;
  }
}
