package io.gossip.spring.service;

import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.membership.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Divides the instances of a service into groups that refresh one after the other. Each finds its
 * wave in its own view.
 */
public final class Waves {

  private static final int MAX_WAVES = 10;

  private Waves() {}

  /** Returns the wave of this instance, from 0, for a refresh that no instance does at once. */
  public static int of(Membership view) {
    return of(view.self(), view.members(), null);
  }

  /** Returns the wave of a member, from 0. The publisher is first, because it refreshes at once. */
  public static int of(Member self, List<Member> members, @Nullable NodeId publisher) {
    Comparator<Member> order =
        Comparator.comparing((Member member) -> !member.id().equals(publisher))
            .thenComparingLong(member -> member.identity().handle());
    String service = ServiceRecord.serviceId(self);
    int count = 1;
    int rank = 0;
    for (Member other : members) {
      if (!other.id().equals(self.id())
          && Objects.equals(service, ServiceRecord.serviceId(other))) {
        count++;
        rank += order.compare(other, self) < 0 ? 1 : 0;
      }
    }
    return rank * Math.min(count, MAX_WAVES) / count;
  }
}
