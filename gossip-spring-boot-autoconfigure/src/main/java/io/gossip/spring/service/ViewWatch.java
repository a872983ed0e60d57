package io.gossip.spring.service;

import io.gossip.GossipNode;
import io.gossip.MembershipListener;
import io.gossip.Subscription;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import java.util.List;

/**
 * Runs a task whenever {@link GossipServices} may have changed: after events, lost events,
 * revocations and registrations. The task may run on two threads at once, but never on the node's
 * I/O thread.
 */
public final class ViewWatch implements AutoCloseable {

  private record AnyChange(Runnable task) implements MembershipListener {

    @Override
    public void onEvent(MembershipEvent event, Membership view) {
      task.run();
    }

    @Override
    public void onResync(Membership view, int dropped) {
      task.run();
    }
  }

  private final List<Subscription> subscriptions;

  /** Watches from now on. */
  public ViewWatch(GossipNode node, Runnable task) {
    subscriptions =
        List.of(
            node.subscribe(new AnyChange(task)),
            node.revocations().subscribe(task),
            node.leases().subscribe(task));
  }

  @Override
  public void close() {
    subscriptions.forEach(Subscription::close);
  }
}
