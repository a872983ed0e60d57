package io.gossip.spring.discovery;

import io.gossip.spring.external.OtherInstances;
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
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClient;

/**
 * A discovery client that returns the instances of all registries, each once. Spring Cloud's own
 * composite returns only those of the first client that has any, so that one of two registries
 * would get all calls. A registry that hangs or fails is represented by its last answer.
 */
final class MergingDiscoveryClient extends CompositeDiscoveryClient {

  private final Supplier<OtherInstances> others;

  MergingDiscoveryClient(List<DiscoveryClient> clients, Supplier<OtherInstances> others) {
    super(clients);
    this.others = others;
  }

  @Override
  public List<ServiceInstance> getInstances(String serviceId) {
    List<ServiceInstance> local =
        localClients().flatMap(client -> client.getInstances(serviceId).stream()).toList();
    return instances(serviceId, local, registries(), others.get(), (members, listed) -> members);
  }

  @Override
  public List<String> getServices() {
    List<String> local = localClients().flatMap(client -> client.getServices().stream()).toList();
    return services(local, registries(), others.get());
  }

  private Stream<DiscoveryClient> localClients() {
    return getDiscoveryClients().stream().filter(MergingDiscoveryClient::isLocal);
  }

  private List<DiscoveryClient> registries() {
    return getDiscoveryClients().stream().filter(client -> !isLocal(client)).toList();
  }

  /** Returns whether the client answers from memory: that of the cluster, or of the properties. */
  private static boolean isLocal(DiscoveryClient client) {
    return client instanceof GossipDiscoveryClient || client instanceof SimpleDiscoveryClient;
  }

  /**
   * Returns the cluster's instances and those that only the properties or other registries know.
   *
   * @param local the instances of the cluster and of the properties
   * @param adapt gets the members and the instances that are listed elsewhere; returns the members
   */
  static List<ServiceInstance> instances(
      String serviceId,
      List<ServiceInstance> local,
      List<DiscoveryClient> registries,
      OtherInstances others,
      BinaryOperator<List<ServiceInstance>> adapt) {
    List<ServiceInstance> members = new ArrayList<>();
    List<ServiceInstance> listed = new ArrayList<>();
    local.forEach(each -> (each instanceof GossipServiceInstance ? members : listed).add(each));
    boolean hasAny =
        !listed.isEmpty() || !others.selected(serviceId, members, listed, List.of()).isEmpty();
    listed.addAll(others.askInstances(registries, serviceId, hasAny));
    List<ServiceInstance> selected = others.selected(serviceId, members, listed, registries);
    List<ServiceInstance> all = new ArrayList<>(adapt.apply(selected, listed));
    if (!listed.isEmpty()) {
      all.addAll(others.unknownToMembers(serviceId, listed));
    }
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
