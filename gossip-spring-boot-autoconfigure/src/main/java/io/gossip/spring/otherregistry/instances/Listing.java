package io.gossip.spring.otherregistry.instances;

import java.util.List;
import java.util.Map;
import org.springframework.cloud.client.ServiceInstance;

/**
 * The instances of a service that the application would have without the cluster: those of its
 * first discovery client that has any.
 *
 * @param selects the members that count only if they are among these instances
 * @param isRecent whether registries were asked, and have all answered lately
 */
public record Listing(List<ServiceInstance> instances, Selects selects, boolean isRecent) {

  /** No client has answered. */
  public static final Listing NONE = new Listing(List.of(), Selects.NO_MEMBER, false);

  /** Returns whether the metadata say so. ZooKeeper lists such instances as well. */
  static boolean isOutOfService(ServiceInstance instance) {
    Map<String, String> metadata = instance.getMetadata();
    String status = metadata == null ? null : metadata.get("instance_status");
    return status != null && !status.equalsIgnoreCase("UP");
  }

  /** The members among which a client selects. */
  public enum Selects {
    /** None, unless the {@link RegistryFilter} says so: the client belongs to a registry. */
    NO_MEMBER,
    /** Those that are in another registry: the client is a static list or the application's own. */
    REGISTERED_MEMBERS,
    /** All: such a client is ordered before the cluster's. */
    ALL_MEMBERS
  }
}
