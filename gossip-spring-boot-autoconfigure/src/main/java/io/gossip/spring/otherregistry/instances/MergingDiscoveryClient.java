package io.gossip.spring.otherregistry.instances;

import io.gossip.spring.discovery.GossipDiscoveryClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;

/**
 * A discovery client that returns the members together with the instances that the application
 * would find without them, each once. Spring Cloud's own composite would give all calls to one of
 * the two. A registry that hangs or fails is represented by its last answer. The class is not
 * final, because an aspect may extend it.
 */
class MergingDiscoveryClient extends CompositeDiscoveryClient {

  private final Supplier<OtherInstances> others;

  MergingDiscoveryClient(List<DiscoveryClient> clients, Supplier<OtherInstances> others) {
    super(clients);
    this.others = others;
  }

  @Override
  public List<ServiceInstance> getInstances(String serviceId) {
    Supplier<List<ServiceInstance>> local =
        () -> localClients().flatMap(client -> client.getInstances(serviceId).stream()).toList();
    return instances(serviceId, local, registries(), others.get(), (members, listed) -> members);
  }

  @Override
  public List<String> getServices() {
    List<String> local = localClients().flatMap(client -> client.getServices().stream()).toList();
    return services(local, registries(), others.get());
  }

  private Stream<DiscoveryClient> localClients() {
    return getDiscoveryClients().stream().filter(GossipDiscoveryClient.class::isInstance);
  }

  private List<DiscoveryClient> registries() {
    return getDiscoveryClients().stream()
        .filter(client -> !(client instanceof GossipDiscoveryClient))
        .toList();
  }

  /**
   * Returns the cluster's instances and those that only another client knows.
   *
   * @param adapt gets the members and the instances that are listed elsewhere; returns the members
   */
  static List<ServiceInstance> instances(
      String serviceId,
      Supplier<List<ServiceInstance>> local,
      List<DiscoveryClient> registries,
      OtherInstances others,
      BinaryOperator<List<ServiceInstance>> adapt) {
    List<ServiceInstance> members = local.get();
    boolean hasAny = !others.selected(members, Listing.NONE).isEmpty();
    Listing listing = others.askInstances(registries, serviceId, hasAny);
    List<ServiceInstance> listed = listing.instances();
    List<ServiceInstance> unknown = List.of();
    if (!listed.isEmpty()) {
      unknown = others.unknownToMembers(serviceId, listed);
      members = local.get(); // one that has joined meanwhile would be in neither list
    }
    List<ServiceInstance> all =
        new ArrayList<>(
            ListedMembers.replace(
                adapt.apply(others.selected(members, listing), listed),
                listed,
                registry -> OtherClients.hasClientOf(registries, registry)));
    all.addAll(unknown);
    return all;
  }

  /**
   * Returns each service name once. Names that differ only in upper and lower case are the same
   * service.
   */
  static List<String> services(
      List<String> local, List<DiscoveryClient> registries, OtherInstances others) {
    List<String> names = new ArrayList<>(local);
    names.addAll(others.askServices(registries, !local.isEmpty()));
    Map<String, String> services = new TreeMap<>();
    names.forEach(name -> services.putIfAbsent(name.toLowerCase(Locale.ROOT), name));
    return new ArrayList<>(services.values());
  }
}
