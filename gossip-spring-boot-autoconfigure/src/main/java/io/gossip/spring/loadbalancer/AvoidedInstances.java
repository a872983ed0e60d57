package io.gossip.spring.loadbalancer;

import io.gossip.membership.Identity;
import io.gossip.membership.NodeId;
import io.gossip.spring.discovery.CallableInstances;
import io.gossip.spring.discovery.WebAddress;
import io.gossip.spring.loadbalancer.calls.Standing;
import io.gossip.spring.service.Avoidance;
import io.gossip.spring.service.AvoidedMembers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/** The instances of a selection that a caller avoids, and the rest. It is never emptied. */
final class AvoidedInstances {

  /**
   * The reasons to avoid instances of one service, as of one moment.
   *
   * @param hasSuspects whether there are instances to avoid for a suspicion
   * @param withGuesses whether to leave out instances whose port is open
   */
  record Reasons(
      Map<Identity, Standing> standings,
      AvoidedMembers<NodeId> damped,
      boolean hasSuspects,
      boolean withGuesses) {

    Reasons withoutGuesses() {
      return new Reasons(standings, damped, hasSuspects, false);
    }

    boolean isEmpty() {
      return standings.isEmpty() && damped.isEmpty() && !hasSuspects;
    }

    @SuppressWarnings("ReferenceEquality") // each change creates new objects
    boolean isSameAs(Reasons other) {
      return standings == other.standings
          && damped == other.damped
          && hasSuspects == other.hasSuspects
          && withGuesses == other.withGuesses;
    }
  }

  private final Function<ServiceInstance, Identity> identity;
  private final Map<Identity, Avoidance> reasons = new HashMap<>();
  private final Map<Identity, Standing> standings;
  private List<ServiceInstance> rest;

  AvoidedInstances(
      List<ServiceInstance> selection,
      Reasons known,
      Function<ServiceInstance, Identity> identity) {
    this.identity = identity;
    standings = known.standings;
    rest = selection;
    if (known.isEmpty()) {
      return;
    }
    leaveOut(Avoidance.CLOSED, each -> standings.get(identity.apply(each)) == Standing.CLOSED);
    if (!known.withGuesses) {
      return;
    }
    leaveOut(
        Avoidance.QUARANTINED, each -> standings.get(identity.apply(each)) == Standing.QUARANTINED);
    leaveOut(Avoidance.SUSPECTED, each -> known.hasSuspects && CallableInstances.isSuspect(each));
    leaveOut(Avoidance.FLAPPING, each -> known.damped.contains(identity.apply(each).id()));
  }

  List<ServiceInstance> rest() {
    return rest;
  }

  /** Returns why an instance was left out; {@code null} if it was not. */
  @Nullable Avoidance reason(Identity instance) {
    Avoidance reason = reasons.get(instance);
    boolean isMember = WebAddress.of(instance) == null;
    return reason == Avoidance.CLOSED && isMember ? Avoidance.QUARANTINED : reason;
  }

  /**
   * Leaves out the instances to which a reason applies, if another one remains. For flapping, half
   * must remain: such instances do answer at the moment, and a few others should not have to take
   * all calls. Instances whose calls fail are no substitute for one whose calls do not.
   */
  private void leaveOut(Avoidance reason, Predicate<ServiceInstance> applies) {
    List<ServiceInstance> avoided = new ArrayList<>();
    List<ServiceInstance> others = new ArrayList<>();
    for (ServiceInstance each : rest) {
      (applies.test(each) ? avoided : others).add(each);
    }
    int least = reason == Avoidance.FLAPPING ? avoided.size() : 1;
    long remaining =
        avoided.stream().allMatch(this::fails)
            ? others.size()
            : others.stream().filter(each -> !fails(each)).count();
    if (!avoided.isEmpty() && remaining >= least) {
      avoided.forEach(each -> reasons.put(identity.apply(each), reason));
      rest = others;
    }
  }

  private boolean fails(ServiceInstance instance) {
    Standing standing = standings.get(identity.apply(instance));
    return standing != null && standing != Standing.NEW && standing != Standing.OVERLOADED;
  }
}
