package io.gossip.spring.otherregistry.instances;

import io.gossip.membership.Identity;
import io.gossip.spring.discovery.InstanceSource;
import io.gossip.spring.discovery.KnownAddresses;
import io.gossip.spring.discovery.MemberAddresses;
import io.gossip.spring.discovery.WebAddress;
import io.gossip.spring.service.Avoidance;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/**
 * The instances that other registries know and the cluster does not. If a member offers its service
 * at an address, or did so until it left or failed, the cluster's knowledge is used for that
 * address. Thread-safe.
 */
public final class OtherInstances implements InstanceSource {

  /**
   * The result for one answer of the registries. Valid as long as all inputs are the same objects.
   */
  private record CachedResult(
      List<ServiceInstance> from,
      KnownAddresses known,
      Set<WebAddress> closed,
      List<ServiceInstance> found) {

    @SuppressWarnings("ReferenceEquality") // each change creates new objects
    boolean isOf(List<ServiceInstance> answer, KnownAddresses now, Set<WebAddress> refusing) {
      return from == answer && known == now && closed == refusing;
    }
  }

  private final MemberAddresses members;
  private final OtherRegistries registries;
  private final ClosedAddresses closed;
  private final RegistryFilter filter;
  private final Map<String, CachedResult> made = new ConcurrentHashMap<>();

  /** Creates the instances from the answers of these registries and from these members. */
  public OtherInstances(
      MemberAddresses members,
      OtherRegistries registries,
      ClosedAddresses closed,
      RegistryFilter filter) {
    this.filter = filter;
    this.members = members;
    this.registries = registries;
    this.closed = closed;
  }

  @Override
  public List<ServiceInstance> of(String serviceId) {
    return of(serviceId, registries.instances(serviceId));
  }

  @Override
  public List<ServiceInstance> peek(String serviceId) {
    return of(serviceId, registries.answer(serviceId).instances());
  }

  @Override
  public List<ServiceInstance> selected(String serviceId, List<ServiceInstance> ours) {
    return filter.cached(serviceId, ours, registries.answer(serviceId));
  }

  /** Returns those of the members that pass the {@link RegistryFilter}, by this answer. */
  public List<ServiceInstance> selected(List<ServiceInstance> ours, Listing listing) {
    return filter.apply(ours, listing);
  }

  @Override
  public List<ServiceInstance> lastAnswer(String serviceId) {
    return registries.answer(serviceId).instances();
  }

  @Override
  public List<ServiceInstance> asListed(
      List<ServiceInstance> instances, List<ServiceInstance> answer) {
    return ListedMembers.replace(instances, answer, this::asks);
  }

  /** Returns whether the application looks services up in a registry such as "eureka". */
  public boolean asks(String registry) {
    return registries.asks(registry);
  }

  /** Returns whether {@link OtherClients#answersInCallersThread} holds for all registries. */
  @Override
  public boolean answerInCallersThread() {
    return registries.answerInCallersThread();
  }

  /** Has to be called before a look-up leaves its thread, which may be creating beans. */
  public void prepareForOtherThread() {
    registries.createClientsInStart();
  }

  @Override
  public Set<String> calledServices() {
    return registries.answers().keySet();
  }

  @Override
  public boolean wasAsked(String serviceId) {
    return registries.wasAsked(serviceId);
  }

  @Override
  public Map<String, List<ServiceInstance>> listed() {
    Map<String, List<ServiceInstance>> listed = registries.answers();
    listed.replaceAll((name, all) ->
        all.stream().filter(each -> !members.current().belongsToMember(name, each)).toList());
    return listed;
  }

  private List<ServiceInstance> of(String serviceId, List<ServiceInstance> answer) {
    if (answer.isEmpty()) {
      return List.of();
    }
    KnownAddresses known = members.current();
    CachedResult former = made.get(serviceId);
    if (former != null && former.isOf(answer, known, closed.current())) {
      return former.found;
    }
    List<ServiceInstance> all = unknownToMembers(serviceId, answer);
    Set<WebAddress> refusing = closed.current(); // the line before may have added addresses
    List<ServiceInstance> found = former != null && isSame(former.found, all) ? former.found : all;
    made.put(serviceId, new CachedResult(answer, known, refusing, found));
    return found;
  }

  /**
   * Returns whether both lists contain the same objects. Instances can be equal and still have
   * different metadata.
   */
  @SuppressWarnings("ReferenceEquality")
  private static boolean isSame(List<ServiceInstance> one, List<ServiceInstance> other) {
    return one.size() == other.size()
        && IntStream.range(0, one.size()).allMatch(i -> one.get(i) == other.get(i));
  }

  /** Asks the registries, waits for their answers, and returns the same as {@link #of}. */
  public List<ServiceInstance> ask(String serviceId) {
    return ask(serviceId, false);
  }

  @Override
  public List<ServiceInstance> ask(String serviceId, boolean hasOthers) {
    registries.ask(serviceId, hasOthers);
    return of(serviceId);
  }

  @Override
  public boolean isOutdated(String serviceId) {
    return registries.isOutdated(serviceId);
  }

  /**
   * Asks these registries for the instances of a service. One that hangs or fails gives its last
   * answer; its failure is thrown only if the caller would have nothing.
   *
   * @param hasOthers whether the caller has instances from elsewhere
   */
  public Listing askInstances(List<DiscoveryClient> clients, String serviceId, boolean hasOthers) {
    return registries.askInstances(clients, serviceId, hasOthers);
  }

  /** Asks these registries for the names of their services, as {@link #askInstances} does. */
  public List<String> askServices(List<DiscoveryClient> clients, boolean hasOthers) {
    return registries.askServices(clients, hasOthers);
  }

  /**
   * Returns the instances of a service about which the cluster knows nothing, one for each address.
   */
  public List<ServiceInstance> unknownToMembers(String serviceId, List<ServiceInstance> instances) {
    KnownAddresses known = members.current();
    Set<WebAddress> seen = new HashSet<>();
    return instances.stream()
        .filter(each ->
            !known.belongsToMember(serviceId, each)
                && whyNotListed(each) == null
                && seen.add(WebAddress.of(each)))
        .toList();
  }

  @Override
  public @Nullable Avoidance whyNotListed(ServiceInstance instance) {
    if (members.isRevoked(instance)) {
      return Avoidance.REVOKED;
    }
    if (Listing.isOutOfService(instance)) {
      return Avoidance.NOT_UP;
    }
    WebAddress address = WebAddress.of(instance);
    Identity departed = members.current().departed(instance);
    return departed != null && closed.isClosedSince(address, departed) ? Avoidance.DEPARTED : null;
  }
}
