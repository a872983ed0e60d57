package io.gossip.internal.run;

import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.swim.SwimReport;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The last view of a run that has failed. The application keeps it until the next run has found the
 * members again; otherwise it would have no instance to call in between. For the event loop only.
 */
final class FormerView {

  /** Members that are not found within this time are probably gone. */
  private static final long LONGEST_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Membership view;
  private final List<Member> others;
  private final List<MembershipEvent> news = new ArrayList<>();

  FormerView(Membership view) {
    this.view = view;
    this.others =
        view.members().stream().filter(member -> !member.id().equals(view.self().id())).toList();
  }

  /** Returns the other members that were active. */
  List<Member> others() {
    return others;
  }

  /** Keeps the events of the new run, except the joins of members that listeners know already. */
  void keep(List<MembershipEvent> events) {
    for (MembershipEvent event : events) {
      if (!(event instanceof MembershipEvent.Joined) || !wasActive(event.member())) {
        news.add(event);
      }
    }
  }

  List<MembershipEvent> news() {
    return news;
  }

  /**
   * Returns whether the view of the new run can be shown.
   *
   * @param age the time since its start, in nanoseconds
   */
  boolean isReplacedBy(Membership current, SwimReport.Phase phase, long age) {
    return age >= LONGEST_NANOS
        || phase == SwimReport.Phase.CONFLICT
        || (current.members().size() > others.size()
            && others.stream().allMatch(member -> current.find(member.id()).isPresent()));
  }

  private boolean wasActive(Member member) {
    return view.find(member.id())
        .filter(known -> known.generation() == member.generation())
        .isPresent();
  }
}
