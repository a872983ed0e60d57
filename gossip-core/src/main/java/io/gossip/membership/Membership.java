package io.gossip.membership;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * One node's view of the cluster at one moment. Immutable; safe for any thread.
 *
 * @param version number that rises with every change of this node's view; versions of different
 *     nodes cannot be compared
 * @param hash view hash; two nodes have the same hash if their active members have the same
 *     identities, incarnations and state versions
 * @param self this node
 * @param members the active members, alive and suspect, with this node until it leaves; ordered by
 *     id
 * @param departed members that failed or left and are still remembered; ordered by id
 */
public record Membership(
    long version, long hash, Member self, List<Member> members, List<Member> departed) {

  /** Creates a view. The lists must be unmodifiable and ordered by id, as they are not copied. */
  public Membership {}

  /** Returns the active member with this id. */
  public Optional<Member> find(NodeId id) {
    int low = 0;
    int high = members.size() - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      Member member = members.get(middle);
      int order = member.id().compareTo(id);
      if (order == 0) {
        return Optional.of(member);
      }
      if (order < 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return Optional.empty();
  }

  /**
   * Returns up to {@code count} active members other than this node, chosen at random with equal
   * probability.
   */
  public List<Member> sample(int count, RandomGenerator random) {
    if (count < 0) {
      throw new IllegalArgumentException("count must not be negative, but was " + count);
    }
    List<Member> others = new ArrayList<>(members);
    others.removeIf(member -> member.id().equals(self.id()));
    int size = Math.min(count, others.size());
    for (int i = 0; i < size; i++) { // the first steps of a Fisher-Yates shuffle
      Collections.swap(others, i, random.nextInt(i, others.size()));
    }
    return List.copyOf(others.subList(0, size));
  }

  /** Returns the number of members with this status, active or departed. */
  public int count(MemberStatus status) {
    List<Member> among = status.isActive() ? members : departed;
    int count = 0;
    for (Member member : among) {
      count += member.status() == status ? 1 : 0;
    }
    return count;
  }
}
