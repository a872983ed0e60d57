package io.gossip.swim.engine;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.MembershipEvent;
import io.gossip.swim.SwimReport;
import io.gossip.swim.SwimReport.MemberReport;
import io.gossip.swim.SwimReport.Phase;
import io.gossip.swim.join.SeedList;
import io.gossip.swim.members.Convergence;
import io.gossip.swim.members.Dissemination;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.Isolation;
import io.gossip.swim.members.LastMinuteStats;
import io.gossip.swim.members.LocalHealth;
import io.gossip.swim.members.MembershipList;
import io.gossip.swim.members.Peer;
import io.gossip.swim.members.PendingEvents;
import io.gossip.swim.members.Suspicion;
import io.gossip.swim.members.Trails;
import io.gossip.swim.probe.WatchLinks;
import io.gossip.swim.suspicion.LocalMember;
import io.gossip.swim.suspicion.PartitionHold;
import io.gossip.swim.transmit.PacketSizes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Updates this node's phase, and creates the report for people. */
final class Reporter {

  private static final int ISOLATED_AFTER_PERIODS = 5;
  private static final int ISOLATED_WITH_DEATH_PERIODS = 3;
  private static final int MOST_PATIENT = 3;
  private static final int RECENT_PERIODS = 10;

  private final long isolatedAfter;
  private final long isolatedWithDeath;
  private final long recent;
  private final LocalMember self;
  private final MembershipList list;
  private final Isolation isolation;
  private final PartitionHold hold;
  private final Trails trails;
  private final PacketSizes packetSizes;
  private final SeedList seeds;
  private final WatchLinks links;
  private final LocalHealth health;
  private final Dissemination rumors;
  private final PendingEvents pendingEvents;
  private final Convergence convergence;
  private final LastMinuteStats lastMinute;
  private long isolatedAt;

  Reporter(
      EngineContext context,
      LocalMember self,
      Isolation isolation,
      PartitionHold hold,
      Trails trails,
      PacketSizes packetSizes,
      SeedList seeds,
      WatchLinks links,
      LocalHealth health,
      Convergence convergence,
      LastMinuteStats lastMinute) {
    this.isolatedAfter = ISOLATED_AFTER_PERIODS * context.config().probeInterval().toNanos();
    this.isolatedWithDeath =
        ISOLATED_WITH_DEATH_PERIODS * context.config().probeInterval().toNanos();
    this.recent = RECENT_PERIODS * context.config().probeInterval().toNanos();
    this.self = self;
    this.list = context.list();
    this.isolation = isolation;
    this.hold = hold;
    this.trails = trails;
    this.packetSizes = packetSizes;
    this.seeds = seeds;
    this.links = links;
    this.health = health;
    this.rumors = context.rumors();
    this.pendingEvents = context.pendingEvents();
    this.convergence = convergence;
    this.lastMinute = lastMinute;
  }

  /** Updates the phase, and adds an event when it changes to connected or isolated. */
  void updatePhase(long now) {
    if (self.isLeaving() || self.isInConflict()) {
      return;
    }
    Phase before = self.phase();
    Phase after = phase(now, before);
    if (after == before) {
      return;
    }
    self.enter(after);
    Member own = list.self().member;
    if (after == Phase.JOINED) {
      if (before != Phase.ISOLATED) {
        isolation.otherMemberAppeared(now);
      }
      pendingEvents.add(new MembershipEvent.Connected(own));
    } else if (after == Phase.ISOLATED) {
      isolatedAt = now;
      pendingEvents.add(new MembershipEvent.Isolated(own));
    }
  }

  private Phase phase(long now, Phase before) {
    boolean hadJoined = before == Phase.JOINED || before == Phase.ISOLATED;
    if (list.activeCount() > 1) {
      boolean isolated =
          isSilentTooLong(now)
              || (hold.mostAreSuspect() && (before == Phase.ISOLATED || !hold.findsMassCrash(now)))
              || (before == Phase.ISOLATED && !isolation.hasHeardSince(isolatedAt));
      return hadJoined && isolated ? Phase.ISOLATED : Phase.JOINED;
    }
    return hadJoined && hasDeadSince(Long.MIN_VALUE) ? Phase.ISOLATED : seeds.phaseAlone();
  }

  /**
   * A node with bad local health probes less often and gets fewer answers, so it waits longer. That
   * ends with the first death in the silence, because nobody should rely on its view then.
   */
  private boolean isSilentTooLong(long now) {
    long silence = isolation.silence(now);
    return silence > isolatedAfter * (1 + Math.min(health.score(), MOST_PATIENT))
        || (silence > isolatedWithDeath && hasDeadSince(now - silence + 1));
  }

  private boolean hasDeadSince(long time) {
    for (int i = 0; i < list.departedCount(); i++) {
      if (list.departed(i).status() == MemberStatus.DEAD && list.departed(i).since >= time) {
        return true;
      }
    }
    return false;
  }

  boolean isViewConfirmedSince(long time) {
    for (Peer peer : list.all()) {
      if (peer != list.self() && peer.lastHeard() >= time && peer.viewHash() == list.viewHash()) {
        return true;
      }
    }
    return list.activeCount() == 1;
  }

  SwimReport report(long now) {
    List<MemberReport> members = new ArrayList<>(list.size());
    int heard = 0;
    int agreeing = 0;
    for (Peer peer : list.all()) {
      members.add(member(now, peer));
      boolean recently = peer.lastHeard() != Peer.NEVER && now - peer.lastHeard() <= recent;
      if (recently && peer != list.self() && peer.isActive()) {
        heard++;
        agreeing += peer.viewHash() == list.viewHash() ? 1 : 0;
      }
    }
    members.sort(Comparator.comparing(report -> report.member().id()));
    return new SwimReport(
        self.phase(),
        health.score(),
        rumors.size(),
        heard == 0 ? 1 : (double) agreeing / heard,
        links.up(),
        links.wanted(),
        list.zones().unreachable(),
        packetSizes.narrowCount(),
        seeds.report(now),
        List.copyOf(members),
        convergence.report(now, heard, agreeing),
        lastMinute.report(now));
  }

  private MemberReport member(long now, Peer peer) {
    Suspicion running = peer.suspicion();
    long roundTrip = peer.roundTrip().smoothedNanos();
    return new MemberReport(
        peer.member,
        Duration.ofNanos(now - peer.since),
        peer.lastHeard() == Peer.NEVER ? null : Duration.ofNanos(now - peer.lastHeard()),
        roundTrip < 0 ? null : Duration.ofNanos(roundTrip),
        trails.accusations(running == null ? peer.charges() : running.charges()),
        peer == list.self() ? health.score() : peer.health());
  }
}
