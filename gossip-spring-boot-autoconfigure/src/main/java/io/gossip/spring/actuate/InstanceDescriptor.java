package io.gossip.spring.actuate;

import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.OutsideInstance;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.spring.service.StatusCause;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An instance of a service, as endpoints return it.
 *
 * @param member the id of its member; {@code null} for an outside instance
 * @param outside whether it is no member, and has registered at one
 * @param lane the lane whose requests alone it gets
 * @param uri where to call it; {@code null} without a port
 * @param statusCause why it has that status, or who has set it
 */
public record InstanceDescriptor(
    String service,
    String instance,
    @Nullable String member,
    boolean outside,
    @Nullable String lane,
    @Nullable String uri,
    String status,
    @Nullable String statusCause,
    Map<String, String> metadata) {

  static InstanceDescriptor of(GossipInstance instance, ShownValues shown) {
    return of(
        instance.service(),
        instance.member().id().value(),
        instance.lane(),
        StatusCause.of(instance.member()),
        shown);
  }

  static InstanceDescriptor of(OutsideInstance instance, ShownValues shown) {
    return of(instance.service(), null, null, instance.statusCause(), shown);
  }

  private static InstanceDescriptor of(
      ServiceRecord service,
      @Nullable String member,
      @Nullable String lane,
      @Nullable String cause,
      ShownValues shown) {
    return new InstanceDescriptor(
        service.serviceId(),
        service.instanceId(),
        member,
        member == null,
        lane,
        service.port() > 0 ? service.uri().toString() : null,
        service.status().name(),
        cause,
        shown.metadata(service.metadata()));
  }
}
