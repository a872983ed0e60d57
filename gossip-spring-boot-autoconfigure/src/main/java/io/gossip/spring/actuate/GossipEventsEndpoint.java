package io.gossip.spring.actuate;

import io.gossip.spring.actuate.history.EventHistory;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/** The latest changes of members as this node saw them: {@code /actuator/gossipevents}. */
@Endpoint(id = "gossipevents", defaultAccess = Access.READ_ONLY)
public final class GossipEventsEndpoint {

  private final EventHistory history;

  /** Reads from this history. */
  public GossipEventsEndpoint(EventHistory history) {
    this.history = history;
  }

  /**
   * Returns the latest transitions, the newest first. An invalid filter is answered with 400 and a
   * sentence. All filters are texts, because Spring Boot gives no reason when it cannot convert a
   * value.
   *
   * @param type only this kind, or several kinds separated by commas
   * @param member only the member with this id
   * @param service only members that offer this service
   * @param zone only this zone; "" for members without a zone
   * @param since only from this time on: an ISO instant, or an ISO duration before now
   * @param after only transitions with a greater number
   * @param limit greatest number of transitions, 100 if not given
   */
  @ReadOperation
  @RegisterReflectionForBinding(GossipEventsDescriptor.class) // the return type does not name it
  public WebEndpointResponse<?> events(
      @Nullable String type,
      @Nullable String member,
      @Nullable String service,
      @Nullable String zone,
      @Nullable String since,
      @Nullable String after,
      @Nullable String limit) {
    EventQuery query;
    try {
      query =
          new EventQuery(
              EventQuery.types(type),
              member,
              service,
              zone,
              EventQuery.since(since, Instant.now()),
              EventQuery.after(after),
              EventQuery.limit(limit));
    } catch (IllegalArgumentException e) {
      return PlainText.refuse(e.getMessage());
    }
    return new WebEndpointResponse<>(GossipEventsDescriptor.of(history, query));
  }
}
