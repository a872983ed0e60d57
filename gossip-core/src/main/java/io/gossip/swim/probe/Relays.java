package io.gossip.swim.probe;

import io.gossip.swim.Rule;
import io.gossip.swim.SwimStats;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.MembershipList;
import io.gossip.swim.members.Peer;
import io.gossip.swim.members.PendingPings;
import io.gossip.swim.members.RoundTrips;
import io.gossip.swim.members.Timers;
import io.gossip.swim.transmit.Outbox;
import io.gossip.wire.Message;
import io.gossip.wire.ProbeMessage.Nack;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.ProbeMessage.PingReq;
import io.gossip.wire.ProbeMessage.RelayedAck;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Pings members on behalf of others (SWIM's ping-req). Reports back that the target answered, or
 * sends Lifeguard's nack. These pings do not change this node's local health.
 */
public final class Relays implements PendingPings.Sender {

  private static final int MAX_PENDING = 512;

  private record Request(Peer origin, long nonce, Peer target) {}

  private final boolean nacks;
  private final RoundTrips roundTrips;
  private final MembershipList list;
  private final Outbox outbox;
  private final Timers timers;
  private final PendingPings pings;
  private final RandomGenerator random;
  private final SwimStats stats;
  private final Map<Long, Request> pending = new LinkedHashMap<>();

  public Relays(EngineContext context, RoundTrips roundTrips, Outbox outbox) {
    this.nacks = context.config().has(Rule.NACK);
    this.roundTrips = roundTrips;
    this.list = context.list();
    this.outbox = outbox;
    this.timers = context.timers();
    this.pings = context.pings();
    this.random = context.random();
    this.stats = context.stats();
  }

  /**
   * Handles a member's request for a ping. The target must be a known member, so that other hosts
   * cannot be pinged through this node.
   */
  public void requested(long now, Peer origin, PingReq request) {
    Peer target = list.find(request.target());
    if (target == null || target == list.self()) {
      outbox.sendBare(now, origin.address(), new Nack(request.nonce(), request.target()));
      return;
    }
    if (pending.size() >= MAX_PENDING) {
      stats.drop(SwimStats.Drop.LIMIT);
      return;
    }
    long nonce = random.nextLong();
    pending.put(nonce, new Request(origin, request.nonce(), target));
    pings.add(nonce, this);
    timers.always(now + roundTrips.timeout(target) / 10 * 8, then -> timedOut(then, nonce));
    outbox.sendBare(now, target.address(), new Ping(nonce, target.handle));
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
    pings.remove(nonce);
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
      outbox.send(now, request.origin, null, message);
    } else {
      outbox.sendBare(now, request.origin.address(), message);
    }
  }
}
