package io.gossip.spring.discovery;

import static io.gossip.spring.discovery.ServiceInstances.identity;

import io.gossip.membership.Identity;
import io.gossip.membership.NodeId;
import io.gossip.spring.external.OtherInstances;
import io.gossip.spring.service.Avoidance;
import io.gossip.spring.service.AvoidedMembers;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * The instances of one service that a caller calls, and why it leaves out the others. Immutable.
 */
final class InstanceChoice {

  /**
   * What a choice depends on.
   *
   * @param members the instances of members that can be called
   * @param ours those of them that no other registry withholds from this caller
   * @param others the instances that only other registries know
   * @param listed all instances that other registries know
   */
  record Inputs(
      List<ServiceInstance> members,
      List<ServiceInstance> ours,
      OtherInstances.Found others,
      List<ServiceInstance> listed,
      AvoidedMembers<Identity> quarantined,
      AvoidedMembers<NodeId> damped,
      boolean avoidSuspects) {}

  private final Inputs inputs;
  private final Map<Identity, Avoidance> reasons = new HashMap<>();
  private final List<ServiceInstance> called;

  InstanceChoice(Inputs inputs, Predicate<String> asks) {
    this.inputs = inputs;
    if (inputs.ours.size() < inputs.members.size()) {
      inputs.members.forEach(each -> reasons.put(identity(each), Avoidance.UNLISTED));
      inputs.ours.forEach(each -> reasons.remove(identity(each)));
    }
    Set<ServiceInstance> closed = Collections.newSetFromMap(new IdentityHashMap<>());
    closed.addAll(inputs.others.all());
    inputs.others.open().forEach(closed::remove);

    List<ServiceInstance> rest =
        inputs.others.all().isEmpty()
            ? inputs.ours
            : Stream.concat(inputs.ours.stream(), inputs.others.all().stream()).toList();
    rest =
        leaveOut(rest, Avoidance.QUARANTINED, each -> inputs.quarantined.contains(identity(each)));
    rest = leaveOut(rest, Avoidance.CLOSED, closed::contains);
    rest = leaveOut(rest, Avoidance.SUSPECTED, each -> inputs.avoidSuspects && isSuspect(each));
    rest = leaveOut(rest, Avoidance.FLAPPING, each -> inputs.damped.contains(identity(each).id()));
    called = ListedMembers.replace(rest, inputs.listed, asks);
  }

  /** Returns the instances to call; empty only if the service has none at all. */
  List<ServiceInstance> called() {
    return called;
  }

  /** Returns why an instance was left out; {@code null} if it was not. */
  @Nullable Avoidance reason(Identity instance) {
    return reasons.get(instance);
  }

  /** Returns whether this is also the choice for these inputs. */
  @SuppressWarnings("ReferenceEquality") // each change creates new objects
  boolean isFor(Inputs now) {
    return inputs.members == now.members
        && inputs.ours == now.ours
        && inputs.others == now.others
        && inputs.listed == now.listed
        && inputs.quarantined == now.quarantined
        && inputs.damped == now.damped
        && inputs.avoidSuspects == now.avoidSuspects;
  }

  /**
   * Leaves out the instances to which a reason applies, if another one remains. For flapping, half
   * must remain: such instances do answer at the moment, and a few others should not have to take
   * all calls.
   */
  private List<ServiceInstance> leaveOut(
      List<ServiceInstance> instances, Avoidance reason, Predicate<ServiceInstance> applies) {
    List<ServiceInstance> avoided = instances.stream().filter(applies).toList();
    int most = reason == Avoidance.FLAPPING ? instances.size() / 2 : instances.size() - 1;
    if (avoided.isEmpty() || avoided.size() > most) {
      return instances;
    }
    avoided.forEach(each -> reasons.put(identity(each), reason));
    return instances.stream().filter(applies.negate()).toList();
  }

  private static boolean isSuspect(ServiceInstance instance) {
    return instance instanceof GossipServiceInstance ours && ours.instance().isSuspect();
  }
}
