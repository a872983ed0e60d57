package io.gossip.spring.external;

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
    /** The client of a registry only reports what is registered. */
    NO_MEMBER,
    /** A static list or the application's own client has hidden other registries' instances. */
    REGISTERED_MEMBERS,
    /** Such a client that is ordered before the cluster replaces whatever else is found. */
    ALL_MEMBERS
  }
}
