package io.gossip.swim.spread;

import io.gossip.swim.GossipMode;
import io.gossip.swim.Rule;
import io.gossip.swim.SwimStats;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.swim.TokenBucket;
import io.gossip.swim.members.Convergence;
import io.gossip.swim.members.Dissemination;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.MembershipList;
import io.gossip.swim.members.Peer;
import io.gossip.swim.members.PeerSelector;
import io.gossip.swim.members.Timers;
import io.gossip.swim.suspicion.PartitionHold;
import io.gossip.swim.transmit.Outbox;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Runs the rounds of gossip. While there is news, this node sends it to a few members in every
 * interval. Without news there are no rounds, except in pull mode.
 */
public final class GossipRounds {

  /** So many rumors mean more news than broadcasts carry. Rounds are then faster for a while. */
  private static final int STORM_RUMORS = 4;

  private final long fastInterval;

  private final TokenBucket fastRounds;
  private final long interval;
  private final int fanout;
  private final GossipMode mode;
  private final Dissemination rumors;
  private final MembershipList list;
  private final PeerSelector selector;
  private final PartitionHold hold;
  private final Convergence convergence;
  private final Outbox outbox;
  private final Timers timers;
  private final SwimStats stats;

  /** The members that got news since the view has its present hash. */
  private final Set<Peer> informed = new LinkedHashSet<>();

  private long informedOfHash;

  /** When the next round begins; {@link Long#MAX_VALUE} for none. */
  private long next = Long.MAX_VALUE;

  private long round;
  private long dropsCounted;

  public GossipRounds(
      EngineContext context,
      PeerSelector selector,
      PartitionHold hold,
      Convergence convergence,
      Outbox outbox) {
    this.interval = context.config().gossipInterval().toNanos();
    this.fanout = context.config().fanout();
    this.mode = context.config().mode();
    this.rumors = context.rumors();
    this.fastInterval = context.config().eagerInterval().toNanos();
    this.fastRounds =
        new TokenBucket(
            context.config().has(Rule.EAGER_GOSSIP) && mode != GossipMode.PULL
                ? context.config().eagerRounds()
                : 0,
            1e9 / interval);
    this.list = context.list();
    this.selector = selector;
    this.hold = hold;
    this.convergence = convergence;
    this.outbox = outbox;
    this.timers = context.timers();
    this.stats = context.stats();
  }

  /** Sets the timer for the next round if one is needed. It has to be called after every input. */
  public void arm(long now) {
    rumors.adaptCapacity(list.activeCount());
    long dropped = rumors.dropped();
    stats.add(Counter.RUMORS_DROPPED, dropped - dropsCounted);
    dropsCounted = dropped;
    if (list.activeCount() < 2 || (rumors.isEmpty() && mode != GossipMode.PULL)) {
      return;
    }

    long soon = now + fastInterval;
    armAt(
        soon < next && rumors.size() >= STORM_RUMORS && fastRounds.take(now, 1)
            ? soon
            : now + interval);
  }

  /** Runs a round, if the timer that asks for it is the one that was set last. */
  void tick(long now, long armedAs) {
    if (armedAs != round || next == Long.MAX_VALUE) {
      return;
    }
    next = Long.MAX_VALUE;

    List<Peer> peers = peers();
    if (!outbox.hasRoom(now)) {
      stats.add(Counter.ROUNDS_CAPPED);
      peers.forEach(peer -> outbox.sendDepartures(now, peer));
      return;
    }
    convergence.round();
    for (int i = 0; i < peers.size(); i++) {
      Peer peer = peers.get(i);
      if (outbox.gossip(now, peer, mode != GossipMode.PUSH, mode == GossipMode.PULL)) {
        informed.add(peer);
      }
    }
  }

  /**
   * Returns the members that get the news. First are those that have not reported the same view,
   * and of these the ones that got no news since the view last changed. In a small cluster most
   * members already have the news, and a rumor is sent too rarely to waste it on them.
   */
  private List<Peer> peers() {
    if (informedOfHash != list.viewHash()) {
      informedOfHash = list.viewHash();
      informed.clear();
    }
    List<Peer> peers = new ArrayList<>(fanout);
    pick(peers, peer -> !outbox.hasSameView(peer) && !informed.contains(peer));
    pick(peers, peer -> !outbox.hasSameView(peer) && informed.contains(peer));
    pick(peers, outbox::hasSameView); // suspicions are not part of the view hash
    return peers;
  }

  private void pick(List<Peer> peers, Predicate<Peer> eligible) {
    if (peers.size() < fanout) {
      peers.addAll(
          selector.pickForGossip(
              fanout - peers.size(), peer -> !hold.holds(peer) && eligible.test(peer)));
    }
  }

  private void armAt(long due) {
    if (due < next) {
      next = due;
      long next = ++round;
      timers.whileMember(due, then -> tick(then, next));
    }
  }
}
