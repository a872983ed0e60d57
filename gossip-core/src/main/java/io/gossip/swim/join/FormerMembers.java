package io.gossip.swim.join;

import io.gossip.membership.Member;
import io.gossip.swim.kernel.Kernel;
import java.util.ArrayList;
import java.util.List;

/**
 * The way back for a node that replaces its own failed run, whatever its seeds are: it asks members
 * that this run knew. Their addresses may belong to another cluster by now, so a member is pinged
 * first, and asked only if the very same process answers.
 */
public final class FormerMembers {

  /** One answer is enough. */
  private static final int MAX_PINGED = 8;

  private final Kernel kernel;
  private final Joining joining;

  public FormerMembers(Kernel kernel, Joining joining) {
    this.kernel = kernel;
    this.joining = joining;
  }

  /** Pings some of these members, chosen at random. */
  public void returnTo(long now, List<Member> members) {
    List<Member> rest = new ArrayList<>(members);
    long deadline = now + kernel.config.joinTimeout().toNanos();
    for (int i = 0; i < MAX_PINGED && !rest.isEmpty(); i++) {
      Member member = rest.remove(kernel.random.nextInt(rest.size()));
      kernel.streamPings.ping(
          member.address(),
          kernel.random.nextLong(),
          member.identity().handle(),
          deadline,
          (then, outcome) -> {
            if (outcome.evidence() == null && kernel.list.activeCount() == 1) {
              joining.askMember(then, member.address(), member.identity().handle());
            }
          });
    }
  }
}
