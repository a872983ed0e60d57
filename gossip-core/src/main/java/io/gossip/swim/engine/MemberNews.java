package io.gossip.swim.engine;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.diagnosis.DeathClaims;
import io.gossip.swim.members.CompactTrailEntry.Note;
import io.gossip.swim.members.Dissemination;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.Isolation;
import io.gossip.swim.members.MembershipList;
import io.gossip.swim.members.Peer;
import io.gossip.swim.probe.Prober;
import io.gossip.swim.suspicion.InheritedHolds;
import io.gossip.swim.suspicion.Reconciler;
import io.gossip.swim.suspicion.Suspicions;
import io.gossip.swim.sync.AntiEntropy;
import io.gossip.swim.transmit.Outbox;
import io.gossip.swim.transmit.Signatures;
import io.gossip.wire.Header;
import io.gossip.wire.UnreachableZone;
import io.gossip.wire.Update;
import org.jspecify.annotations.Nullable;

/**
 * Records that a member was heard, and applies the updates of its packets. Then it takes the action
 * that an update asks for, such as a probe.
 */
final class MemberNews {

  private final MembershipList list;
  private final Dissemination rumors;
  private final Isolation isolation;
  private final Suspicions suspicions;
  private final InheritedHolds inheritedHolds;
  private final Reconciler reconciler;
  private final Signatures signatures;
  private final Prober prober;
  private final AntiEntropy antiEntropy;
  private final DeathClaims deathClaims;
  private final Outbox outbox;

  MemberNews(
      EngineContext context,
      Isolation isolation,
      Suspicions suspicions,
      InheritedHolds inheritedHolds,
      Reconciler reconciler,
      Signatures signatures,
      Prober prober,
      AntiEntropy antiEntropy,
      DeathClaims deathClaims,
      Outbox outbox) {
    this.list = context.list();
    this.rumors = context.rumors();
    this.isolation = isolation;
    this.suspicions = suspicions;
    this.inheritedHolds = inheritedHolds;
    this.reconciler = reconciler;
    this.signatures = signatures;
    this.prober = prober;
    this.antiEntropy = antiEntropy;
    this.deathClaims = deathClaims;
    this.outbox = outbox;
  }

  /** Returns whether news counts only with a signature. */
  boolean mustBeSigned() {
    return signatures.areRequired();
  }

  /**
   * Records a packet from a member. Any packet from a member clears its suspicion.
   *
   * @param isOnlyNews such a packet does not protect its sender from the next accusation. Otherwise
   *     a crash would be doubted the more, the more messages there are
   */
  void heard(long now, Peer sender, Header header, boolean isOnlyNews) {
    if (isolation.heard(now)) {
      suspicions.isolationEnded(now);
    }
    if (sender.status() == MemberStatus.LEFT) {
      return;
    }
    if (!isOnlyNews || sender.status() != MemberStatus.ALIVE) {
      sender.heard(now, header.viewHash(), header.health());
    }
    if (!reconciler.raised(now, sender, header.incarnation(), true)
        && sender.status() == MemberStatus.SUSPECT) {
      suspicions.heardDirectly(now, sender, Note.HEARD);
    }
  }

  /**
   * Acts on the view hash of a member that was heard. A member that pings gets this node's hash
   * with the answer, and begins a repair if one is needed: one of the two is enough.
   *
   * @param pulls whether the member asks for gossip
   * @param repairs whether this node may begin a repair
   */
  void compareViews(long now, Peer sender, boolean pulls, boolean repairs) {
    if (pulls && sender.viewHash() != list.viewHash()) {
      if (sender.isEchoed()) {
        outbox.gossip(now, sender, false, false);
      } else {
        prober.probeAgain(now, sender);
      }
    }
    if (repairs) {
      antiEntropy.heard(now, sender);
    }
  }

  /** Applies news about a member from any packet. */
  void update(long now, @Nullable Peer sender, Update update) {
    if (!signatures.budget().allowsCheck()) {
      if (sender != null && signatures.budget().mayAskMember()) {
        prober.probeAgain(now, sender); // the answer brings its news and proves the sender
      }
      return;
    }
    if (sender != null && update instanceof Update.Dead && update.handle() == list.self().handle) {
      deathClaims.add(now, sender);
    }
    Reconciler.Outcome outcome = reconciler.apply(now, update, true);
    if (outcome == Reconciler.Outcome.NONE) {
      return;
    }
    Peer subject = list.find(update.handle());
    if (outcome == Reconciler.Outcome.LOOK && subject != null) {
      prober.urgent(now, subject);
    } else if (outcome == Reconciler.Outcome.VERIFY && subject != null) {
      prober.verify(now, subject);
    } else if (outcome == Reconciler.Outcome.GAP && sender != null && sender.isActive()) {
      antiEntropy.fillGap(now, sender, update.handle());
    }
  }

  /** Applies the news that a zone is cut off from a member. */
  void unreachable(long now, UnreachableZone zone) {
    inheritedHolds.told(now, zone);
  }

  /** Applies and broadcasts the leave of a joiner, which knows too few members to tell them. */
  void leftWhileJoining(long now, Update leave) {
    update(now, null, leave);
    rumors.markUrgent(leave.handle());
  }

  /**
   * Applies news from the page of a join. The other members already have it and have checked it.
   */
  void page(long now, Update update) {
    if (!signatures.budget().allowsCheck()) {
      return;
    }
    if (reconciler.apply(now, update, false) == Reconciler.Outcome.LOOK) {
      Peer subject = list.find(update.handle());
      if (subject != null) {
        prober.urgent(now, subject);
      }
    }
  }
}
