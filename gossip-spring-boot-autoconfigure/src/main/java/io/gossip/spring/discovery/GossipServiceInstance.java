package io.gossip.spring.discovery;

import io.gossip.spring.service.CallerMetadata;
import io.gossip.spring.service.GossipInstance;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * An instance of a service that a member offers, as Spring Cloud needs it. Two objects are equal if
 * their service and instance id are equal, so that a load balancer recognises an instance that it
 * chose before.
 */
public final class GossipServiceInstance extends AnnouncedInstance {

  private final GossipInstance instance;

  /** Creates the Spring Cloud form of an instance. */
  public GossipServiceInstance(GossipInstance instance) {
    this(instance, instance.service().serviceId(), instance.service().uriHost());
  }

  private GossipServiceInstance(GossipInstance instance, String serviceId, String host) {
    super(instance.service(), serviceId, host, metadata(instance));
    this.instance = instance;
  }

  /**
   * Returns the member behind an instance. Beside another registry, use this in place of a cast: a
   * member that is also registered there has the class of that registry.
   *
   * @return {@code null} if no member offers the instance
   */
  public static @Nullable GossipServiceInstance of(ServiceInstance instance) {
    if (instance instanceof GossipServiceInstance member) {
      return member;
    }
    return instance instanceof ListedMember listed ? listed.gossipInstance() : null;
  }

  /**
   * Returns the metadata of an instance, with the entries that other libraries expect, such as
   * {@code zone}, {@code version} and {@code weight}. A member that is also in another registry has
   * these three only if they are set for its service, because callers may route by their absence.
   */
  public static Map<String, String> metadata(GossipInstance instance) {
    return CallerMetadata.of(instance);
  }

  /** Returns the service and the member that offers it. */
  public GossipInstance instance() {
    return instance;
  }

  /** Returns this instance with another spelling of its service id. */
  GossipServiceInstance withServiceId(String spelling) {
    return new GossipServiceInstance(instance, spelling, getHost());
  }

  /** Returns this instance at the host that it has in another registry. */
  GossipServiceInstance atRegisteredHost() {
    String registered = instance.service().registeredHost();
    return registered == null
        ? this
        : new GossipServiceInstance(instance, getServiceId(), registered);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof GossipServiceInstance that
        && getInstanceId().equals(that.getInstanceId())
        && getServiceId().equals(that.getServiceId());
  }

  @Override
  public int hashCode() {
    return getInstanceId().hashCode();
  }
}
