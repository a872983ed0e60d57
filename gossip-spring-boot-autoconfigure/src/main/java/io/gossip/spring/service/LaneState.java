package io.gossip.spring.service;

import io.gossip.membership.Member;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How a member announces that its instance serves only a lane. It names its service under another
 * key than usual. So whatever knows no lanes sees no service, also at members of older versions.
 */
public final class LaneState {

  private static final String LANE = "service.lane";
  private static final String SERVICE = "service.lane-of";

  private LaneState() {}

  /** Returns the instance of a member, in a lane or not; {@code null} if it offers none. */
  public static @Nullable GossipInstance instanceOf(Member member) {
    String service = member.state().get(SERVICE);
    if (service == null || laneOf(member) == null) {
      return GossipInstance.of(member);
    }
    ServiceRecord offer =
        ServiceRecord.isServiceId(service) ? ServiceRecord.read(member, service) : null;
    return offer == null ? null : new GossipInstance(member, offer);
  }

  /** Returns the entries that must change in a member's state to offer a service in a lane. */
  public static Map<String, @Nullable String> changes(
      Map<String, String> state, ServiceRecord wanted, String memberHost, String lane) {
    Map<String, String> target = wanted.toState(memberHost);
    target.remove(ServiceRecord.ID);
    target.put(SERVICE, wanted.serviceId());
    target.put(LANE, lane);
    return ServiceRecord.difference(state, target);
  }

  static @Nullable String laneOf(Member member) {
    return member.state().get(LANE);
  }
}
