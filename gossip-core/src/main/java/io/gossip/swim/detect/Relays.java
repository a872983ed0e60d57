package io.gossip.swim.detect;

import io.gossip.swim.Rule;
import io.gossip.swim.SwimStats;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.PendingPings;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Message;
import io.gossip.wire.ProbeMessage.Nack;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.ProbeMessage.PingReq;
import io.gossip.wire.ProbeMessage.RelayedAck;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Pings members on behalf of others (SWIM's ping-req). Reports back that the target answered, or
 * sends Lifeguard's nack. These pings do not change this node's local health.
 */
public final class Relays implements PendingPings.Sender {

  private static final int MAX_PENDING = 512;

  private record Request(Peer origin, long nonce, Peer target) {}

  private final boolean nacks;
  private final Kernel kernel;
  private final Map<Long, Request> pending = new LinkedHashMap<>();

  public Relays(Kernel kernel) {
    this.kernel = kernel;
    this.nacks = kernel.config.has(Rule.NACK);
  }

  /**
   * Handles a member's request for a ping. The target must be a known member, so that other hosts
   * cannot be pinged through this node.
   */
  public void requested(long now, Peer origin, PingReq request) {
    Peer target = kernel.list.find(request.target());
    if (target == null || target == kernel.list.self()) {
      kernel.outbox.sendBare(now, origin.address(), new Nack(request.nonce(), request.target()));
      return;
    }
    if (pending.size() >= MAX_PENDING) {
      kernel.stats.drop(SwimStats.Drop.LIMIT);
      return;
    }
    long nonce = kernel.random.nextLong();
    pending.put(nonce, new Request(origin, request.nonce(), target));
    kernel.pings.add(nonce, this);
    kernel.timers.always(
        now + kernel.roundTrips.timeout(target) / 10 * 8, then -> timedOut(then, nonce));
    kernel.outbox.sendBare(now, target.address(), new Ping(nonce, target.handle));
  }

  @Override
  public PendingPings.Result acked(long now, PendingPings.Answer answer) {
    Request request = pending.get(answer.nonce());
    if (request == null || request.target != answer.member()) {
      return PendingPings.Result.UNEXPECTED;
    }
    Peer target = request.target;
    remove(answer.nonce());
    answer(now, request, new RelayedAck(request.nonce, target.handle, target.incarnation()));
    return PendingPings.Result.PROOF;
  }

  private @Nullable Request remove(long nonce) {
    kernel.pings.remove(nonce);
    return pending.remove(nonce);
  }

  void timedOut(long now, long nonce) {
    Request request = remove(nonce);
    if (request != null && nacks) {
      answer(now, request, new Nack(request.nonce, request.target.handle));
    }
  }

  /** The number of running pings. */
  public int underWay() {
    return pending.size();
  }

  private void answer(long now, Request request, Message message) {
    if (request.origin.isEchoed()) {
      kernel.outbox.send(now, request.origin, null, message);
    } else {
      kernel.outbox.sendBare(now, request.origin.address(), message);
    }
  }
}
