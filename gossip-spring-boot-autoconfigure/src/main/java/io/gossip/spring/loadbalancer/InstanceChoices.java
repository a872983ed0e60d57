package io.gossip.spring.loadbalancer;

import io.gossip.membership.Identity;
import io.gossip.membership.NodeId;
import io.gossip.membership.Problem;
import io.gossip.spring.discovery.CallableInstances;
import io.gossip.spring.discovery.ServiceInstances;
import io.gossip.spring.discovery.WebAddress;
import io.gossip.spring.loadbalancer.AvoidedInstances.Reasons;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.calls.Callee;
import io.gossip.spring.loadbalancer.calls.ServiceCalls;
import io.gossip.spring.loadbalancer.damping.FlapScores;
import io.gossip.spring.service.Avoidance;
import io.gossip.spring.service.AvoidedMembers;
import io.gossip.spring.service.CallerChoice;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.OutsideInstance;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.spring.service.Shares;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/** The choice of instances for each service, and which instances it leaves out. Thread-safe. */
public final class InstanceChoices implements CallerChoice {

  private static final AvoidedMembers<NodeId> NO_DAMPING = AvoidedMembers.none();

  /** What is avoided of a whole service. An endpoint asks for it once for each member. */
  private record Explained(CallableInstances all, Reasons reasons, AvoidedInstances avoided) {}

  private final GossipServices services;
  private final ServiceInstances instances;
  private final CallTable table;
  private final @Nullable FlapScores scores;
  private final boolean avoidSuspects;
  private final KeyRouting.Source keys;
  private final Shares.Source shares;
  private final Map<String, InstanceChoice> choices = new ConcurrentHashMap<>();
  private final Map<String, Explained> explained = new ConcurrentHashMap<>();

  /**
   * Creates the choices.
   *
   * @param scores shows which members are flapping; {@code null} to ignore that
   */
  public InstanceChoices(
      GossipServices services,
      ServiceInstances instances,
      CallTable table,
      @Nullable FlapScores scores,
      boolean avoidSuspects,
      KeyRouting.Source keys,
      Shares.Source shares) {
    this.shares = shares;
    this.keys = keys;
    this.services = services;
    this.instances = instances;
    this.table = table;
    this.scores = scores;
    this.avoidSuspects = avoidSuspects;
  }

  /** Returns the instances of a service to which calls may go. */
  public List<Callee> callees(String service) {
    return instances.callable(service).all().stream()
        .map(of(service).identities()::callee)
        .toList();
  }

  @Override
  public @Nullable Avoidance whyAvoided(GossipInstance instance) {
    Avoidance reason = instances.whyExcluded(instance);
    return reason != null
        ? reason
        : whyAvoided(instance.service().serviceId(), instance.member().identity());
  }

  @Override
  public List<OtherInstance> avoidedOthers() {
    List<OtherInstance> avoided = new ArrayList<>();
    for (Map.Entry<String, List<ServiceInstance>> service :
        instances.ofOtherRegistries().entrySet()) {
      for (ServiceInstance each : service.getValue()) {
        Identity identity = ServiceInstances.identity(each);
        Avoidance reason = instances.whyExcluded(each);
        reason = reason != null ? reason : whyAvoided(service.getKey(), identity);
        if (reason != null) {
          avoided.add(new OtherInstance(service.getKey(), identity, each.getUri(), reason));
        }
      }
    }
    for (OutsideInstance each : services.outside().all()) {
      Avoidance reason = each.isRoutable() ? whyAvoided(each.service()) : null;
      if (reason != null) {
        avoided.add(
            new OtherInstance(
                each.service().serviceId(),
                WebAddress.of(each.service()).identity(),
                each.service().uri(),
                reason));
      }
    }
    return avoided;
  }

  @Override
  public Map<String, Integer> countOthers() {
    return instances.ofOtherRegistries().entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().size()));
  }

  @Override
  public boolean avoids(OutsideInstance instance) {
    return whyAvoided(instance.service()) != null;
  }

  @Override
  public List<Problem> problems() {
    return choices.values().stream().flatMap(each -> ServiceProblems.of(each).stream()).toList();
  }

  @Override
  public boolean includesSuspects() {
    return !avoidSuspects;
  }

  @Override
  public boolean hasUnlistedMembers() {
    return instances.hasUnlistedMembers();
  }

  @Override
  public boolean isListedElsewhere(NodeId id) {
    return instances.isListedElsewhere(id);
  }

  ServiceInstances instances() {
    return instances;
  }

  InstanceChoice of(String service) {
    return choices.computeIfAbsent(
        service.toLowerCase(Locale.ROOT),
        name -> {
          ServiceCalls calls = table.of(name);
          return new InstanceChoice(
              calls,
              new InstanceIdentities(name, services),
              new LaneInstances(name, services),
              () -> instances.known(name),
              all -> reasons(calls, all, true),
              keys.of(name),
              shares);
        });
  }

  private Reasons reasons(
      @Nullable ServiceCalls calls, CallableInstances all, boolean withGuesses) {
    return new Reasons(
        calls == null ? Map.of() : calls.standings(),
        scores == null ? NO_DAMPING : scores.damped(),
        avoidSuspects && all.hasSuspects(),
        withGuesses);
  }

  private @Nullable Avoidance whyAvoided(ServiceRecord outside) {
    return table.find(outside.serviceId()) == null
        ? null
        : whyAvoided(outside.serviceId(), WebAddress.of(outside).identity());
  }

  private @Nullable Avoidance whyAvoided(String service, Identity instance) {
    CallableInstances all = instances.known(service);
    InstanceChoice choice = choices.get(service.toLowerCase(Locale.ROOT));
    Reasons reasons = reasons(table.find(service), all, choice == null || choice.followsGuesses());
    if (reasons.isEmpty()) {
      explained.remove(service);
      return null;
    }
    Explained known = explained.get(service);
    if (known == null || !known.all.equals(all) || !known.reasons.isSameAs(reasons)) {
      explained.keySet().removeIf(name -> instances.known(name).all().isEmpty());
      known =
          new Explained(
              all, reasons, new AvoidedInstances(all.all(), reasons, ServiceInstances::identity));
      explained.put(service, known);
    }
    return known.avoided.reason(instance);
  }
}
