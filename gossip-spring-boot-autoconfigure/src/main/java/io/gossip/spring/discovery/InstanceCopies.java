package io.gossip.spring.discovery;

import org.springframework.cloud.client.ServiceInstance;

/** Instances of the cluster as an {@link InstanceSource} has shown them to the application. */
public final class InstanceCopies {

  private InstanceCopies() {}

  /** Returns a member or an outside instance with another spelling of its service id. */
  public static ServiceInstance withServiceId(ServiceInstance ofCluster, String spelling) {
    return ofCluster instanceof GossipServiceInstance member
        ? member.withServiceId(spelling)
        : new OutsideServiceInstance(((OutsideServiceInstance) ofCluster).instance, spelling);
  }

  /** Returns a member at the host that it has in another registry. */
  public static GossipServiceInstance atRegisteredHost(GossipServiceInstance member) {
    return member.atRegisteredHost();
  }
}
