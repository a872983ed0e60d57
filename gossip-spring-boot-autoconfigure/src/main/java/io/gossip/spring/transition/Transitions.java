package io.gossip.spring.transition;

import io.gossip.membership.Accusation;
import io.gossip.membership.AddressText;
import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.MembershipEvent.Conflict;
import io.gossip.membership.MembershipEvent.Failed;
import io.gossip.membership.MembershipEvent.Joined;
import io.gossip.membership.MembershipEvent.Recovered;
import io.gossip.membership.MembershipEvent.Suspected;
import io.gossip.membership.MembershipEvent.Updated;
import io.gossip.membership.MembershipEvent.ZoneReachable;
import io.gossip.membership.MembershipEvent.ZoneUnreachable;
import io.gossip.spring.service.ServiceRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts the node's membership events into transitions. */
public final class Transitions {

  private Transitions() {}

  /**
   * Converts an event.
   *
   * @param view the view right after the event
   * @return {@code null} for an update that does not matter in the history, such as a new weight
   */
  public static @Nullable Transition of(MembershipEvent event, Membership view) {
    Member member = event.member();
    TransitionType type = TransitionType.of(event);
    String reason = reason(type, event, view);
    if (reason == null) {
      return null;
    }
    return switch (type) {
      case SUSPECTED -> of(type, member, reason, names(((Suspected) event).accusations()));
      case FAILED -> of(type, member, reason, names(((Failed) event).accusations()));
      case ZONE_UNREACHABLE -> ofZone(type, member, ((ZoneUnreachable) event).zone(), reason);
      case ZONE_REACHABLE -> ofZone(type, member, ((ZoneReachable) event).zone(), reason);
      default -> of(type, member, reason);
    };
  }

  private static @Nullable String reason(
      TransitionType type, MembershipEvent event, Membership view) {
    return switch (type) {
      case JOINED -> joined((Joined) event);
      case UPDATED -> RelevantChanges.between(((Updated) event).previous(), event.member());
      case RESTARTED -> "a new process at " + AddressText.of(event.member().address());
      case SUSPECTED -> ((Suspected) event).reason();
      case RECOVERED -> ((Recovered) event).reason();
      case FAILED -> ((Failed) event).reason();
      case LEFT -> "it announced that it leaves";
      case FORGOTTEN -> "it is no longer remembered";
      case ZONE_UNREACHABLE ->
          "unreachable; its "
              + ((ZoneUnreachable) event).members().size()
              + " members are kept and called last";
      case ZONE_REACHABLE ->
          "answers again; " + ((ZoneReachable) event).members().size() + " members are back";
      case ISOLATED -> "it hears no other member, or only few";
      case CONNECTED -> "it hears most of the others" + size(view);
      case CONFLICT ->
          "another running process has the same id, at "
              + AddressText.of(((Conflict) event).other());
      case RESYNC -> throw new AssertionError(event);
    };
  }

  /**
   * Returns the transition for dropped events. If none was dropped, this node was stopped and
   * started again.
   */
  public static Transition resync(Membership view, int dropped) {
    String why =
        dropped == 0
            ? "this node has started again"
            : dropped + " events came too fast and were dropped";
    String reason = why + size(view);
    return of(TransitionType.RESYNC, view.self(), reason);
  }

  private static Transition of(TransitionType type, Member member, String reason) {
    return of(type, member, reason, List.of());
  }

  private static Transition of(TransitionType type, Member member, String reason, List<String> by) {
    ServiceRecord offer = RelevantChanges.offer(member);
    return new Transition(
        type,
        member.id().value(),
        member.zone(),
        offer == null ? ServiceRecord.serviceId(member) : offer.serviceId(),
        reason,
        by);
  }

  private static Transition ofZone(TransitionType type, Member self, String zone, String reason) {
    return new Transition(type, self.id().value(), zone, null, reason, List.of());
  }

  private static String joined(Joined joined) {
    String place = AddressText.of(joined.member().address());
    if (joined.isRestart()) {
      return "a new process at " + place + ", with the id of a member that had failed or left";
    }
    return (joined.previous() == null ? "new here, at " : "back, at ") + place;
  }

  private static List<String> names(List<Accusation> accusations) {
    return accusations.stream().limit(Transition.MAX_BY).map(Accusation::accuser).toList();
  }

  private static String size(Membership view) {
    int members = view.members().size();
    return "; " + members + (members == 1 ? " member" : " members");
  }
}
