package io.gossip.spring.discovery;

import io.gossip.membership.Identity;
import io.gossip.membership.NodeId;
import io.gossip.spring.service.Avoidance;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.LastOutsideInstances;
import io.gossip.spring.service.OutsideInstance;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * The instances of each service in the form that Spring Cloud needs, together with those that other
 * registries know. The lists are built once for each change of a service and not for each call. A
 * call costs one look-up and always sees the node's current view.
 */
public final class ServiceInstances {

  /**
   * The lists that were built from one list of the directory. They are valid as long as the
   * directory returns the same list object.
   */
  private record InstanceLists(
      List<GossipInstance> from,
      List<OutsideInstance> outside,
      List<ServiceInstance> all,
      List<ServiceInstance> unsuspected) {
    static final InstanceLists NOTHING =
        new InstanceLists(List.of(), List.of(), List.of(), List.of());
  }

  private final GossipServices services;
  private final LastOutsideInstances registered;
  private final Map<String, InstanceLists> made = new ConcurrentHashMap<>();
  private final Map<String, CallableInstances> callable = new ConcurrentHashMap<>();
  private final @Nullable InstanceSource others;

  /** Creates the instances of these services, without other registries. */
  public ServiceInstances(GossipServices services) {
    this(services, null);
  }

  /**
   * Creates the instances of these services.
   *
   * @param others instances that other registries know; {@code null} to use only those of the
   *     cluster
   */
  public ServiceInstances(GossipServices services, @Nullable InstanceSource others) {
    this.services = services;
    this.registered = new LastOutsideInstances(services, InstantSource.system());
    this.others = others;
  }

  /** Does what {@link GossipServices#awaitCluster} does. No other method waits for the node. */
  boolean awaitCluster() {
    return services.awaitCluster();
  }

  CompletionStage<Void> whenClusterIsKnown() {
    return services.whenClusterIsKnown();
  }

  /**
   * Returns all instances of a service that the cluster has and that can be called, ordered by
   * instance id, the members first.
   */
  public List<ServiceInstance> all(String serviceId) {
    return of(serviceId).all;
  }

  /** Returns the instances of {@link #all} whose member is not under suspicion. */
  public List<ServiceInstance> unsuspected(String serviceId) {
    return of(serviceId).unsuspected;
  }

  /** Returns the instances that may be called. Other registries are asked for them from now on. */
  public CallableInstances callable(String name) {
    return callable(name, others == null ? List.of() : others.of(name));
  }

  /** Returns the same, but other registries are not asked because of it. */
  public CallableInstances known(String name) {
    return callable(name, others == null ? List.of() : others.peek(name));
  }

  /** Returns why a member is not among the {@link #callable} instances; {@code null} if it is. */
  public @Nullable Avoidance whyExcluded(GossipInstance instance) {
    Avoidance reason = services.whyNotListed(instance);
    String name = instance.service().serviceId();
    return reason == null
            && others != null
            && others.wasAsked(name)
            && known(name).isUnlisted(instance.member().identity())
        ? Avoidance.UNLISTED
        : reason;
  }

  /** Returns the same for an instance {@link #ofOtherRegistries}. */
  public @Nullable Avoidance whyExcluded(ServiceInstance other) {
    return others == null ? null : others.whyNotListed(other);
  }

  /** Returns what other registries list and no member offers, for each service that is called. */
  public Map<String, List<ServiceInstance>> ofOtherRegistries() {
    return others == null ? Map.of() : others.listed();
  }

  /** Returns whether a member is not called because another discovery client does not list it. */
  public boolean hasUnlistedMembers() {
    if (others != null) {
      for (String name : others.calledServices()) {
        List<ServiceInstance> ours = of(name).all;
        if (others.selected(name.toLowerCase(Locale.ROOT), ours).size() < ours.size()) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns whether a registration or another registry has the address that this id stands for. */
  public boolean isListedElsewhere(NodeId id) {
    return services.outside().all().stream()
            .anyMatch(each -> WebAddress.of(each.service()).identity().id().equals(id))
        || (others != null
            && others.listed().values().stream()
                .flatMap(List::stream)
                .anyMatch(each -> identity(each).id().equals(id)));
  }

  /**
   * Asks the other registries, waits for their answers, and then returns the same as {@link
   * #callable}. Does not wait if there are no other registries.
   */
  public CallableInstances askOtherRegistries(String name) {
    if (others != null) {
      others.ask(name, !callable(name).all().isEmpty());
    }
    return callable(name);
  }

  /**
   * Returns whether a call has to {@linkplain #askOtherRegistries ask} even if it has instances.
   */
  public boolean areOthersOutdated(String name) {
    return others != null && others.isOutdated(name);
  }

  /** Returns whether other registries would answer in the caller's thread without the starter. */
  public boolean othersAnswerInCallersThread() {
    return others == null || others.answerInCallersThread();
  }

  /** Returns whether instances of other registries are among those to call. */
  public boolean hasOthers() {
    return others != null;
  }

  private CallableInstances callable(String name, List<ServiceInstance> found) {
    String serviceId = name.toLowerCase(Locale.ROOT);
    List<ServiceInstance> ours = of(name).all;
    CallableInstances.Inputs inputs =
        new CallableInstances.Inputs(
            ours,
            others == null ? ours : others.selected(serviceId, ours),
            found,
            others == null ? List.of() : others.lastAnswer(serviceId));
    CallableInstances now = callable.get(serviceId);
    if (now == null || !now.isFor(inputs)) {
      now = new CallableInstances(inputs, others);
      if (now.all().isEmpty()) {
        callable.remove(serviceId);
      } else {
        callable.put(serviceId, now);
      }
    }
    return now;
  }

  /** Returns the names of the services that have an instance, ordered. */
  public List<String> names() {
    return List.copyOf(registered.allNames());
  }

  @SuppressWarnings("ReferenceEquality") // each change creates new lists
  private InstanceLists of(String name) {
    String serviceId = name.toLowerCase(Locale.ROOT);
    List<GossipInstance> now = services.peek().instances(serviceId);
    List<OutsideInstance> outside = registered.of(serviceId, !now.isEmpty());
    InstanceLists former = made.get(serviceId);
    if (former != null && former.from == now && former.outside == outside) {
      return former;
    }
    if (now.isEmpty() && outside.isEmpty()) {
      made.remove(serviceId); // a caller may ask for any name, so nothing is kept for it
      return InstanceLists.NOTHING;
    }
    if (former == null) { // a new service: forget those that are gone
      made.keySet()
          .removeIf(
              id -> services.peek().instances(id).isEmpty() && registered.of(id, false).isEmpty());
      callable.keySet().retainAll(made.keySet());
    }
    InstanceLists latest = make(now, outside, former);
    made.put(serviceId, latest);
    return latest;
  }

  private static InstanceLists make(
      List<GossipInstance> from, List<OutsideInstance> outside, @Nullable InstanceLists former) {
    IdentityHashMap<Object, ServiceInstance> known = new IdentityHashMap<>();
    if (former != null) {
      former.all.forEach(each ->
          known.put(
              each instanceof OutsideServiceInstance other
                  ? other.instance
                  : ((GossipServiceInstance) each).instance(),
              each));
    }
    List<ServiceInstance> all = new ArrayList<>(from.size());
    List<ServiceInstance> unsuspected = new ArrayList<>(from.size());
    for (GossipInstance instance : from) {
      ServiceInstance same = known.get(instance);
      ServiceInstance made = same == null ? new GossipServiceInstance(instance) : same;
      all.add(made);
      if (!instance.isSuspect()) {
        unsuspected.add(made);
      }
    }

    for (OutsideInstance instance : outside) {
      ServiceInstance made =
          known.computeIfAbsent(instance, any -> new OutsideServiceInstance(instance));
      all.add(made);
      unsuspected.add(made);
    }
    return new InstanceLists(from, outside, List.copyOf(all), List.copyOf(unsuspected));
  }

  /** Returns whether an instance is a member, or has registered at one. */
  public static boolean isOfCluster(ServiceInstance instance) {
    return instance instanceof OutsideServiceInstance || GossipServiceInstance.of(instance) != null;
  }

  /**
   * Returns the identity of the member that offers an instance. For an instance of another
   * registry, returns an identity that stands for its address.
   */
  public static Identity identity(ServiceInstance instance) {
    GossipServiceInstance ours = GossipServiceInstance.of(instance);
    return ours != null ? ours.instance().member().identity() : WebAddress.of(instance).identity();
  }
}
