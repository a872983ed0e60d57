package io.gossip.spring.fleet.eureka;

import io.gossip.Leases;
import io.gossip.MembershipListener;
import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.spring.service.FirstView;
import io.gossip.spring.service.FirstWait;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.Reconnection;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.swim.SwimReport.Phase;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The instances of the cluster, and whether a client may replace its list by them. Thread-safe. */
public final class ClusterInstances implements MembershipListener {

  /**
   * Not the key of other lists: a member that gives one of those may never have heard from the
   * clients.
   */
  private static final String GIVES_LIST = "gossip.gives-eureka-list";

  static final String CUT_OFF = "This node is isolated from the cluster. Ask another member";

  /** Running clients register again within two of their heartbeats. */
  private static final Duration REGISTERED_WITHIN = Duration.ofMinutes(1);

  /** Only the thread of the server uses it. */
  final CurrentList list;

  final Leases leases;

  private final Supplier<Membership> view;
  private final Supplier<Phase> phase;
  private final GossipServices services;
  private final FirstView firstView;
  private final Reconnection reconnection;

  /** It stays true when the dead are forgotten, unless this node is a seed. */
  private boolean hasLostServiceInIsolation;

  /** Whether it has kept its list back in an isolation whose {@link Reconnection} is not over. */
  private boolean hasWithheldList;

  /** Then a join does not take it back, though the new member may bring registrations. */
  private boolean hasGivenList;

  /** Lists what a node with this view and phase knows. It needs all events of that node. */
  public ClusterInstances(
      Supplier<Membership> view,
      Supplier<Phase> phase,
      BiConsumer<String, String> announce,
      GossipServices services,
      Leases leases,
      boolean hidesSecrets,
      FirstWait wait) {
    InstantSource clock = wait.clock();
    this.view = view;
    this.phase = phase;
    this.services = services;
    this.leases = leases;
    this.list = new CurrentList(services, hidesSecrets, clock);
    this.reconnection = new Reconnection(clock);
    this.firstView = new FirstView(GIVES_LIST, wait, announce);
  }

  @Override
  public void onEvent(MembershipEvent event, Membership after) {
    firstView.onEvent(event, after);
    noteChange();
  }

  @Override
  public synchronized void onResync(Membership after, int dropped) {
    hasGivenList &= dropped > 0;
    firstView.onResync(after, dropped);
    noteChange();
  }

  /** Returns why clients should keep their lists, as a sentence; {@code null} if they need not. */
  synchronized @Nullable String whyIncomplete() {
    noteChange();
    if (isCutOff()) {
      return CUT_OFF;
    }
    if (hasLostServiceInIsolation) {
      return "This node is isolated, and has lost all instances of a service. Ask another member";
    }
    if (hasWithheldList && reconnection.isUnderWay(phase.get())) {
      return "This node has just found the cluster again. Ask again in a few seconds";
    }
    String why = firstView.whyIncomplete(view.get(), phase.get());
    why = why != null || hasGivenList ? why : whyAwaited();
    hasGivenList |= why == null;
    return why;
  }

  /** Returns why clients should write at another member; {@code null} if they need not. */
  @Nullable String whyNoWrites() {
    return switch (phase.get()) {
      case JOINED, ALONE, ISOLATED -> whyAwaited();
      case JOINING ->
          firstView.isUsable(view.get(), Phase.JOINING)
              ? null
              : "This node has not joined the cluster yet. Ask another member";
      default -> "This node takes no part in the cluster. Ask another member";
    };
  }

  /**
   * Returns whether another answering member probably has the rest of the cluster. Of only two
   * members, neither can tell.
   */
  boolean isCutOff() {
    if (phase.get() != Phase.ISOLATED) {
      return false;
    }
    Membership now = view.get();
    List<Member> lost =
        Stream.concat(now.members().stream(), now.departed().stream())
            .filter(each ->
                each.status() != MemberStatus.LEFT && !each.address().equals(now.self().address()))
            .toList();
    return lost.stream().map(Member::address).distinct().count() > 1
        && lost.stream().anyMatch(each -> each.state().containsKey(GIVES_LIST));
  }

  /**
   * Returns whether running members may be about to bring registrations that no answering member
   * has any more.
   */
  boolean hasJustJoined() {
    return phase.get() == Phase.JOINED
        && leases.heldFor().isZero()
        && !firstView.isUsable(view.get(), Phase.JOINED);
  }

  private @Nullable String whyAwaited() {
    return leases.isAwaited()
        ? "The registrations have not reached this node yet. If that lasts, check gossip.registry.authority, and TCP between the members"
        : null;
  }

  /** A standby member gets no requests, so events and a timer must trigger its announcement. */
  void noteChange() {
    if (leases.heldFor().compareTo(REGISTERED_WITHIN) >= 0) {
      firstView.noteRunningMembers();
    }
    noteIsolation();
    if (phase.get() == Phase.JOINED) {
      firstView.announceIfComplete(view.get());
    }
  }

  private synchronized void noteIsolation() {
    Phase now = phase.get();
    boolean isApart = now == Phase.ISOLATED || now == Phase.JOINING;
    hasLostServiceInIsolation =
        isApart
            && (hasLostServiceInIsolation
                || view.get().departed().stream().anyMatch(this::wasLastOfItsService));
    hasWithheldList =
        (reconnection.isUnderWay(now) || isApart)
            && (hasWithheldList || hasLostServiceInIsolation || isCutOff());
  }

  private boolean wasLastOfItsService(Member member) {
    String service = ServiceRecord.serviceId(member);
    return member.status() == MemberStatus.DEAD
        && service != null
        && services.peek().instances(service).isEmpty()
        && services.outside().instances(service).isEmpty();
  }
}
