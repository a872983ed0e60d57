package io.gossip.swim.explain;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.MembershipEvent;
import io.gossip.swim.SwimReport;
import io.gossip.swim.SwimReport.MemberReport;
import io.gossip.swim.SwimReport.Phase;
import io.gossip.swim.detect.Detector;
import io.gossip.swim.detect.LocalMember;
import io.gossip.swim.detect.PartitionHold;
import io.gossip.swim.detect.WatchLinks;
import io.gossip.swim.join.SeedList;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import io.gossip.swim.view.Suspicion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Updates this node's phase, and creates the report for people. */
public final class Reporter {

  private static final int ISOLATED_AFTER_PERIODS = 5;
  private static final int ISOLATED_WITH_DEATH_PERIODS = 3;
  private static final int MOST_PATIENT = 3;
  private static final int RECENT_PERIODS = 10;

  private final long isolatedAfter;
  private final long isolatedWithDeath;
  private final long recent;
  private final LocalMember self;
  private final Kernel kernel;
  private final PartitionHold hold;
  private final SeedList seeds;
  private final WatchLinks links;
  private final LastMinuteStats lastMinute;
  private long isolatedAt;

  public Reporter(Kernel kernel, Detector detector, SeedList seeds) {
    this.kernel = kernel;
    this.isolatedAfter = ISOLATED_AFTER_PERIODS * kernel.config.probeInterval().toNanos();
    this.isolatedWithDeath = ISOLATED_WITH_DEATH_PERIODS * kernel.config.probeInterval().toNanos();
    this.recent = RECENT_PERIODS * kernel.config.probeInterval().toNanos();
    this.self = detector.self;
    this.hold = detector.hold;
    this.seeds = seeds;
    this.links = detector.links;
    this.lastMinute = new LastMinuteStats(kernel);
  }

  /**
   * Reads the counters for the report of the last minute. It has to be called every few seconds.
   */
  public void readCounters(long now) {
    lastMinute.read(now);
  }

  /** Updates the phase, and adds an event when it changes to connected or isolated. */
  public void updatePhase(long now) {
    if (self.isLeaving() || self.isInConflict()) {
      return;
    }
    Phase before = self.phase();
    Phase after = phase(now, before);
    if (after == before) {
      return;
    }
    self.enter(after);
    Member own = kernel.list.self().member;
    if (after == Phase.JOINED) {
      if (before != Phase.ISOLATED) {
        kernel.isolation.otherMemberAppeared(now);
      }
      kernel.events.add(new MembershipEvent.Connected(own));
    } else if (after == Phase.ISOLATED) {
      isolatedAt = now;
      kernel.events.add(new MembershipEvent.Isolated(own));
    }
  }

  private Phase phase(long now, Phase before) {
    boolean hadJoined = before == Phase.JOINED || before == Phase.ISOLATED;
    if (kernel.list.activeCount() > 1) {
      boolean isolated =
          isSilentTooLong(now)
              || (hold.mostAreSuspect() && (before == Phase.ISOLATED || !hold.findsMassCrash(now)))
              || (before == Phase.ISOLATED && !kernel.isolation.hasHeardSince(isolatedAt));
      return hadJoined && isolated ? Phase.ISOLATED : Phase.JOINED;
    }
    return hadJoined && hasDeadSince(Long.MIN_VALUE) ? Phase.ISOLATED : seeds.phaseAlone();
  }

  /**
   * A node with bad local health probes less often and gets fewer answers, so it waits longer. That
   * ends with the first death in the silence, because nobody should rely on its view then.
   */
  private boolean isSilentTooLong(long now) {
    long silence = kernel.isolation.silence(now);
    return silence > isolatedAfter * (1 + Math.min(kernel.health.score(), MOST_PATIENT))
        || (silence > isolatedWithDeath && hasDeadSince(now - silence + 1));
  }

  private boolean hasDeadSince(long time) {
    for (int i = 0; i < kernel.list.departedCount(); i++) {
      if (kernel.list.departed(i).status() == MemberStatus.DEAD
          && kernel.list.departed(i).since >= time) {
        return true;
      }
    }
    return false;
  }

  public boolean isViewConfirmedSince(long time) {
    for (Peer peer : kernel.list.all()) {
      if (peer != kernel.list.self()
          && peer.lastHeard() >= time
          && peer.viewHash() == kernel.list.viewHash()) {
        return true;
      }
    }
    return kernel.list.activeCount() == 1;
  }

  public SwimReport report(long now) {
    List<MemberReport> members = new ArrayList<>(kernel.list.size());
    int heard = 0;
    int agreeing = 0;
    for (Peer peer : kernel.list.all()) {
      members.add(member(now, peer));
      boolean recently = peer.lastHeard() != Peer.NEVER && now - peer.lastHeard() <= recent;
      if (recently && peer != kernel.list.self() && peer.isActive()) {
        heard++;
        agreeing += peer.viewHash() == kernel.list.viewHash() ? 1 : 0;
      }
    }
    members.sort(Comparator.comparing(report -> report.member().id()));
    return new SwimReport(
        self.phase(),
        kernel.health.score(),
        kernel.rumors.size(),
        heard == 0 ? 1 : (double) agreeing / heard,
        links.up(),
        links.wanted(),
        kernel.list.zones().unreachable(),
        kernel.packetSizes.narrowCount(),
        seeds.report(now),
        List.copyOf(members),
        kernel.convergence.report(now, heard, agreeing),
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
        kernel.trails.accusations(running == null ? peer.charges() : running.charges()),
        peer == kernel.list.self() ? kernel.health.score() : peer.health());
  }
}
