package io.gossip.spring.discovery;

import io.gossip.membership.Identity;
import io.gossip.membership.NodeId;
import io.gossip.spring.damping.FlapScores;
import io.gossip.spring.external.OtherInstances;
import io.gossip.spring.external.WebAddress;
import io.gossip.spring.quarantine.Quarantine;
import io.gossip.spring.service.Avoidance;
import io.gossip.spring.service.AvoidedMembers;
import io.gossip.spring.service.CallerChoice;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.GossipServices;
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
      List<GossipInstance> from, List<ServiceInstance> all, List<ServiceInstance> unsuspected) {
    static final InstanceLists NOTHING = new InstanceLists(List.of(), List.of(), List.of());
  }

  private static final AvoidedMembers<Identity> NO_QUARANTINE = AvoidedMembers.none();
  private static final AvoidedMembers<NodeId> NO_DAMPING = AvoidedMembers.none();

  private final GossipServices services;
  private final @Nullable FlapScores scores;
  private final Map<String, InstanceLists> made = new ConcurrentHashMap<>();
  private final @Nullable Quarantine quarantine;
  private final Map<String, InstanceChoice> chosen = new ConcurrentHashMap<>();
  private final @Nullable OtherInstances others;

  /**
   * Creates the instances of these services, without flap damping, quarantine and other registries.
   */
  public ServiceInstances(GossipServices services) {
    this(services, null, null, null);
  }

  /**
   * Creates the instances of these services.
   *
   * @param scores shows which members are flapping; {@code null} to ignore that
   * @param quarantine members that calls could not reach recently; {@code null} to ignore that
   * @param others instances that other registries know; {@code null} to use only those of the
   *     cluster
   */
  public ServiceInstances(
      GossipServices services,
      @Nullable FlapScores scores,
      @Nullable Quarantine quarantine,
      @Nullable OtherInstances others) {
    this.services = services;
    this.scores = scores;
    this.quarantine = quarantine;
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
   * instance id.
   */
  public List<ServiceInstance> all(String serviceId) {
    return of(serviceId).all;
  }

  /** Returns the instances of {@link #all} whose member is not under suspicion. */
  public List<ServiceInstance> unsuspected(String serviceId) {
    return of(serviceId).unsuspected;
  }

  /**
   * Returns the instances to call, of the cluster and of other registries. Instances with a reason
   * to {@linkplain Avoidance avoid} them are left out as long as enough others remain. The list is
   * empty only if there is no instance at all.
   */
  public List<ServiceInstance> preferred(String name, boolean avoidSuspects) {
    return choice(name, others == null ? OtherInstances.Found.NONE : others.of(name), avoidSuspects)
        .called();
  }

  /** Returns why an instance is not among the {@link #preferred} ones; {@code null} if it is. */
  public @Nullable Avoidance whyAvoided(GossipInstance instance, boolean avoidSuspects) {
    Avoidance reason = services.whyNotListed(instance);
    return reason != null
        ? reason
        : whyLeftOut(instance.service().serviceId(), instance.member().identity(), avoidSuspects);
  }

  /** Returns the instances of other registries that are not among the {@link #preferred} ones. */
  public List<CallerChoice.OtherInstance> avoidedOthers(boolean avoidSuspects) {
    List<CallerChoice.OtherInstance> avoided = new ArrayList<>();
    if (others != null) {
      for (Map.Entry<String, List<ServiceInstance>> service : others.listed().entrySet()) {
        for (ServiceInstance each : service.getValue()) {
          Avoidance reason = others.whyNotListed(each);
          reason =
              reason != null ? reason : whyLeftOut(service.getKey(), identity(each), avoidSuspects);
          if (reason != null) {
            avoided.add(
                new CallerChoice.OtherInstance(
                    service.getKey(), identity(each), each.getUri(), reason));
          }
        }
      }
    }
    return avoided;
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

  /** Returns whether another registry lists the address that this id stands for. */
  public boolean isListedElsewhere(NodeId id) {
    return others != null
        && others.listed().values().stream()
            .flatMap(List::stream)
            .anyMatch(each -> identity(each).id().equals(id));
  }

  private @Nullable Avoidance whyLeftOut(String name, Identity instance, boolean avoidSuspects) {
    if (others == null) {
      return choice(name, OtherInstances.Found.NONE, avoidSuspects).reason(instance);
    }
    Avoidance reason = choice(name, others.peek(name), avoidSuspects).reason(instance);
    return reason == Avoidance.UNLISTED && !others.wasAsked(name) ? null : reason;
  }

  /**
   * Asks the other registries, waits for their answers, and then returns the same as {@link
   * #preferred}. Does not wait if there are no other registries.
   */
  public List<ServiceInstance> askOtherRegistries(String name, boolean avoidSuspects) {
    if (others != null) {
      others.ask(name, !preferred(name, avoidSuspects).isEmpty());
    }
    return preferred(name, avoidSuspects);
  }

  /**
   * Returns whether a call has to {@linkplain #askOtherRegistries ask} even if it has instances.
   */
  public boolean areOthersOutdated(String name) {
    return others != null && others.isOutdated(name);
  }

  /** Returns whether instances of other registries are among those to call. */
  public boolean hasOthers() {
    return others != null;
  }

  private InstanceChoice choice(String name, OtherInstances.Found found, boolean avoidSuspects) {
    String serviceId = name.toLowerCase(Locale.ROOT);
    List<ServiceInstance> ours = of(name).all;
    InstanceChoice.Inputs inputs =
        new InstanceChoice.Inputs(
            ours,
            others == null ? ours : others.selected(serviceId, ours),
            found,
            others == null ? List.of() : others.lastAnswer(serviceId),
            quarantine == null ? NO_QUARANTINE : quarantine.current(),
            scores == null ? NO_DAMPING : scores.damped(),
            avoidSuspects);
    InstanceChoice choice = chosen.get(serviceId);
    if (choice == null || !choice.isFor(inputs)) {
      choice = new InstanceChoice(inputs, registry -> others != null && others.asks(registry));
      if (choice.called().isEmpty()) {
        chosen.remove(serviceId);
      } else {
        chosen.put(serviceId, choice);
      }
    }
    return choice;
  }

  /** Returns the names of the services that have an instance, ordered. */
  public List<String> names() {
    return List.copyOf(services.peek().services());
  }

  private InstanceLists of(String name) {
    String serviceId = name.toLowerCase(Locale.ROOT);
    List<GossipInstance> now = services.peek().instances(serviceId);
    InstanceLists former = made.get(serviceId);
    if (former != null && former.from == now) {
      return former;
    }
    if (now.isEmpty()) {
      made.remove(serviceId); // a caller may ask for any name, so nothing is kept for it
      return InstanceLists.NOTHING;
    }
    if (former == null) { // a new service: forget those that are gone
      made.keySet().removeIf(id -> services.peek().instances(id).isEmpty());
      chosen.keySet().retainAll(made.keySet());
    }
    InstanceLists latest = make(now, former);
    made.put(serviceId, latest);
    return latest;
  }

  private static InstanceLists make(List<GossipInstance> from, @Nullable InstanceLists former) {
    IdentityHashMap<GossipInstance, ServiceInstance> known = new IdentityHashMap<>();
    if (former != null) {
      former.all.forEach(each -> known.put(((GossipServiceInstance) each).instance(), each));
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

    return new InstanceLists(from, List.copyOf(all), List.copyOf(unsuspected));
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
