package io.gossip.swim.suspicion;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.MembershipEvent;
import io.gossip.swim.SwimStats;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.members.Convergence;
import io.gossip.swim.members.Credential;
import io.gossip.swim.members.Dissemination;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.MembershipList;
import io.gossip.swim.members.PacketOrigin;
import io.gossip.swim.members.Peer;
import io.gossip.swim.members.PendingEvents;
import io.gossip.swim.members.ProbeOrder;
import io.gossip.swim.members.Storm;
import io.gossip.swim.members.VersionedState;
import io.gossip.swim.transmit.Signatures;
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

  private final Storm storm;
  private final LocalMember self;
  private final MembershipList list;
  private final MemberRecords records;
  private final ReturnChecks returns;
  private final Suspicions suspicions;
  private final Dissemination rumors;
  private final ProbeOrder order;
  private final PendingEvents pendingEvents;
  private final Signatures signatures;
  private final PacketOrigin source;
  private final RemoteSuspicions remoteSuspicions;
  private final Convergence convergence;
  private final SwimStats stats;

  public Reconciler(
      EngineContext context,
      Storm storm,
      LocalMember self,
      MemberRecords records,
      ReturnChecks returns,
      Suspicions suspicions,
      ProbeOrder order,
      Signatures signatures,
      PacketOrigin source,
      RemoteSuspicions remoteSuspicions,
      Convergence convergence) {
    this.storm = storm;
    this.self = self;
    this.list = context.list();
    this.records = records;
    this.returns = returns;
    this.suspicions = suspicions;
    this.rumors = context.rumors();
    this.order = order;
    this.pendingEvents = context.pendingEvents();
    this.signatures = signatures;
    this.source = source;
    this.remoteSuspicions = remoteSuspicions;
    this.convergence = convergence;
    this.stats = context.stats();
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
        Peer known = list.find(alive.id());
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
  public void returned(long now, Update.Alive record) {
    Peer peer = records.apply(now, record, true);
    if (peer != null) {
      peer.setEchoed(true);
      peer.heard(now);
      rumors.markUrgent(peer.handle);
    }
  }

  private Outcome state(long now, Update.State update, boolean spread) {
    Peer peer = list.find(update.handle());
    if (peer == null || peer == list.self() || !peer.isActive()) {
      stats.drop(Drop.UNKNOWN);
      return Outcome.NONE;
    }
    PacketOrigin.Key from = signatures.areChecked() ? source.key() : null;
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
        if (!signatures.admits(peer, outcome.state().copy())) {
          signatures.misconduct().forged("a state", peer.member.id());
          peer.state = peer.state.without(from); // a part of it may be forged
          yield Outcome.NONE;
        }
        Member before = peer.member;
        list.replaceState(now, peer, outcome.state());
        if (applied == VersionedState.Applied.CHANGED) {
          pendingEvents.add(new MembershipEvent.Updated(peer.member, before));
        }
        if (update.hops() > 0) {
          convergence.came(update.hops());
        }
        if (spread && storm.allowsRumor(now, update)) {
          peer.spreadState(rumors, update.hops() == 0 ? 0 : update.hops() + 1);
        }
        yield Outcome.NONE;
      }
    };
  }

  private void refuted(long now, Update.Refuted update, boolean spread) {
    Peer peer = list.find(update.handle());
    if (peer == null || peer == list.self() || peer.status() == MemberStatus.LEFT) {
      stats.drop(Drop.UNKNOWN);
    } else if (Integer.compareUnsigned(update.incarnation(), peer.incarnation()) > 0) {
      if (peer.credential == null && peer.mustConfirmItself(update.incarnation())) {
        return; // its address comes with its record
      }
      if (!signatures.admits(peer, update)) {
        signatures.misconduct().forged("a refutation", peer.member.id());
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
        rumors.add(peer.refuted(), false);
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
      rumors.add(peer.refuted(), false);
    }
    return true;
  }

  private void raise(long now, Peer peer, int incarnation) {
    suspicions.alive(now, peer, peer.member.with(MemberStatus.ALIVE, incarnation));
  }

  private void left(long now, Update.Left update) {
    Peer peer = list.find(update.handle());
    if (peer == null) {
      remoteSuspicions.rememberDeparted(
          now, update.handle(), update.incarnation(), MemberStatus.LEFT);
      return;
    }
    if (peer.status() == MemberStatus.LEFT && peer != list.self()) {
      return;
    }
    if (!signatures.admits(peer, update)) {
      signatures.misconduct().forged("a leave", peer.member.id());
      return;
    }
    if (peer == list.self()) {
      self.reportedAsLeft(now);
      return;
    }
    Credential known = peer.credential;
    if (known != null) {
      peer.credential = new Credential(known.owner(), known.record(), update.signature());
    }
    boolean wasActive = peer.isActive();
    peer.endSuspicion();
    list.replace(now, peer, peer.member.with(MemberStatus.LEFT, update.incarnation()));
    order.remove(peer.handle);
    rumors.add(update, false);
    if (wasActive) {
      pendingEvents.add(new MembershipEvent.Left(peer.member));
    }
  }
}
