package io.gossip.spring.otherregistry.instances;

import io.gossip.spring.discovery.GossipServiceInstance;
import io.gossip.spring.discovery.InstanceCopies;
import io.gossip.spring.discovery.ListedMember;
import io.gossip.spring.discovery.OutsideServiceInstance;
import io.gossip.spring.discovery.WebAddress;
import java.util.List;
import java.util.function.Predicate;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Gives members the class and the host that they have in another registry. Applications cast to the
 * class, gateways and Spring Boot Admin read what only it has, such as Consul's tags, and the rules
 * of proxies name the host.
 */
public final class ListedMembers {

  private static final String EUREKA = "eureka";
  private static final String CONSUL = "consul";

  private ListedMembers() {}

  /**
   * Returns the instances, with a {@link ListedMember} for each member that the application would
   * also have found without the cluster.
   *
   * @param listed the instances of the same service in the other registry
   * @param asks whether the application looks services up in a registry. Eureka lists a new
   *     instance up to a minute later than the cluster, and any registry may be late or down.
   */
  public static List<ServiceInstance> replace(
      List<ServiceInstance> instances, List<ServiceInstance> listed, Predicate<String> asks) {
    if (listed.isEmpty() && !asks.test(EUREKA) && !asks.test(CONSUL)) {
      return instances;
    }
    ListedInstances entries = new ListedInstances(listed);
    return instances.stream()
        .map(each ->
            each instanceof GossipServiceInstance member
                ? replace(member, entries, asks)
                : asListed(each, entries))
        .toList();
  }

  private static ServiceInstance asListed(ServiceInstance instance, ListedInstances entries) {
    ServiceInstance entry =
        instance instanceof OutsideServiceInstance ? entries.find(instance) : null;
    return entry != null && WebAddress.of(entry).equals(WebAddress.of(instance)) ? entry : instance;
  }

  private static ServiceInstance replace(
      GossipServiceInstance member, ListedInstances entries, Predicate<String> asks) {
    ServiceInstance entry = entries.find(member);
    if (entry != null) {
      return ListedMemberProxy.of(InstanceCopies.atRegisteredHost(member), entry);
    }
    String registry = ListedInstances.registryOf(member);
    if (!(registry.equals(EUREKA) || registry.equals(CONSUL)) || !asks.test(registry)) {
      return member;
    }
    // If the registry lists nothing, it may be unused, and that host may not resolve.
    GossipServiceInstance early =
        entries.isEmpty() ? member : InstanceCopies.atRegisteredHost(member);
    entry = registry.equals(EUREKA) ? EarlyEurekaInstance.of(early) : EarlyConsulInstance.of(early);
    return entry == null ? early : ListedMemberProxy.of(early, entry);
  }
}
