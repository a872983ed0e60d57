package io.gossip.spring.loadbalancer;

import io.gossip.membership.Identity;
import io.gossip.spring.discovery.CallableInstances;
import io.gossip.spring.loadbalancer.AvoidedInstances.Reasons;
import io.gossip.spring.loadbalancer.calls.ServiceCalls;
import io.gossip.spring.loadbalancer.calls.Standing;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;

/**
 * Narrows the instances of one service that an application has selected to those among which a call
 * is placed: it leaves out those to avoid, and then prefers the zone. Thread-safe.
 */
final class InstanceChoice {

  /** The last result, which holds while selection and reasons are the same objects. */
  private record Result(
      List<ServiceInstance> selection,
      Reasons reasons,
      @Nullable ZonePreference zone,
      boolean isZoneWorse,
      List<ServiceInstance> open,
      List<ServiceInstance> preferred) {}

  private static final Logger log = LoggerFactory.getLogger(InstanceChoice.class);

  private final AtomicBoolean hasSpilledOver = new AtomicBoolean();
  private final ServiceCalls calls;
  private final InstanceIdentities identities;
  private final Supplier<CallableInstances> known;
  private final Function<CallableInstances, Reasons> reasons;
  private final @Nullable KeyRouting keys;
  private volatile @Nullable CallableInstances listed;
  private volatile @Nullable CallableInstances zoneReportedFor;
  private volatile @Nullable Result last;
  private volatile boolean avoidsInLists;
  private volatile boolean hasStartersBalancer;

  /**
   * Creates the choice.
   *
   * @param known returns the instances of the service, without asking other registries
   * @param reasons returns the present reasons to avoid any of them
   * @param keys {@code null} if the calls to this service have no keys
   */
  InstanceChoice(
      ServiceCalls calls,
      InstanceIdentities identities,
      Supplier<CallableInstances> known,
      Function<CallableInstances, Reasons> reasons,
      @Nullable KeyRouting keys) {
    this.keys = keys;
    this.calls = calls;
    this.identities = identities;
    this.known = known;
    this.reasons = reasons;
  }

  ServiceCalls calls() {
    return calls;
  }

  InstanceIdentities identities() {
    return identities;
  }

  /** Returns the id of a chosen instance, which the gateway for Web MVC does not pass on. */
  @Nullable String instanceId(ServiceInstance chosen) {
    CallableInstances all = listed;
    if (chosen.getInstanceId() == null && all != null) {
      for (ServiceInstance each : all.all()) {
        if (each.getPort() == chosen.getPort() && chosen.getHost().equals(each.getHost())) {
          return each.getInstanceId();
        }
      }
    }
    return chosen.getInstanceId();
  }

  /** Tells the records which instances the service has, and returns them. */
  List<ServiceInstance> list(CallableInstances now) {
    CallableInstances former = listed;
    if (former == null
        || !(now.equals(former) || (now.all().isEmpty() && former.all().isEmpty()))) {
      synchronized (this) {
        calls.list(now.all().stream().map(identities::of).toList());
        listed = now;
      }
    }
    return now.all();
  }

  /**
   * Leaves all instances to avoid out of the list, for a balancer that takes any instance. Other
   * balancers may select by metadata or by a key, so their lists lack only closed ports.
   */
  void avoidInLists() {
    avoidsInLists = true;
  }

  /** Returns whether the calls to this service keep away from instances whose port is open. */
  boolean followsGuesses() {
    return avoidsInLists || hasStartersBalancer;
  }

  /** Returns the instances of any list among which the starter's balancer chooses. */
  List<ServiceInstance> preferred(List<ServiceInstance> selection) {
    if (!hasStartersBalancer) {
      hasStartersBalancer = true;
    }
    if (selection instanceof NarrowedList narrowed && narrowed.isUnchanged()) {
      return narrowed.preferred();
    }
    list(known.get());
    return new AvoidedInstances(selection, reasons(), identities::of).rest();
  }

  /**
   * Narrows a selection of the {@linkplain #list listed} instances.
   *
   * @param failed the instances at which earlier attempts of the call have failed
   */
  @SuppressWarnings("ReferenceEquality") // each change creates new objects
  NarrowedList narrow(
      List<ServiceInstance> selection, @Nullable ZonePreference zone, List<Identity> failed) {
    Reasons now = reasons();
    Result result = last;
    if (zone != null && !failed.isEmpty()) {
      result = narrow(selection, now, zone, failed);
    } else if (result == null
        || result.selection != selection
        || result.zone != zone
        || result.isZoneWorse != calls.isZoneWorse()
        || !result.reasons.isSameAs(now)) {
      result = narrow(selection, now, zone, List.of());
      last = result;
    }
    return new NarrowedList(avoidsInLists ? result.preferred : result.open, result.preferred);
  }

  private Result narrow(
      List<ServiceInstance> selection,
      Reasons now,
      @Nullable ZonePreference zone,
      List<Identity> failed) {
    AvoidedInstances avoided = new AvoidedInstances(selection, now, identities::of);
    List<ServiceInstance> open =
        new AvoidedInstances(selection, now.withoutGuesses(), identities::of).rest();
    boolean isZoneWorse = calls.isZoneWorse();
    if (zone == null) {
      return new Result(selection, now, null, isZoneWorse, open, avoided.rest());
    }
    reportZone(zone);
    Predicate<ServiceInstance> isSound =
        each -> {
          Identity identity = identities.of(each);
          return !failed.contains(identity)
              && !(isZoneWorse && zone.isNear(each))
              && avoided.reason(identity) == null
              && now.standings().getOrDefault(identity, Standing.NEW) == Standing.NEW;
        };
    List<ServiceInstance> preferred = zone.apply(selection, avoided.rest(), isSound);
    if (failed.isEmpty() && zone.spillsOver(open, preferred) && !hasSpilledOver.getAndSet(true)) {
      log.info(
          "Calls to {} go to other zones too while its instances in {} fail or are slow. If your zones are separate environments, set gossip.loadbalancer.zone-spill-over=false",
          calls.name(),
          zone.config().getZone());
    }
    return new Result(
        selection, now, zone, isZoneWorse, zone.apply(selection, open, isSound), preferred);
  }

  /**
   * Leaves out the instances at which a call has failed, or the latest of them, if another one is
   * sound.
   */
  List<ServiceInstance> without(List<Identity> failed, List<ServiceInstance> instances) {
    if (failed.isEmpty()) {
      return instances;
    }
    Map<Identity, Standing> standings = calls.standings();
    List<ServiceInstance> others =
        instances.stream()
            .filter(each -> !failed.contains(identities.of(each)))
            .filter(
                each -> standings.getOrDefault(identities.of(each), Standing.NEW) == Standing.NEW)
            .toList();
    return others.isEmpty() ? without(failed.subList(1, failed.size()), instances) : others;
  }

  /** Returns the key of a call; {@code null} if any instance can take it. */
  @Nullable String key(@Nullable Request<?> request) {
    return keys == null ? null : keys.key(request);
  }

  /**
   * Returns only the first owner of a key that accepts connections, or the whole selection for a
   * call without a key. Other reasons to avoid an instance are guesses, which other callers do not
   * share.
   */
  List<ServiceInstance> forKey(@Nullable String key, List<ServiceInstance> selection) {
    if (key == null || keys == null || selection.size() < 2) {
      return selection;
    }
    List<ServiceInstance> owner = keys.owners(key, selection, 1);
    if (!open(owner).isEmpty()) {
      return owner;
    }
    List<ServiceInstance> next = open(keys.owners(key, selection, calls.standings().size() + 1));
    return next.isEmpty() ? owner : next.subList(0, 1);
  }

  /** Returns the instances that accept connections, as far as is known. */
  List<ServiceInstance> open(List<ServiceInstance> instances) {
    Map<Identity, Standing> standings = calls.standings();
    return standings.isEmpty()
        ? instances
        : instances.stream()
            .filter(each -> standings.get(identities.of(each)) != Standing.CLOSED)
            .toList();
  }

  private void reportZone(ZonePreference zone) {
    CallableInstances all = listed;
    if (all != null && !all.equals(zoneReportedFor) && zone.config().getZone() != null) {
      synchronized (this) {
        calls.preferZone(
            all.all().stream()
                .filter(zone::isNear)
                .map(identities::of)
                .collect(Collectors.toSet()));
        zoneReportedFor = all;
      }
    }
  }

  private Reasons reasons() {
    CallableInstances all = listed;
    calls.noteChoice();
    return reasons.apply(all == null ? known.get() : all);
  }
}
