package io.gossip.spring.discovery;

import io.gossip.spring.external.ListedInstances;
import java.util.List;
import org.springframework.cloud.client.ServiceInstance;

/**
 * Gives members the class and the host that they have in another registry. Applications cast to the
 * class, gateways and Spring Boot Admin read what only it has, such as Consul's tags, and the rules
 * of proxies name the host.
 */
final class ListedMembers {

  private ListedMembers() {}

  /**
   * Returns the instances, with a {@link ListedMember} for each member that the application would
   * also have found without the cluster.
   *
   * @param listed the instances of the same service in the other registry
   * @param asksEureka whether the application looks services up in Eureka, which lists a new
   *     instance up to a minute later than the cluster
   */
  static List<ServiceInstance> replace(
      List<ServiceInstance> instances, List<ServiceInstance> listed, boolean asksEureka) {
    if (listed.isEmpty() && !asksEureka) {
      return instances;
    }
    ListedInstances entries = new ListedInstances(listed);
    return instances.stream()
        .map(
            each ->
                each instanceof GossipServiceInstance member
                    ? replace(member, entries, asksEureka)
                    : each)
        .toList();
  }

  private static ServiceInstance replace(
      GossipServiceInstance member, ListedInstances entries, boolean asksEureka) {
    ServiceInstance entry = entries.find(member);
    if (entry != null) {
      return ListedMemberProxy.of(member.atRegisteredHost(), entry);
    }
    if (!asksEureka || !ListedInstances.registryOf(member).equals("eureka")) {
      return member;
    }
    // If Eureka lists nothing, it may be unused, and nobody may ever have resolved that host.
    GossipServiceInstance early = entries.isEmpty() ? member : member.atRegisteredHost();
    entry = EarlyEurekaInstance.of(early);
    return entry == null ? early : ListedMemberProxy.of(early, entry);
  }
}
