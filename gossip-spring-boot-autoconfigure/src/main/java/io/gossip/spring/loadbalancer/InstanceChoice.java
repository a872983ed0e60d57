package io.gossip.spring.loadbalancer;

import io.gossip.membership.Identity;
import io.gossip.spring.calls.ServiceCalls;
import io.gossip.spring.calls.Standing;
import io.gossip.spring.discovery.CallableInstances;
import io.gossip.spring.loadbalancer.AvoidedInstances.Reasons;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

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
      List<ServiceInstance> rest) {}

  private final ServiceCalls calls;
  private final InstanceIdentities identities;
  private final Supplier<CallableInstances> known;
  private final BiFunction<CallableInstances, Boolean, Reasons> reasons;
  private volatile @Nullable CallableInstances listed;
  private volatile @Nullable Result last;
  private volatile boolean listsHideQuarantine;
  private volatile boolean balancerSkipsQuarantine;

  /**
   * Creates the choice.
   *
   * @param known returns the instances of the service, without asking other registries
   * @param reasons returns the present reasons to avoid any of them, with or without the quarantine
   */
  InstanceChoice(
      ServiceCalls calls,
      InstanceIdentities identities,
      Supplier<CallableInstances> known,
      BiFunction<CallableInstances, Boolean, Reasons> reasons) {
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
   * Leaves instances in quarantine out of the list as well, for a balancer that takes any of them.
   * Other balancers may select by metadata or by a key, and would then miss their instance.
   */
  void hideQuarantineInLists() {
    listsHideQuarantine = true;
  }

  /** Notes that the starter's balancer has chosen, which gives these instances no turn. */
  void noteStartersBalancer() {
    if (!balancerSkipsQuarantine) {
      balancerSkipsQuarantine = true;
    }
  }

  boolean avoidsQuarantine() {
    return listsHideQuarantine || balancerSkipsQuarantine;
  }

  /** Narrows any list for the starter's balancer. */
  List<ServiceInstance> narrowOwn(List<ServiceInstance> selection) {
    list(known.get());
    return new AvoidedInstances(selection, reasons(true), identities::of).rest();
  }

  /**
   * Narrows a selection of the {@linkplain #list listed} instances.
   *
   * @param failed the instance at which an earlier attempt of the call has failed, if any
   */
  @SuppressWarnings("ReferenceEquality") // each change creates new objects
  NarrowedList narrow(
      List<ServiceInstance> selection,
      @Nullable ZonePreference zone,
      @Nullable ServiceInstance failed) {
    Reasons now = reasons(listsHideQuarantine);
    if (zone != null && failed != null) {
      return new NarrowedList(rest(selection, now, zone, identities.of(failed)));
    }
    Result result = last;
    if (result == null
        || result.selection != selection
        || result.zone != zone
        || !result.reasons.isSameAs(now)) {
      result = new Result(selection, now, zone, rest(selection, now, zone, null));
      last = result;
    }
    return new NarrowedList(result.rest);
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

  private Reasons reasons(boolean withQuarantine) {
    CallableInstances all = listed;
    calls.noteChoice();
    return reasons.apply(all == null ? known.get() : all, withQuarantine);
  }

  private List<ServiceInstance> rest(
      List<ServiceInstance> selection,
      Reasons now,
      @Nullable ZonePreference zone,
      @Nullable Identity failed) {
    List<ServiceInstance> rest = new AvoidedInstances(selection, now, identities::of).rest();
    if (zone == null) {
      return rest;
    }
    return zone.apply(
        selection,
        rest,
        each -> {
          Identity identity = identities.of(each);
          return !identity.equals(failed)
              && now.standings().getOrDefault(identity, Standing.NEW) == Standing.NEW;
        });
  }
}
