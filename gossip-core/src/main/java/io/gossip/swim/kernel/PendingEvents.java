package io.gossip.swim.kernel;

import io.gossip.membership.MembershipEvent;
import io.gossip.membership.MembershipEvent.Joined;
import io.gossip.membership.MembershipEvent.Restarted;
import io.gossip.membership.MembershipEvent.Updated;
import io.gossip.swim.Output;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the events of the current input until it has been handled. So a member whose record and
 * state come in one packet causes one join event with both.
 */
public final class PendingEvents {

  private final List<MembershipEvent> pending = new ArrayList<>();

  public void add(MembershipEvent event) {
    if (event instanceof Updated update) {
      for (int i = pending.size() - 1; i >= 0; i--) {
        MembershipEvent earlier = pending.get(i);
        if (earlier.member().id().equals(update.member().id())) {
          if (merge(i, earlier, update)) {
            return;
          }
          break;
        }
      }
    }
    pending.add(event);
  }

  public void flush(Output output) {
    for (int i = 0; i < pending.size(); i++) {
      output.publish(pending.get(i));
    }
    pending.clear();
  }

  private boolean merge(int index, MembershipEvent earlier, Updated update) {
    switch (earlier) {
      case Joined joined -> pending.set(index, new Joined(update.member(), joined.previous()));
      case Restarted restarted ->
          pending.set(index, new Restarted(update.member(), restarted.previous()));
      case Updated first -> pending.set(index, new Updated(update.member(), first.previous()));
      default -> {
        return false;
      }
    }
    return true;
  }
}
