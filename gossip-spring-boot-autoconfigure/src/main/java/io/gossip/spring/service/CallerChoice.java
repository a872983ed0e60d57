package io.gossip.spring.service;

import io.gossip.membership.Identity;
import io.gossip.membership.NodeId;
import io.gossip.membership.Problem;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Says which instances this application does not call: with its load balancer, or without one. */
public interface CallerChoice {

  /**
   * An instance that only another registry knows, and that is not called.
   *
   * @param identity stands for its address
   */
  record OtherInstance(String service, Identity identity, URI uri, Avoidance reason) {}

  /** Returns why the instance of a member is not called; {@code null} if it is. */
  @Nullable Avoidance whyAvoided(GossipInstance instance);

  /** Returns whether calls keep away from an outside instance that is UP. */
  default boolean avoids(OutsideInstance instance) {
    return false;
  }

  /** Returns the problems of the services that this application calls. */
  default List<Problem> problems() {
    return List.of();
  }

  /** Returns whether suspected instances are called like any other. */
  default boolean includesSuspects() {
    return false;
  }

  /** Returns the instances of other registries that are not called. */
  default List<OtherInstance> avoidedOthers() {
    return List.of();
  }

  /** Returns how many instances only other registries list, for each service that is called. */
  default Map<String, Integer> countOthers() {
    return Map.of();
  }

  /** Returns whether a member is {@link Avoidance#UNLISTED}. */
  default boolean hasUnlistedMembers() {
    return false;
  }

  /** Returns whether another registry lists the address that this id stands for. */
  default boolean isListedElsewhere(NodeId id) {
    return false;
  }
}
