package io.gossip.spring.discovery;

import java.util.ArrayList;
import java.util.List;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/**
 * Spring Cloud's discovery client for the services of the cluster. It reads this node's view, so it
 * never sends a request. It waits only briefly at the start, until the node has joined. The caller
 * may change the lists that it gets.
 */
public class GossipDiscoveryClient implements DiscoveryClient {

  private final ServiceInstances instances;
  private final boolean includeSuspect;
  private final int order;

  /**
   * Creates a client that reads these instances.
   *
   * @param includeSuspect whether instances under suspicion are shown
   * @param order position among the discovery clients; lower values come first
   */
  public GossipDiscoveryClient(ServiceInstances instances, boolean includeSuspect, int order) {
    this.instances = instances;
    this.includeSuspect = includeSuspect;
    this.order = order;
  }

  @Override
  public String description() {
    return "Gossip Discovery Client";
  }

  @Override
  public List<ServiceInstance> getInstances(String serviceId) {
    instances.awaitCluster();
    return new ArrayList<>(
        includeSuspect ? instances.all(serviceId) : instances.unsuspected(serviceId));
  }

  @Override
  public List<String> getServices() {
    instances.awaitCluster();
    return new ArrayList<>(instances.names());
  }

  @Override
  public int getOrder() {
    return order;
  }
}
