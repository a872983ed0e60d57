package io.gossip.swim.detect;

import io.gossip.membership.Evidence;
import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.MembershipEvent;
import io.gossip.swim.Rule;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.KeyedAlarms;
import io.gossip.swim.view.CompactTrailEntry.Note;
import io.gossip.swim.view.Peer;
import io.gossip.swim.view.Suspicion;
import io.gossip.wire.Update;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Begins, confirms and ends suspicions. A suspicion begins with an accusation by this node or
 * another member. It ends when the member proves to be alive, or is declared dead (SWIM §4.2,
 * Lifeguard's LHA-Suspicion, and this project's own rules on evidence).
 */
final class Suspicions {

  private static final long HELD_RETRY = 500_000_000L;
  private static final long CUT_RETRY = 1_000_000_000L;

  private final Kernel kernel;
  private final ProbeOrder order;
  private final PartitionHold hold;
  private final SuspicionTerms terms;
  private final DeathChecks deathChecks;
  private final CrashQuorum crashQuorum;
  private final ConfirmationPolicy confirmationPolicy;
  private final Supplier<Prober> prober;
  private final KeyedAlarms<Peer> checks;
  private boolean isInputWaiting;

  Suspicions(
      Kernel kernel,
      ProbeOrder order,
      PartitionHold hold,
      SuspicionTerms terms,
      CrashQuorum crashQuorum,
      ConfirmationPolicy confirmationPolicy,
      Supplier<Prober> prober) {
    this.prober = prober;
    this.checks = new KeyedAlarms<>(kernel.timers, this::timedOut);
    this.kernel = kernel;
    this.order = order;
    this.hold = hold;
    this.confirmationPolicy = confirmationPolicy;
    this.crashQuorum = crashQuorum;
    this.terms = terms;
    this.deathChecks = new DeathChecks(kernel);
  }

  // Accusations

  /** Accuses a member that did not answer this node's probe on any path. */
  void accused(long now, Peer peer, Evidence evidence) {
    if (!peer.isActive()) {
      return;
    }
    boolean isVictim = evidence == Evidence.REFUSED && hold.isInMassCrash(now, peer);
    if (!isVictim && kernel.isolation.putsOffAccusation(now, peer, kernel.list.activeCount())) {
      kernel.stats.add(Counter.VERDICTS_HELD);
      return;
    }
    if (peer.suspicion() == null) {
      kernel.stats.add(Counter.SUSPICIONS);
    }
    boolean refused = evidence == Evidence.REFUSED && !hold.showsCrash(now, peer);
    Evidence found = refused ? Evidence.UNANSWERED : evidence;
    List<Update.Charge> own = List.of(ownCharge(peer, found));
    boolean news = accuse(now, peer, peer.incarnation(), own);
    Suspicion running = peer.suspicion();
    if (running == null) {
      return;
    }
    if (refused) {
      running.recordRefusalHere();
    } else if (!news && found.showsCrash()) {
      // The first accusation may have gone only to members that have crashed too.
      tellAndJudge(now, peer, running, own);
    }
  }

  private Update.Charge ownCharge(Peer peer, Evidence evidence) {
    return kernel.signatures.ownAccusation(
        peer.handle, peer.incarnation(), kernel.list.self().handle, evidence);
  }

  /**
   * Handles accusations by other members, in an incarnation that is not below the known one.
   *
   * @return whether this node should probe the member itself, as one of those that follow it in the
   *     order of handles: evidence of a crash needs a second observer
   */
  boolean accusedByOthers(long now, Peer peer, int incarnation, List<Update.Charge> charges) {
    if (hold.covers(peer) && !CrashQuorum.hasCrashEvidence(charges)) {
      return false; // the zone is known to be cut off; a member heard since then is alive
    }
    boolean news = accuse(now, peer, incarnation, charges);
    return news
        && peer.isActive()
        && CrashQuorum.hasCrashEvidence(charges)
        && crashQuorum.shouldProbeCrash(peer);
  }

  /**
   * Returns whether this node believes other members that this member is dead, as far as the state
   * of its zone allows.
   */
  boolean believesDeath(long now, Peer peer, List<Update.Charge> charges) {
    return CrashQuorum.hasCrashEvidence(charges) || hold.believesDeath(now, peer);
  }

  /**
   * Returns whether these accusations change nothing, because the member is already suspected with
   * its zone. Their signatures need not be checked then.
   */
  boolean isHeldDespite(Peer peer, int incarnation, List<Update.Charge> charges) {
    return incarnation == peer.incarnation()
        && hold.holds(peer)
        && !CrashQuorum.hasCrashEvidence(charges);
  }

  /**
   * Declares a member dead because another process answers at its address. No suspicion is needed.
   */
  void wrongIdentity(long now, Peer peer) {
    if (peer.isActive()) {
      List<Update.Charge> charges = List.of(ownCharge(peer, Evidence.WRONG_IDENTITY));
      declareDead(now, peer, peer.incarnation(), charges, Note.REPLACED);
    }
  }

  private boolean accuse(long now, Peer peer, int incarnation, List<Update.Charge> charges) {
    if (hold.covers(peer) && !CrashQuorum.hasCrashEvidence(charges)) {
      suspectWithZone(now, peer, charges);
      return false;
    }
    boolean news = false;
    Suspicion running = peer.suspicion();
    boolean begun = false;
    if (running == null || running.incarnation() != incarnation) {
      begun = true;
      running = terms.begin(now, incarnation);
      peer.suspect(running);
    }
    for (int i = 0; i < charges.size(); i++) {
      Update.Charge charge = charges.get(i);
      if (running.accuse(charge)) {
        news = true;
        kernel.trails.accused(now, peer, charge, running);
      }
      if (charge.accuser() == kernel.list.self().handle && charge.evidence().showsCrash()) {
        if (running.recordCrashFoundHere()) {
          news = true;
          hold.crashFound(now);
        }
      }
    }
    if (begun) {
      boolean wasSuspect = peer.status() == MemberStatus.SUSPECT;
      kernel.list.replace(now, peer, peer.member.with(MemberStatus.SUSPECT, incarnation));
      if (!wasSuspect) {
        suspected(now, peer, charges);
      }
    }
    hold.suspected(now, peer);
    if (!news && !begun) {
      return false;
    }
    tellAndJudge(now, peer, running, charges);
    return true;
  }

  /** Spreads a suspicion with its latest accusations, and ends it if they prove a crash. */
  private void tellAndJudge(long now, Peer peer, Suspicion running, List<Update.Charge> charges) {
    kernel.rumors.add(peer.suspected(), crashQuorum.isFirstToTell(peer, charges));
    if (crashQuorum.isProven(now, running)) {
      declareDead(now, peer, running.incarnation(), running.charges(), Note.PROVEN);
    } else {
      arm(peer, Math.max(now, running.deadline()));
    }
  }

  /** Suspects a member without an accusation, because its whole zone is cut off. */
  private void suspectWithZone(long now, Peer peer, List<Update.Charge> charges) {
    if (peer.status() == MemberStatus.ALIVE) {
      kernel.list.replace(now, peer, peer.member.with(MemberStatus.SUSPECT));
      suspected(now, peer, charges);
    }
  }

  private void suspected(long now, Peer peer, List<Update.Charge> charges) {
    kernel.events.add(
        new MembershipEvent.Suspected(
            peer.member, kernel.trails.accusations(charges), kernel.trails.entriesOf(now, peer)));
  }

  // Signs of life

  /**
   * Ends this node's suspicion of a member that was heard directly. Other members end theirs when
   * they see its higher incarnation.
   */
  void heardDirectly(long now, Peer peer, Note how) {
    if (kernel.config.has(Rule.LIFE_EVIDENCE)) {
      clearSuspicion(now, peer, how);
    }
  }

  /**
   * Ends this node's suspicion of the member, if there is one. A member that was suspected only
   * with its zone was not accused to other members, so there is no rumor to retract.
   */
  void clearSuspicion(long now, Peer peer, Note how) {
    if (peer.status() == MemberStatus.SUSPECT) {
      boolean accused = peer.suspicion() != null;
      alive(now, peer, peer.member.with(MemberStatus.ALIVE), how);
      if (accused) {
        kernel.rumors.removeSuspicion(peer.handle);
      } else {
        hold.heard(peer);
      }
    }
  }

  /** Takes over a new record of the member, which is ALIVE in a higher incarnation. */
  void alive(long now, Peer peer, Member record) {
    alive(now, peer, record, Note.RAISED);
  }

  private void alive(long now, Peer peer, Member record, Note how) {
    Member before = peer.member;
    Suspicion running = peer.suspicion();
    if (record.incarnation() != before.incarnation()
        && running != null
        && peer.lastHeard() != Peer.NEVER
        && peer.lastHeard() >= running.startedAt()) { // a member never heard may be invented
      confirmationPolicy.refuted(now, running.charges());
    }
    if (before.status() == MemberStatus.SUSPECT) {
      kernel.trails.refuted(now, peer, how);
    } else if (before.status() == MemberStatus.DEAD) {
      kernel.trails.returned(now, peer);
    }
    peer.closeSuspicion(List.of());
    kernel.list.replace(now, peer, record);
    if (before.status() == MemberStatus.SUSPECT) {
      if (running != null) {
        terms.suspicionWasWrong(now, running);
        kernel.stats.add(Counter.FALSE_SUSPICIONS);
      }
      kernel.events.add(
          new MembershipEvent.Recovered(peer.member, kernel.trails.entriesOf(now, peer)));
    } else if (before.status() == MemberStatus.DEAD) {
      kernel.stats.add(Counter.FALSE_DEATHS);
      order.add(peer.handle);
      kernel.events.add(new MembershipEvent.Joined(peer.member, before));
    }
  }

  // The end of a suspicion

  private void timedOut(Peer peer, long now) {
    if (kernel.list.find(peer.handle) != peer
        || !expired(now, peer, isInputWaiting, prober.get().finalProbes())) {

      return;
    }
    if (kernel.config.has(Rule.LAST_LOOK)) {
      prober.get().beginFinalProbe(now, peer);
    } else {
      finalProbeFailed(now, peer, false);
    }
  }

  /** Notes whether input is unread that might refute a suspicion. */
  void inputWaiting(boolean isWaiting) {
    isInputWaiting = isWaiting;
  }

  /**
   * Checks a suspicion that may have run out.
   *
   * @param inputWaiting whether input is unread that might refute the suspicion
   * @param finalProbes the number of final probes that are under way
   * @return whether the caller should start the final probe of the member
   */
  private boolean expired(long now, Peer peer, boolean inputWaiting, int finalProbes) {

    Suspicion running = peer.suspicion();
    if (running == null || peer.isInFinalProbe()) {
      return false;
    }
    if (running.deadline() > now) {
      arm(peer, running.deadline());
      return false;
    }
    if (kernel.isolation.putsOffDeaths(now, kernel.list.activeCount())) {
      // The time in which this node heard no member does not count: the minimum begins after it.
      kernel.stats.add(Counter.VERDICTS_HELD);
      kernel.trails.putOff(now, peer, Note.THIS_NODE_ISOLATED, 0);
      running.restartAtMinimum(kernel.isolation.holdEnds(kernel.list.activeCount()));
      arm(peer, running.deadline());
      return false;
    }
    if (!crashQuorum.isProven(now, running)) { // one refusal may come from a firewall
      if (hold.mayBeCutOff(now, peer, running.startedAt())) {
        kernel.stats.add(Counter.VERDICTS_HELD_BY_ZONE);
        kernel.trails.putOff(now, peer, Note.ZONE_SILENT, CUT_RETRY);
        running.postpone(now + CUT_RETRY);
        arm(peer, now + CUT_RETRY);
        return false;
      }
      // If zones have to be asked, that happens during the final probe and costs no time.
      isCutExcluded(now, peer, running);
    }
    long wait =
        deathChecks.postponement(
            now, peer, running, inputWaiting, finalProbes, terms.isDoubtful(now));
    if (wait > 0) {
      running.postpone(now + wait);
      arm(peer, now + wait);
      return false;
    }
    return true;
  }

  /** Ensures that the suspicion is checked at this time at the latest. */
  void arm(Peer peer, long due) {
    checks.of(peer).notAfter(due);
  }

  /**
   * Handles a final probe that found nothing: this node declares the member dead, unless it has a
   * reason to wait.
   *
   * @param wereRelaysSilent whether relays were asked, and none of them has reported
   */
  void finalProbeFailed(long now, Peer peer, boolean wereRelaysSilent) {
    Suspicion running = peer.suspicion();
    if (running == null) {
      return;
    }
    if (running.deadline() > now) {
      // This suspicion is a new one: the member refuted the one that led to the final probe.
      arm(peer, running.deadline());
      return;
    }
    Note doubt = deathChecks.reasonForDoubt(now, running, wereRelaysSilent);
    if (doubt == null
        && !crashQuorum.isProven(now, running)
        && !isCutExcluded(now, peer, running)) {
      kernel.stats.add(Counter.VERDICTS_HELD_BY_ZONE);
      doubt = Note.ZONE_SILENT;
    }
    if (doubt != null) {
      kernel.trails.putOff(now, peer, doubt, HELD_RETRY);
      arm(peer, now + HELD_RETRY);
      return;
    }
    deathChecks.deathDeclared(now);
    kernel.stats.add(Counter.DEATHS_DECLARED);
    boolean alone = kernel.isolation.isConsideredAlone(now, kernel.list.activeCount());
    declareDead(now, peer, running.incarnation(), running.charges(), Note.RAN_OUT);
    if (alone) {
      // This death is for this node's own view only. If a member is heard again later, this node
      // was cut off itself, and the others must not believe what it thought of them.
      kernel.rumors.remove(peer.handle);
    }
  }

  /** Returns whether only the member is silent, while its zone and other zones answer. */
  private boolean isCutExcluded(long now, Peer peer, Suspicion running) {
    long since = running.startedAt();
    boolean permitted = hold.permitsDeath(now, peer, since);
    return !hold.hearsNoOtherZone(now, peer, since)
        && !hold.mayBeCutOff(now, peer, since)
        && permitted;
  }

  /** Marks a member as dead because another member says so and is believed. */
  void declareDead(long now, Peer peer, int incarnation, List<Update.Charge> charges) {
    if (peer.isActive()) {
      kernel.trails.declaredDeadByOthers(now, peer, charges);
    }
    declareDead(now, peer, incarnation, charges, Note.TOLD);
  }

  private void declareDead(
      long now, Peer peer, int incarnation, List<Update.Charge> charges, Note how) {
    boolean wasActive = peer.isActive();
    if (how == Note.PROVEN || how == Note.REPLACED) {
      kernel.stats.add(Counter.DEATHS_PROVEN);
    }
    Suspicion running = peer.suspicion();
    long detection = running == null ? 0 : now - running.startedAt();
    long sinceFirstSign = Math.max(detection, kernel.trails.sinceFirstSign(now, peer));
    kernel.trails.declaredDead(now, peer, how);
    peer.closeSuspicion(charges);
    kernel.list.replace(now, peer, peer.member.with(MemberStatus.DEAD, incarnation));
    order.remove(peer.handle);
    boolean urgent = crashQuorum.broadcastsDeath(peer, charges, how);
    kernel.rumors.add(new Update.Dead(peer.handle, incarnation, peer.charges()), urgent);
    if (wasActive) {
      kernel.events.add(
          new MembershipEvent.Failed(
              peer.member,
              kernel.trails.accusations(peer.charges()),
              Duration.ofNanos(detection),
              Duration.ofNanos(sinceFirstSign),
              kernel.trails.entriesOf(now, peer)));
    }
  }

  /**
   * Handles the first packet after a time in which this node heard no member. Suspicions that went
   * on meanwhile, when nothing could refute them, start again.
   */
  void isolationEnded(long now) {
    for (int i = 0; i < kernel.list.activeCount(); i++) {
      Suspicion running = kernel.list.active(i).suspicion();
      if (running != null) {
        running.restartAtMinimum(now);
        arm(kernel.list.active(i), Math.max(now, running.deadline()));
      }
    }
  }
}
