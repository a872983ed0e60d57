package io.gossip.swim.detect;

import io.gossip.swim.Rule;
import io.gossip.swim.SwimStats;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Requests;
import io.gossip.swim.kernel.Timers;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Message;
import io.gossip.wire.ProbeMessage.Nack;
import io.gossip.wire.ProbeMessage.PingReq;
import io.gossip.wire.ProbeMessage.RelayedAck;
import org.jspecify.annotations.Nullable;

/**
 * Pings members on behalf of others (SWIM's ping-req). Reports back that the target answered, or
 * sends Lifeguard's nack. These pings do not change this node's local health.
 */
final class Relays {

  private static final int MAX_PENDING = 512;

  private final Kernel kernel;
  private int pending;

  Relays(Kernel kernel) {
    this.kernel = kernel;
  }

  /**
   * Handles a member's request for a ping. The target must be a known member, so that other hosts
   * cannot be pinged through this node.
   */
  void requested(long now, Peer origin, PingReq request) {
    Peer target = kernel.list.find(request.target());
    if (target == null || target == kernel.list.self()) {
      kernel.outbox.sendBare(now, origin.address(), new Nack(request.nonce(), request.target()));
      return;
    }
    if (pending >= MAX_PENDING) {
      kernel.stats.drop(SwimStats.Drop.LIMIT);
      return;
    }
    pending++;
    long deadline = now + kernel.roundTrips.timeout(target) / 10 * 8;
    Requests.Reply relay =
        then -> {
          end(then, origin, new RelayedAck(request.nonce(), target.handle, target.incarnation()));
          return Requests.Result.PROOF;
        };
    Nack nack = kernel.config.has(Rule.NACK) ? new Nack(request.nonce(), target.handle) : null;
    kernel
        .requests
        .ping(now, target, deadline, relay)
        .orElse(Timers.Scope.ALWAYS, then -> end(then, origin, nack));
  }

  /** The number of running pings. */
  int underWay() {
    return pending;
  }

  private void end(long now, Peer origin, @Nullable Message report) {
    pending--;
    if (report != null && origin.isEchoed()) {
      kernel.outbox.send(now, origin, null, report);
    } else if (report != null) {
      kernel.outbox.sendBare(now, origin.address(), report);
    }
  }
}
