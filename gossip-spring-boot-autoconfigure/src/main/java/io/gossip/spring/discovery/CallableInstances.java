package io.gossip.spring.discovery;

import io.gossip.membership.Identity;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/**
 * The instances of one service that this application may call, of the cluster and of other
 * registries. Immutable, and the same object while they do not change.
 */
public final class CallableInstances {

  /**
   * What the instances depend on.
   *
   * @param members the instances of members that can be called
   * @param ours those of them that no other registry withholds from this caller
   * @param others the instances that only other registries know
   * @param listed all instances that other registries know
   */
  record Inputs(
      List<ServiceInstance> members,
      List<ServiceInstance> ours,
      List<ServiceInstance> others,
      List<ServiceInstance> listed) {}

  private final Inputs inputs;
  private final List<ServiceInstance> all;
  private final Set<Identity> unlisted = new HashSet<>();
  private final boolean hasSuspects;

  CallableInstances(Inputs inputs, @Nullable InstanceSource source) {
    this.inputs = inputs;
    if (inputs.ours.size() < inputs.members.size()) {
      inputs.members.forEach(each -> unlisted.add(ServiceInstances.identity(each)));
      inputs.ours.forEach(each -> unlisted.remove(ServiceInstances.identity(each)));
    }
    hasSuspects = inputs.members.stream().anyMatch(CallableInstances::isSuspect);
    List<ServiceInstance> both =
        inputs.others.isEmpty()
            ? inputs.ours
            : Stream.concat(inputs.ours.stream(), inputs.others.stream()).toList();
    all = source == null ? both : source.asListed(both, inputs.listed);
  }

  /** Returns whether the member of an instance is under suspicion. */
  public static boolean isSuspect(ServiceInstance instance) {
    GossipServiceInstance member = GossipServiceInstance.of(instance);
    return member != null && member.instance().isSuspect();
  }

  /** Returns the instances. */
  public List<ServiceInstance> all() {
    return all;
  }

  /** Returns whether a member of the service is under suspicion. */
  public boolean hasSuspects() {
    return hasSuspects;
  }

  /** Returns whether another registry withholds a member from this caller. */
  boolean isUnlisted(Identity member) {
    return unlisted.contains(member);
  }

  @SuppressWarnings("ReferenceEquality") // each change creates new objects
  boolean isFor(Inputs now) {
    return inputs.members == now.members
        && inputs.ours == now.ours
        && inputs.others == now.others
        && inputs.listed == now.listed;
  }
}
