package io.gossip.swim.detect;

import io.gossip.membership.MemberStatus;
import io.gossip.membership.Precedence;
import io.gossip.swim.Rule;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.TokenBucket;
import io.gossip.swim.detect.Reconciler.Outcome;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import io.gossip.swim.view.Suspicion;
import io.gossip.swim.view.Tombstones.Tombstone;
import io.gossip.wire.Update;
import java.util.List;

/**
 * Applies news from others that a member is suspected, dead or has left. Precedence decides, but
 * recent packets from the member itself count more. Where members sign, enough members have to sign
 * the accusation.
 */
final class RemoteSuspicions {

  /**
   * The number of accusations without a named accuser that are answered per second, where members
   * sign.
   */
  private static final int ANONYMOUS_PER_SECOND = 1;

  private final Kernel kernel;
  private final LocalMember self;
  private final Suspicions suspicions;
  private final CrashQuorum crashQuorum;
  private final ConfirmationPolicy confirmationPolicy;
  private final TokenBucket anonymousBudget =
      new TokenBucket(3 * ANONYMOUS_PER_SECOND, ANONYMOUS_PER_SECOND);

  RemoteSuspicions(
      Kernel kernel,
      LocalMember self,
      Suspicions suspicions,
      CrashQuorum crashQuorum,
      ConfirmationPolicy confirmationPolicy) {
    this.kernel = kernel;
    this.self = self;
    this.suspicions = suspicions;
    this.crashQuorum = crashQuorum;
    this.confirmationPolicy = confirmationPolicy;
  }

  /** Applies the news that others suspect a member. */
  Outcome suspect(long now, Update.Suspect update) {
    Peer peer = kernel.list.find(update.handle());
    if (peer == null) {
      kernel.stats.drop(Drop.UNKNOWN);
      return Outcome.NONE;
    }
    if (peer == kernel.list.self()) {
      accused(now, update.incarnation(), update.charges());
      return Outcome.NONE;
    }
    if (Precedence.compare(
            update.incarnation(), MemberStatus.SUSPECT, peer.incarnation(), peer.status())
        < 0) {
      return Outcome.NONE;
    }
    if (suspicions.isHeldDespite(peer, update.incarnation(), update.charges())) {
      return Outcome.NONE;
    }
    List<Update.Charge> charges = accepted(now, peer, update.incarnation(), update.charges());
    if (charges.isEmpty()) {
      return Outcome.NONE;
    }
    if (update.incarnation() != peer.incarnation()) {
      if (peer.mustConfirmItself(update.incarnation())) {
        return Outcome.VERIFY; // the member has to confirm it first, if it still can
      }
      // Only the member raises its incarnation. So it has refuted the old suspicion, and this is a
      // new one.
      suspicions.alive(now, peer, peer.member.with(MemberStatus.ALIVE, update.incarnation()));
    } else if (wasJustHeard(now, peer, update.incarnation())) {
      // Only a few members probe it. Otherwise one bad connection would make the whole cluster
      // probe the member again and again.
      return crashQuorum.isFollowerOf(peer) ? Outcome.VERIFY : Outcome.NONE;
    }
    return suspicions.accusedByOthers(now, peer, update.incarnation(), charges)
        ? neededProbe()
        : Outcome.NONE;
  }

  /**
   * Returns the probe that the caller has to start. Where accusations of others are no proof, this
   * node has to find the crash itself.
   */
  private Outcome neededProbe() {
    return confirmationPolicy.requiresSeveralObservers() ? Outcome.LOOK : Outcome.VERIFY;
  }

  private List<Update.Charge> accepted(
      long now, Peer peer, int incarnation, List<Update.Charge> charges) {
    Suspicion running = peer.suspicion();
    boolean same = running != null && running.incarnation() == incarnation;
    return confirmationPolicy.acceptedCharges(
        now, peer.handle, incarnation, charges, same ? running : null);
  }

  /**
   * Handles an accusation of this node. A member that has it as DEAD in an earlier incarnation says
   * so without a named accuser, and does not know the present record yet. Where members sign, no
   * member can know an incarnation that this node has not had. There, accusations without a named
   * accuser are answered only now and then.
   */
  private void accused(long now, int incarnation, List<Update.Charge> charges) {
    Peer own = kernel.list.self();
    boolean anonymous = charges.isEmpty() && anonymousBudget.take(now, 1);
    if (anonymous && Integer.compareUnsigned(incarnation, own.incarnation()) < 0) {
      self.spreadRecordAgain();
      return;
    }
    if (confirmationPolicy.requiresSeveralObservers()) {
      List<Update.Charge> heard = accepted(now, own, incarnation, charges);
      if (incarnation == own.incarnation() && anonymous) {
        self.refuteUnnamedAccuser(now);
      } else if (incarnation == own.incarnation() && !heard.isEmpty()) {
        confirmationPolicy.refuted(now, heard);
        self.accused(now, incarnation);
      }
      return;
    }
    self.accused(now, incarnation);
  }

  /** Applies the news that others have declared a member dead. */
  Outcome dead(long now, Update.Dead update) {
    Peer peer = kernel.list.find(update.handle());
    if (peer == null) {
      rememberDeparted(now, update.handle(), update.incarnation(), MemberStatus.DEAD);
      return Outcome.NONE;
    }
    if (peer == kernel.list.self()) {
      accused(now, update.incarnation(), update.charges());
      return Outcome.NONE;
    }
    if (Precedence.compare(
            update.incarnation(), MemberStatus.DEAD, peer.incarnation(), peer.status())
        <= 0) {
      return Outcome.NONE;
    }
    if (suspicions.isHeldDespite(peer, update.incarnation(), update.charges())) {
      return Outcome.NONE;
    }
    List<Update.Charge> charges = accepted(now, peer, update.incarnation(), update.charges());
    if (update.incarnation() != peer.incarnation()
        && peer.mustConfirmItself(update.incarnation())) {
      return Outcome.VERIFY;
    }
    boolean proven =
        !confirmationPolicy.requiresSeveralObservers()
            || confirmationPolicy.hasEnoughCrashObservers(now, charges);
    boolean contradicted = peer.isActive() && wasJustHeard(now, peer, update.incarnation());
    if (peer.isActive() && !contradicted && !suspicions.believesDeath(now, peer, charges)) {
      if (!charges.isEmpty()) {
        suspicions.accusedByOthers(now, peer, update.incarnation(), charges);
      }
      return Outcome.NONE;
    }
    if (contradicted || !proven) {
      boolean mustProbe = false;
      if (!charges.isEmpty()) { // a death without an accuser does not count
        mustProbe = suspicions.accusedByOthers(now, peer, update.incarnation(), charges);
      }
      if (proven) {
        return Outcome.VERIFY;
      }
      return mustProbe ? neededProbe() : Outcome.NONE;
    }
    suspicions.declareDead(now, peer, update.incarnation(), charges);
    return Outcome.NONE;
  }

  /**
   * Returns whether a packet came directly from the member within the last period, and the news is
   * not about another incarnation. Then this node believes the packet until it has probed the
   * member again.
   */
  private boolean wasJustHeard(long now, Peer peer, int incarnation) {
    return kernel.config.has(Rule.OWN_EARS)
        && peer.status() == MemberStatus.ALIVE
        && incarnation == peer.incarnation()
        && peer.lastHeard() != Peer.NEVER
        && now - peer.lastHeard() < kernel.config.probeInterval().toNanos();
  }

  /**
   * Remembers that an unknown member has died or left. Not where members sign: news that cannot be
   * checked could keep members out.
   */
  void rememberDeparted(long now, long handle, int incarnation, MemberStatus status) {
    if (confirmationPolicy.requiresSeveralObservers()) {
      kernel.stats.drop(Drop.UNKNOWN);
      return;
    }
    Tombstone known = kernel.tombstones.find(handle);
    if (known == null
        || Precedence.compare(incarnation, status, known.incarnation(), known.status()) > 0) {
      kernel.tombstones.add(
          known == null
              ? new Tombstone(handle, null, 0, incarnation, status, now)
              : known.later(incarnation, status, now));
    }
  }
}
