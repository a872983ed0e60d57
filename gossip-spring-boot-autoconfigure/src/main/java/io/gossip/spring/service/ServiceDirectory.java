package io.gossip.spring.service;

import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.membership.NodeId;
import io.gossip.revocation.RevocationList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The services of one view of the cluster. Immutable.
 *
 * <p>Its lists are ordered by instance id, so that round robin calls the instances in turn. A list
 * that has not changed is the same object as in the previous directory, so that a change can be
 * detected cheaply.
 *
 * <p>Views share the members that did not change. So a directory is built from the previous one by
 * comparing the members of both views side by side: one comparison of references for each member,
 * and work only for those that changed. Calls always read the current view, even while thousands of
 * members change.
 */
public final class ServiceDirectory {

  static final ServiceDirectory EMPTY =
      new ServiceDirectory(new Member[0], new GossipInstance[0], Map.of(), Map.of());

  static final Comparator<GossipInstance> BY_INSTANCE_ID =
      Comparator.comparing((GossipInstance instance) -> instance.service().instanceId())
          .thenComparing(instance -> instance.member().id());

  /** The members of the view, ordered by id. */
  private final Member[] members;

  /** The instance that each member offers; {@code null} if it offers none. */
  private final @Nullable GossipInstance[] instances;

  private final Map<String, List<GossipInstance>> routable;
  private final Map<String, List<GossipInstance>> routableInLanes;

  private ServiceDirectory(
      Member[] members,
      @Nullable GossipInstance[] instances,
      Map<String, List<GossipInstance>> routable,
      Map<String, List<GossipInstance>> routableInLanes) {
    this.routableInLanes = routableInLanes;
    this.members = members;
    this.instances = instances;
    this.routable = routable;
  }

  /**
   * Returns the services of {@code view}. Unchanged parts are taken from {@code previous}, which
   * must have been built with the same revocations.
   */
  static ServiceDirectory of(
      Membership view, ServiceDirectory previous, boolean includeSelf, RevocationList revoked) {
    List<Member> now = view.members();
    Member[] members = new Member[now.size()];
    @Nullable GossipInstance[] instances = new GossipInstance[members.length];
    RoutingEdit edit = new RoutingEdit(includeSelf ? null : view.self().id(), revoked);
    int old = 0;
    int at = 0;
    for (Member member : now) {
      while (previous.isBefore(old, member)) {
        edit.replace(previous.instances[old++], null);
      }
      GossipInstance was = null;
      GossipInstance is;
      if (previous.isOf(old, member)) {
        was = previous.instances[old];
        is = previous.isSame(old, member) ? was : instance(member, was);
        old++;
      } else {
        is = LaneState.instanceOf(member);
      }
      edit.replace(was, is);
      members[at] = member;
      instances[at++] = is;
    }
    while (old < previous.members.length) {
      edit.replace(previous.instances[old++], null);
    }
    return new ServiceDirectory(
        members,
        instances,
        edit.applyTo(previous.routable),
        edit.applyToLanes(previous.routableInLanes));
  }

  @SuppressWarnings("ReferenceEquality") // views share the members that did not change
  private boolean isSame(int index, Member member) {
    return members[index] == member;
  }

  private boolean isBefore(int index, Member member) {
    return index < members.length
        && !isSame(index, member)
        && members[index].id().compareTo(member.id()) < 0;
  }

  private boolean isOf(int index, Member member) {
    return index < members.length
        && (isSame(index, member) || members[index].id().equals(member.id()));
  }

  /**
   * Returns the instance of a member that changed. This is the previous object if the change does
   * not concern the instance.
   */
  @SuppressWarnings("ReferenceEquality") // each change creates a new state
  private static @Nullable GossipInstance instance(Member member, @Nullable GossipInstance former) {
    if (former != null
        && former.member().status() == member.status()
        && former.member().generation() == member.generation()
        && former.member().stateVersion() == member.stateVersion()
        && former.member().state() == member.state()
        && former.member().zone().equals(member.zone())
        && former.member().address().equals(member.address())) {
      return former;
    }
    return LaneState.instanceOf(member);
  }

  /**
   * Returns the instances of a service that can be called, including those under suspicion; empty
   * if there are none. The name ignores upper and lower case, as the host of any URI does.
   */
  public List<GossipInstance> instances(String serviceId) {
    return routable.getOrDefault(serviceId, List.of());
  }

  /** Returns the same for the instances of all lanes, which the other lists lack. */
  public List<GossipInstance> instancesInLanes(String serviceId) {
    return routableInLanes.getOrDefault(serviceId, List.of());
  }

  /** Returns the names of the services that have an instance that can be called, ordered. */
  public Set<String> services() {
    return routable.keySet();
  }

  /** Returns all instances outside lanes with any status, ordered by the id of their member. */
  public Collection<GossipInstance> all() {
    return allWithLanes().stream().filter(each -> each.lane() == null).toList();
  }

  /** Returns the same with the instances of lanes. */
  public Collection<GossipInstance> allWithLanes() {
    return Arrays.stream(instances).filter(Objects::nonNull).toList();
  }

  /** Returns the instance that a member offers; {@code null} if it offers none. */
  public @Nullable GossipInstance of(NodeId id) {
    int low = 0;
    int high = members.length - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int order = members[middle].id().compareTo(id);
      if (order == 0) {
        return instances[middle];
      }
      if (order < 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return null;
  }
}
