package io.gossip.spring.actuate;

import io.gossip.spring.actuate.history.EventHistory;
import io.gossip.spring.actuate.history.RecordedTransition;
import io.gossip.spring.transition.Transition;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The latest transitions, as the endpoint {@code gossipevents} returns them.
 *
 * @param capacity greatest number of transitions that are kept
 * @param recorded number of transitions since this process started
 * @param events the requested transitions, the newest first
 */
public record GossipEventsDescriptor(int capacity, long recorded, List<Event> events)
    implements OperationResponseBody {

  /**
   * A transition.
   *
   * @param sequence its number, from 1
   * @param at when this node noticed it
   * @param type kind of the transition
   * @param member id of the member concerned
   * @param zone zone of the member, or the zone concerned; {@code null} for none
   * @param service service that the member offers; {@code null} for none
   * @param reason the reason or further details, in words
   * @param by members that reported it, at most 8
   */
  public record Event(
      long sequence,
      Instant at,
      String type,
      String member,
      @Nullable String zone,
      @Nullable String service,
      String reason,
      List<String> by) {}

  static GossipEventsDescriptor of(EventHistory history, EventQuery query) {
    return new GossipEventsDescriptor(
        history.capacity(),
        history.recorded(),
        history.latest(query::selects, query.limit()).stream()
            .map(GossipEventsDescriptor::event)
            .toList());
  }

  private static Event event(RecordedTransition recorded) {
    Transition transition = recorded.transition();
    return new Event(
        recorded.sequence(),
        recorded.at(),
        transition.type().name(),
        transition.member(),
        transition.zone().isEmpty() ? null : transition.zone(),
        transition.service(),
        transition.reason(),
        transition.by());
  }
}
