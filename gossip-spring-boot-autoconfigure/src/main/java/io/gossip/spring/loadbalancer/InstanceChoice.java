package io.gossip.spring.loadbalancer;

import io.gossip.membership.Identity;
import io.gossip.spring.discovery.CallableInstances;
import io.gossip.spring.loadbalancer.AvoidedInstances.Reasons;
import io.gossip.spring.loadbalancer.calls.ServiceCalls;
import io.gossip.spring.loadbalancer.calls.Standing;
import io.gossip.spring.loadbalancer.clients.Retries;
import io.gossip.spring.service.Shares;
import io.gossip.spring.service.Split;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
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
 * is placed: it takes a version by the shares, leaves out those to avoid, and then prefers the
 * zone. Thread-safe.
 */
final class InstanceChoice {

  /** The last result, which holds while selection and reasons are the same objects. */
  private record Result(
      List<ServiceInstance> selection,
      Reasons reasons,
      @Nullable ZonePreference zone,
      boolean isZoneWorse,
      Shares shares,
      List<ServiceInstance> open,
      Split<Preferred> preferred) {}

  /** The instances that are not avoided, and the same repeated by their weights. */
  private record Preferred(List<ServiceInstance> instances, List<ServiceInstance> turns) {}

  private static final Logger log = LoggerFactory.getLogger(InstanceChoice.class);

  private final AtomicBoolean hasSpilledOver = new AtomicBoolean();
  private final ServiceCalls calls;
  private final InstanceIdentities identities;
  private final Supplier<CallableInstances> known;
  private final Function<CallableInstances, Reasons> reasons;
  private final @Nullable KeyRouting keys;
  private final LaneInstances lanes;
  private final Shares.Source shares;
  private final Split.Turn turn = new Split.Turn();
  private volatile @Nullable CallableInstances listed;
  private volatile @Nullable CallableInstances zoneReportedFor;

  /** Lanes and sessions select parts, which must not displace the result for the whole service. */
  private final AtomicReference<@Nullable Result> lastOfWhole = new AtomicReference<>();

  private final AtomicReference<@Nullable Result> lastOfPart = new AtomicReference<>();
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
      LaneInstances lanes,
      Supplier<CallableInstances> known,
      Function<CallableInstances, Reasons> reasons,
      @Nullable KeyRouting keys,
      Shares.Source shares) {
    this.lanes = lanes;
    this.shares = shares;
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

  /**
   * Returns the instances of the request's lane; empty if the usual ones have to serve it. It must
   * run in the thread that begins the attempt.
   */
  List<ServiceInstance> inLane(@Nullable Request<?> request) {
    List<ServiceInstance> lane = lanes.of(request);
    if (lane.isEmpty()) {
      return lane;
    }
    List<Identity> failed = Retries.next(request, identities::of).failed();
    for (ServiceInstance each : open(lane)) {
      if (!failed.contains(identities.of(each))) {
        return lane;
      }
    }
    return hasInstances() ? List.of() : lane;
  }

  boolean hasInstances() {
    return !known.get().all().isEmpty();
  }

  /** Returns the versions that have a share, and no instance that works. */
  List<String> unmetVersions() {
    Shares now = shares.of(calls.name());
    if (now.isEmpty()) {
      return List.of();
    }
    CallableInstances all = known.get();
    return new VersionGroups(now, all.all(), reasons.apply(all), List.of(), identities).unmet();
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
  List<ServiceInstance> preferred(List<ServiceInstance> selection, List<Identity> failed) {
    if (!hasStartersBalancer) {
      hasStartersBalancer = true;
    }
    if (selection instanceof NarrowedList narrowed && narrowed.isUnchanged()) {
      return narrowed.preferred();
    }
    list(known.get());
    Reasons now = reasons();
    return split(
            selection,
            now,
            shares.of(calls.name()),
            failed,
            group -> new AvoidedInstances(group, now, identities::of).rest())
        .next(turn);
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
    Shares sharesNow = shares.of(calls.name());
    CallableInstances all = listed;
    var last = all != null && all.all() == selection ? lastOfWhole : lastOfPart;
    Result result = last.get();
    if (!failed.isEmpty()) {
      result = narrow(selection, now, zone, sharesNow, failed);
    } else if (result == null
        || result.selection != selection
        || result.zone != zone
        || result.shares != sharesNow
        || result.isZoneWorse != calls.isZoneWorse()
        || !result.reasons.isSameAs(now)) {
      result = narrow(selection, now, zone, sharesNow, List.of());
      last.set(result);
    }
    Preferred preferred = result.preferred.next(turn);
    return new NarrowedList(avoidsInLists ? preferred.instances : result.open, preferred.turns);
  }

  private Result narrow(
      List<ServiceInstance> selection,
      Reasons now,
      @Nullable ZonePreference zone,
      Shares sharesNow,
      List<Identity> failed) {
    boolean isZoneWorse = calls.isZoneWorse();
    Split<Preferred> preferred =
        split(
            selection,
            now,
            sharesNow,
            failed,
            group -> {
              List<ServiceInstance> rest =
                  narrow(group, now, zone, failed, /* withGuesses= */ true);
              return new Preferred(rest, RepeatedByWeight.ifUnequal(rest));
            });
    List<ServiceInstance> open = narrow(selection, now, zone, failed, /* withGuesses= */ false);
    return new Result(selection, now, zone, isZoneWorse, sharesNow, open, preferred);
  }

  private <T> Split<T> split(
      List<ServiceInstance> selection,
      Reasons now,
      Shares sharesNow,
      List<Identity> failed,
      Function<List<ServiceInstance>, T> prepare) {
    return sharesNow.isEmpty() || selection.size() < 2
        ? new Split<>(prepare.apply(selection))
        : new VersionGroups(sharesNow, selection, now, failed, identities).split(prepare);
  }

  private List<ServiceInstance> narrow(
      List<ServiceInstance> selection,
      Reasons now,
      @Nullable ZonePreference zone,
      List<Identity> failed,
      boolean withGuesses) {
    AvoidedInstances avoided = new AvoidedInstances(selection, now, identities::of);
    List<ServiceInstance> open =
        new AvoidedInstances(selection, now.withoutGuesses(), identities::of).rest();
    if (zone == null) {
      return withGuesses ? avoided.rest() : open;
    }
    boolean isZoneWorse = calls.isZoneWorse();
    reportZone(zone);
    Predicate<ServiceInstance> isSound =
        each -> {
          Identity identity = identities.of(each);
          return !failed.contains(identity)
              && !(isZoneWorse && zone.isNear(each))
              && avoided.reason(identity) == null
              && now.standings().getOrDefault(identity, Standing.NEW) == Standing.NEW;
        };
    if (!withGuesses) {
      return zone.apply(selection, open, isSound);
    }
    List<ServiceInstance> preferred = zone.apply(selection, avoided.rest(), isSound);
    if (failed.isEmpty() && zone.spillsOver(open, preferred) && !hasSpilledOver.getAndSet(true)) {
      log.info(
          "Calls to {} go to other zones too while its instances in {} fail or are slow. If your zones are separate environments, set gossip.loadbalancer.zone-spill-over=false",
          calls.name(),
          zone.config().getZone());
    }
    return preferred;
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
        RepeatedByWeight.once(instances).stream()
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
