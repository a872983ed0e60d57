package io.gossip.spring.event;

import io.gossip.GossipNode;
import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.MembershipEvent.Conflict;
import io.gossip.membership.MembershipEvent.Failed;
import io.gossip.membership.MembershipEvent.Joined;
import io.gossip.membership.MembershipEvent.Recovered;
import io.gossip.membership.MembershipEvent.Restarted;
import io.gossip.membership.MembershipEvent.Suspected;
import io.gossip.membership.MembershipEvent.Updated;
import io.gossip.membership.MembershipEvent.ZoneReachable;
import io.gossip.membership.MembershipEvent.ZoneUnreachable;
import io.gossip.revocation.RevocationList;
import io.gossip.spring.service.RevocationChange;
import io.gossip.spring.service.ServiceChange;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.spring.service.ServiceStatus;
import io.gossip.spring.service.ServiceTracker;
import io.gossip.spring.transition.TransitionType;
import io.gossip.swim.SwimStats;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Translates the node's membership events into application events. Called for each event, in order.
 */
final class EventTranslator {

  private final GossipNode node;
  private final boolean suspicion;
  private final ServiceTracker services;

  /** Statistics of the last start that was announced. The node has a new object for each start. */
  private @Nullable SwimStats run;

  private boolean joined;
  private RevocationList revoked = RevocationList.UNKNOWN;

  EventTranslator(GossipNode node, boolean suspicion, boolean includeSelf) {
    this.node = node;
    this.suspicion = suspicion;
    this.services = new ServiceTracker(includeSelf);
  }

  /**
   * Returns the events for a start of the node, or none if this start was already announced. After
   * a further start, they include the services that have changed since the previous one. Changes of
   * the revocations that were not announced yet follow.
   */
  List<GossipEvent> started(Membership view) {
    List<GossipEvent> events = new ArrayList<>();
    SwimStats now = node.stats();
    if (!isAnnounced(now)) {
      joined = false;
      events.add(new GossipNodeStartedEvent(node, view));
      if (run != null) {
        addServices(events, view, services.resync(view));
      }
      run = now;
    }
    addRevocations(events, view);
    return events;
  }

  private void addRevocations(List<GossipEvent> events, Membership view) {
    RevocationList now = node.revocations().list();
    if (now.equals(revoked)) {
      return;
    }
    RevocationChange change = RevocationChange.between(revoked.entries(), now.entries());
    revoked = now;
    if (!change.isEmpty()) {
      events.add(new RevocationsChangedEvent(node, view, change));
      addServices(events, view, services.apply(now, view.self().id()));
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private boolean isAnnounced(SwimStats now) {
    return run == now;
  }

  List<GossipEvent> resync(Membership view, int dropped) {
    List<GossipEvent> events = started(view);
    events.add(new GossipResyncEvent(node, view, dropped));
    addServices(events, view, services.resync(view));
    return events;
  }

  List<GossipEvent> translate(MembershipEvent event, Membership view) {
    List<GossipEvent> events = started(view);
    GossipEvent translated = event(event, view);
    if (translated != null) {
      events.add(translated);
    }
    addStatus(events, event, view);
    for (Member member : affectedMembers(event)) {
      addServices(events, view, services.apply(member, view.self().id()));
    }
    return events;
  }

  private @Nullable GossipEvent event(MembershipEvent event, Membership view) {
    Member member = event.member();
    return switch (TransitionType.of(event)) {
      case JOINED -> new MemberJoinedEvent(node, view, (Joined) event);
      case UPDATED -> new MemberUpdatedEvent(node, view, member, ((Updated) event).previous());
      case RESTARTED ->
          new MemberRestartedEvent(node, view, member, ((Restarted) event).previous());
      case SUSPECTED -> suspicion ? new MemberSuspectedEvent(node, view, (Suspected) event) : null;
      case RECOVERED -> suspicion ? new MemberRecoveredEvent(node, view, (Recovered) event) : null;
      case FAILED -> new MemberFailedEvent(node, view, (Failed) event);
      case LEFT -> new MemberLeftEvent(node, view, member);
      case FORGOTTEN -> new MemberEvictedEvent(node, view, member);
      case ZONE_UNREACHABLE ->
          new GossipZoneUnreachableEvent(
              node, view, ((ZoneUnreachable) event).zone(), affectedMembers(event));
      case ZONE_REACHABLE ->
          new GossipZoneReachableEvent(
              node, view, ((ZoneReachable) event).zone(), affectedMembers(event));
      case ISOLATED -> new GossipIsolatedEvent(node, view);
      case CONNECTED -> connected(view);
      case CONFLICT -> new GossipConflictEvent(node, view, ((Conflict) event).other());
      case RESYNC -> throw new AssertionError(event);
    };
  }

  private GossipEvent connected(Membership view) {
    boolean again = joined;
    joined = true;
    return again
        ? new GossipReconnectedEvent(node, view)
        : new GossipClusterJoinedEvent(node, view);
  }

  /** Returns the members that an event is about, as they are after it. */
  private static List<Member> affectedMembers(MembershipEvent event) {
    return switch (TransitionType.of(event)) {
      case ZONE_UNREACHABLE -> ((ZoneUnreachable) event).members();
      case ZONE_REACHABLE -> ((ZoneReachable) event).members();
      case ISOLATED, CONNECTED, CONFLICT -> List.of();
      default -> List.of(event.member());
    };
  }

  private void addStatus(List<GossipEvent> events, MembershipEvent event, Membership view) {
    Member previous =
        event instanceof Updated updated
            ? updated.previous()
            : event instanceof Restarted restarted ? restarted.previous() : null;
    if (previous == null) {
      return;
    }
    ServiceStatus from = status(previous);
    ServiceStatus to = status(event.member());
    if (!Objects.equals(from, to)) {
      events.add(new MemberStatusChangedEvent(node, view, event.member(), from, to));
    }
  }

  private static @Nullable ServiceStatus status(Member member) {
    ServiceRecord service = ServiceRecord.read(member);
    return service == null ? null : service.status();
  }

  private void addServices(List<GossipEvent> events, Membership view, List<ServiceChange> changes) {
    for (ServiceChange change : changes) {
      events.add(new ServiceInstancesChangedEvent(node, view, change));
    }
  }
}
