package io.gossip.swim.detect;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.CompactTrailEntry.Note;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Header;
import io.gossip.wire.UnreachableZone;
import io.gossip.wire.Update;
import org.jspecify.annotations.Nullable;

/**
 * Records that a member was heard, and applies the updates of its packets. Then it takes the action
 * that an update asks for, such as a probe.
 */
public final class MemberNews {

  private final Kernel kernel;
  private final Suspicions suspicions;
  private final InheritedHolds inheritedHolds;
  private final Reconciler reconciler;
  private final Prober prober;

  MemberNews(
      Kernel kernel,
      Suspicions suspicions,
      InheritedHolds inheritedHolds,
      Reconciler reconciler,
      Prober prober) {
    this.kernel = kernel;
    this.suspicions = suspicions;
    this.inheritedHolds = inheritedHolds;
    this.reconciler = reconciler;
    this.prober = prober;
  }

  /**
   * Records a packet from a member. Any packet from a member clears its suspicion.
   *
   * @param isOnlyNews such a packet does not protect its sender from the next accusation. Otherwise
   *     a crash would be doubted the more, the more messages there are
   */
  public void heard(long now, Peer sender, Header header, boolean isOnlyNews) {
    if (kernel.isolation.heard(now)) {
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

  /** Applies news about a member from any packet. Returns whether earlier state is missing. */
  public boolean update(long now, @Nullable Peer sender, Update update) {
    if (!kernel.signatures.budget().allowsCheck()) {
      if (sender != null && kernel.signatures.budget().mayAskMember()) {
        prober.probeAgain(now, sender); // the answer brings its news and proves the sender
      }
      return false;
    }

    Reconciler.Outcome outcome = reconciler.apply(now, update, true);
    if (outcome == Reconciler.Outcome.NONE) {
      return false;
    }
    Peer subject = kernel.list.find(update.handle());
    if (outcome == Reconciler.Outcome.LOOK && subject != null) {
      prober.urgent(now, subject);
    } else if (outcome == Reconciler.Outcome.VERIFY && subject != null) {
      prober.verify(now, subject);
    }
    return outcome == Reconciler.Outcome.GAP;
  }

  /** Applies the news that a zone is cut off from a member. */
  public void unreachable(long now, UnreachableZone zone) {
    inheritedHolds.told(now, zone);
  }

  /** Applies and broadcasts the leave of a joiner, which knows too few members to tell them. */
  public void leftWhileJoining(long now, Update leave) {
    update(now, null, leave);
    kernel.rumors.markUrgent(leave.handle());
  }

  /**
   * Applies news from the page of a join. The other members already have it and have checked it.
   */
  public void page(long now, Update update) {
    if (!kernel.signatures.budget().allowsCheck()) {
      return;
    }
    if (reconciler.apply(now, update, false) == Reconciler.Outcome.LOOK) {
      Peer subject = kernel.list.find(update.handle());
      if (subject != null) {
        prober.urgent(now, subject);
      }
    }
  }
}
