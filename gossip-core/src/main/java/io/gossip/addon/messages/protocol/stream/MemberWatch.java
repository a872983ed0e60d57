package io.gossip.addon.messages.protocol.stream;

import io.gossip.membership.MemberStatus;
import io.gossip.message.MissedMessages;
import io.gossip.message.MissedMessages.Reason;
import io.gossip.swim.SwimReport;
import io.gossip.swim.extension.Extension;
import io.gossip.swim.extension.ExtensionHost;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Message;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The part of message streams that runs in the engine. It passes the members on, and notices those
 * that may have published where no listener heard them.
 */
public final class MemberWatch implements Extension {

  /**
   * In a larger cluster, changes of the view are gathered, because each takes a walk through all
   * members.
   */
  private static final int MANY_MEMBERS = 256;

  private static final long GATHER_NANOS = 100_000_000L;

  /** During a pause of this length, a member may have given up waiting for this node, and left. */
  private static final long LONG_PAUSE_NANOS = 500_000_000L;

  /** The longest time in which a node that is back learns who has departed meanwhile. */
  private static final long CATCH_UP_NANOS = 15_000_000_000L;

  /** The side of the application. It must not call the engine. */
  public interface Owner {
    /** Returns whether this node listens or has published. */
    boolean usesMessages();

    void viewChanged(StreamView view);

    /** Handles messages that may have been published where this node could not hear them. */
    void missed(MissedMessages missed);

    /** Returns whether a listener still has to confirm messages of this node. */
    boolean awaitsListeners();
  }

  private final ExtensionHost host;
  private final Kernel kernel;
  private final Owner owner;
  private final Absences absences = new Absences();
  private Map<Long, StreamMember> others = new LinkedHashMap<>();

  /** The members that were declared dead for their silence, and may go on behind a cut. */
  private Set<Long> silent = new LinkedHashSet<>();

  private long version = -1;
  private int refused;
  private boolean wasComplete;
  private boolean isComplete;
  private long gathersUntil;
  private long catchesUpUntil;

  public MemberWatch(ExtensionHost host, Owner owner) {
    this.kernel = host.kernel();
    this.host = host;
    this.owner = owner;
  }

  @Override
  public boolean handles(Message message) {
    return false;
  }

  @Override
  public void packet(long now, Peer sender, List<Message> messages) {}

  @Override
  public void paused(long now, long nanos) {
    if (nanos >= LONG_PAUSE_NANOS) {
      catchesUpUntil = Math.max(catchesUpUntil, now + Math.min(2 * nanos, CATCH_UP_NANOS));
    }
    if (absences.isLongPause(now, nanos)) {
      reportAbsence();
    }
  }

  @Override
  public boolean delaysLeave(long now) {
    return owner.awaitsListeners();
  }

  @Override
  public void settle(long now) {
    SwimReport.Phase phase = host.self().phase();
    if (!host.self().isLeaving()) {
      isComplete = phase == SwimReport.Phase.ALONE || phase == SwimReport.Phase.JOINED;
    }
    if (absences.hasLongAbsenceEnded(now, phase, kernel.list.takeLongestAbsence())) {
      reportAbsence();
    }
    if (now >= gathersUntil
        && owner.usesMessages()
        && (version != kernel.list.snapshot().version()
            || refused != host.kernel().tombstones.filtered().size()
            || wasComplete != isComplete)) {
      passOn(now);
    }
  }

  private void reportAbsence() {
    owner.missed(new MissedMessages(Reason.AWAY, null, 0));
  }

  private void passOn(long now) {
    version = kernel.list.snapshot().version();
    refused = host.kernel().tombstones.filtered().size();
    wasComplete = isComplete;
    Map<Long, StreamMember> before = others;
    Set<Long> silentBefore = silent;
    others = new LinkedHashMap<>();
    silent = new LinkedHashSet<>();
    for (Peer peer : kernel.list.kept(0)) {
      if (peer != kernel.list.self()) {
        others.put(peer.handle, memberOf(peer));
      }
      if (isDeadOfSilence(peer)) {
        silent.add(peer.handle);
      }
    }
    owner.viewChanged(
        new StreamView(
            memberOf(kernel.list.self()),
            others,
            new LinkedHashSet<>(host.kernel().tombstones.filtered()),
            isComplete));
    for (StreamMember former : before.values()) {
      if (hasDepartedUnheard(now, former)) {
        owner.missed(new MissedMessages(Reason.AWAY, former.member().id(), 0));
      } else if (silentBefore.contains(former.handle()) && !others.containsKey(former.handle())) {
        owner.missed(new MissedMessages(Reason.MEMBER_LOST, former.member().id(), 0));
      }
    }
    if (kernel.list.size() > MANY_MEMBERS) {
      gathersUntil = now + GATHER_NANOS;
      host.kernel().timers.always(gathersUntil, then -> {}); // each input ends with settle
    }
  }

  private boolean hasDepartedUnheard(long now, StreamMember former) {
    StreamMember present = others.get(former.handle());
    if (present != null && present.isActive()) {
      return false;
    }
    boolean hasLeft = present != null && present.member().status() == MemberStatus.LEFT;
    MemberStatus was = former.member().status();
    return (was.isActive() && now < catchesUpUntil)
        || (hasLeft && (was == MemberStatus.SUSPECT || was == MemberStatus.DEAD));
  }

  private static boolean isDeadOfSilence(Peer peer) {
    return peer.status() == MemberStatus.DEAD
        && peer.charges().stream().noneMatch(charge -> charge.evidence().showsCrash());
  }

  private static StreamMember memberOf(Peer peer) {
    return new StreamMember(peer.handle, peer.member, peer.alive().owner());
  }
}
