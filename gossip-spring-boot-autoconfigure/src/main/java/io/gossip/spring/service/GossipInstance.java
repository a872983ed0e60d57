package io.gossip.spring.service;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import org.jspecify.annotations.Nullable;

/**
 * An instance of a service: the service and the member that offers it.
 *
 * @param member the member, as it is in the view
 * @param service the service that it offers
 */
public record GossipInstance(Member member, ServiceRecord service) {

  /**
   * Returns the instance that a member offers.
   *
   * @return {@code null} if the member offers no service, or only in a lane
   */
  public static @Nullable GossipInstance of(Member member) {
    ServiceRecord service = ServiceRecord.read(member);
    return service == null ? null : new GossipInstance(member, service);
  }

  /** Returns whether the member is under suspicion. */
  public boolean isSuspect() {
    return member.status() == MemberStatus.SUSPECT;
  }

  /**
   * Returns whether the instance can be called: its member is active, its status is UP, and it has
   * a port and a weight.
   */
  public boolean isRoutable() {
    return Avoidance.byAllCallers(this) == null;
  }

  /** Returns the lane whose requests alone it serves; {@code null} for a usual instance. */
  public @Nullable String lane() {
    return LaneState.laneOf(member);
  }

  /** Returns the zone in which the instance runs; empty if it is unknown. */
  public String zone() {
    return member.zone();
  }

  /**
   * Returns whether callers see no difference between this and another instance. Suspicion is
   * ignored.
   */
  public boolean looksLike(GossipInstance other) {
    return service.equals(other.service) && zone().equals(other.zone());
  }

  /** Returns the place at which this instance is called. */
  Place place() {
    return new Place(service.instanceId(), service.host(), service.port(), service.scheme());
  }

  /** An instance and the address at which it is called. Another port is another place. */
  record Place(String instanceId, String host, int port, String scheme) {}
}
