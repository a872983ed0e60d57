package io.gossip.swim.detect;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.MembershipEvent;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Credential;
import io.gossip.swim.view.PacketOrigin;
import io.gossip.swim.view.Peer;
import io.gossip.swim.view.VersionedState;
import io.gossip.wire.Signature;
import io.gossip.wire.Update;

/**
 * Applies news about members to the membership list, by precedence. Also creates the rumors and
 * events, and begins and ends suspicions.
 *
 * <p>This class handles news from other members. This node's own findings go to {@link Suspicions}.
 */
public final class Reconciler {

  /** The action that the caller has to take after an update has been applied. */
  public enum Outcome {
    /** Nothing. */
    NONE,
    /** Probe the member at once: the news contradicts the packets that came from it. */
    VERIFY,
    /** Probe the member at once on all paths: others found that its process has ended. */
    LOOK,
    /** Fetch the missing entries: there is a gap before the received state. */
    GAP
  }

  private final Kernel kernel;
  private final LocalMember self;
  private final MemberRecords records;
  private final ReturnChecks returns;
  private final Suspicions suspicions;
  private final ProbeOrder order;
  private final RemoteSuspicions remoteSuspicions;

  public Reconciler(
      Kernel kernel,
      LocalMember self,
      MemberRecords records,
      Suspicions suspicions,
      ProbeOrder order,
      RemoteSuspicions remoteSuspicions) {
    this.kernel = kernel;
    this.self = self;
    this.records = records;
    this.returns = new ReturnChecks(kernel, this::returned);
    this.suspicions = suspicions;
    this.order = order;
    this.remoteSuspicions = remoteSuspicions;
  }

  /**
   * Applies one update.
   *
   * @param spread whether to pass on what is new here; not for the pages of a join, because the
   *     other members have them
   */
  public Outcome apply(long now, Update update, boolean spread) {
    return switch (update) {
      case Update.Alive alive -> {
        Peer known = kernel.list.find(alive.id());
        if (!returns.areNeeded(alive, known)) {
          records.apply(now, alive, spread);
        } else if (records.isGenuine(alive, known)) {
          returns.ask(now, alive);
        }
        yield Outcome.NONE;
      }
      case Update.State state -> state(now, state, spread);
      case Update.Suspect suspect -> remoteSuspicions.suspect(now, suspect);
      case Update.Dead dead -> remoteSuspicions.dead(now, dead);
      case Update.Refuted refuted -> {
        refuted(now, refuted, spread);
        yield Outcome.NONE;
      }
      case Update.Left left -> {
        left(now, left);
        yield Outcome.NONE;
      }
    };
  }

  /** Takes back a member that was declared dead and has answered at its announced address. */
  private void returned(long now, Update.Alive record) {
    Peer peer = records.apply(now, record, true);
    if (peer != null) {
      peer.setEchoed(true);
      peer.heard(now);
      kernel.rumors.markUrgent(peer.handle);
    }
  }

  private Outcome state(long now, Update.State update, boolean spread) {
    Peer peer = kernel.list.find(update.handle());
    if (peer == null || peer == kernel.list.self() || !peer.isActive()) {
      kernel.stats.drop(Drop.UNKNOWN);
      return Outcome.NONE;
    }
    PacketOrigin.Key from = kernel.signatures.areChecked() ? kernel.origin.key() : null;
    VersionedState.Outcome outcome = peer.state.applyDelta(update, from);
    VersionedState.Applied applied = outcome.applied();
    return switch (applied) {
      case OLD -> Outcome.NONE;
      case PARTIAL -> {
        peer.state = outcome.state();
        yield Outcome.NONE;
      }
      case GAP -> Outcome.GAP;
      case ADVANCED, CHANGED -> {
        if (!kernel.signatures.admits(peer, outcome.state().copy())) {
          kernel.signatures.misconduct().forged("a state", peer.member.id());
          peer.state = peer.state.without(from); // a part of it may be forged
          yield Outcome.NONE;
        }
        Member before = peer.member;
        kernel.list.replaceState(now, peer, outcome.state());
        if (applied == VersionedState.Applied.CHANGED) {
          kernel.events.add(new MembershipEvent.Updated(peer.member, before));
        }
        if (update.hops() > 0) {
          kernel.convergence.came(update.hops());
        }
        if (spread && kernel.storm.allowsRumor(now, update)) {
          peer.spreadState(kernel.rumors, update.hops() == 0 ? 0 : update.hops() + 1);
        }
        yield Outcome.NONE;
      }
    };
  }

  private void refuted(long now, Update.Refuted update, boolean spread) {
    Peer peer = kernel.list.find(update.handle());
    if (peer == null || peer == kernel.list.self() || peer.status() == MemberStatus.LEFT) {
      kernel.stats.drop(Drop.UNKNOWN);
    } else if (Integer.compareUnsigned(update.incarnation(), peer.incarnation()) > 0) {
      if (peer.credential == null && peer.mustConfirmItself(update.incarnation())) {
        return; // its address comes with its record
      }
      if (!kernel.signatures.admits(peer, update)) {
        kernel.signatures.misconduct().forged("a refutation", peer.member.id());
        return;
      }
      Credential known = peer.credential;
      Signature signature = update.signature();
      if (returns.areNeeded(peer)) {
        returns.ask(now, peer.alive(update.incarnation(), signature));
        return;
      }
      raise(now, peer, update.incarnation());
      if (known != null && signature != null) {
        peer.credential = new Credential(known.owner(), signature);
      }
      if (spread) {
        kernel.rumors.add(peer.refuted(), false);
      }
    }
  }

  /**
   * Applies a higher incarnation of a member. Only the member itself raises it, so it does not
   * matter which node reports it, unless the member signs.
   *
   * @return whether the member has this incarnation here now
   */
  public boolean raised(long now, Peer peer, int incarnation, boolean spread) {
    if (Integer.compareUnsigned(incarnation, peer.incarnation()) <= 0
        || peer.mustConfirmItself(incarnation)) {
      return false;
    }
    if (returns.areNeeded(peer)) {
      returns.ask(now, peer.alive(incarnation, null));
      return false;
    }
    raise(now, peer, incarnation);
    if (spread) {
      kernel.rumors.add(peer.refuted(), false);
    }
    return true;
  }

  private void raise(long now, Peer peer, int incarnation) {
    suspicions.alive(now, peer, peer.member.with(MemberStatus.ALIVE, incarnation));
  }

  private void left(long now, Update.Left update) {
    Peer peer = kernel.list.find(update.handle());
    if (peer == null) {
      remoteSuspicions.rememberDeparted(
          now, update.handle(), update.incarnation(), MemberStatus.LEFT);
      return;
    }
    if (peer.status() == MemberStatus.LEFT && peer != kernel.list.self()) {
      return;
    }
    if (!kernel.signatures.admits(peer, update)) {
      kernel.signatures.misconduct().forged("a leave", peer.member.id());
      return;
    }
    if (peer == kernel.list.self()) {
      self.reportedAsLeft(now);
      return;
    }
    Credential known = peer.credential;
    if (known != null) {
      peer.credential = new Credential(known.owner(), known.record(), update.signature());
    }
    boolean wasActive = peer.isActive();
    peer.endSuspicion();
    kernel.list.replace(now, peer, peer.member.with(MemberStatus.LEFT, update.incarnation()));
    order.remove(peer.handle);
    kernel.rumors.add(update, false);
    if (wasActive) {
      kernel.events.add(new MembershipEvent.Left(peer.member));
    }
  }
}
