package io.gossip.swim.spread;

import io.gossip.swim.GossipMode;
import io.gossip.swim.Rule;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.swim.TokenBucket;
import io.gossip.swim.detect.PartitionHold;
import io.gossip.swim.kernel.Alarm;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Timers;
import io.gossip.swim.view.Peer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Runs the rounds of gossip. While there is news, this node sends it to a few members in every
 * interval. Without news there are no rounds, except in pull mode.
 */
final class GossipRounds {

  /** So many rumors mean more news than broadcasts carry. Rounds are then faster for a while. */
  private static final int STORM_RUMORS = 4;

  private final long fastInterval;

  private final TokenBucket fastRounds;
  private final long interval;
  private final int fanout;
  private final GossipMode mode;
  private final Kernel kernel;
  private final PartitionHold hold;

  /** The members that got news since the view has its present hash. */
  private final Set<Peer> informed = new LinkedHashSet<>();

  private long informedOfHash;

  private final Alarm nextRound;

  private long dropsCounted;

  GossipRounds(Kernel kernel, PartitionHold hold) {
    this.kernel = kernel;
    this.interval = kernel.config.gossipInterval().toNanos();
    this.fanout = kernel.config.fanout();
    this.mode = kernel.config.mode();
    this.fastInterval = kernel.config.eagerInterval().toNanos();
    this.fastRounds =
        new TokenBucket(
            kernel.config.has(Rule.EAGER_GOSSIP) && mode != GossipMode.PULL
                ? kernel.config.eagerRounds()
                : 0,
            1e9 / interval);
    this.hold = hold;
    this.nextRound = kernel.timers.alarm(Timers.Scope.WHILE_MEMBER, this::round);
  }

  /** Sets the timer for the next round if one is needed. It has to be called after every input. */
  void arm(long now) {
    kernel.rumors.adaptCapacity(kernel.list.activeCount());
    long dropped = kernel.rumors.dropped();
    kernel.stats.add(Counter.RUMORS_DROPPED, dropped - dropsCounted);
    dropsCounted = dropped;
    if (kernel.list.activeCount() < 2 || (kernel.rumors.isEmpty() && mode != GossipMode.PULL)) {
      return;
    }

    long soon = now + fastInterval;
    nextRound.notAfter(
        soon < nextRound.due() && kernel.rumors.size() >= STORM_RUMORS && fastRounds.take(now, 1)
            ? soon
            : now + interval);
  }

  private void round(long now) {

    List<Peer> peers = peers();
    if (!kernel.outbox.hasRoom(now)) {
      kernel.stats.add(Counter.ROUNDS_CAPPED);
      peers.forEach(peer -> kernel.outbox.sendDepartures(now, peer));
      return;
    }
    kernel.convergence.round();
    for (int i = 0; i < peers.size(); i++) {
      Peer peer = peers.get(i);
      if (kernel.outbox.gossip(now, peer, mode != GossipMode.PUSH, mode == GossipMode.PULL)) {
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
    if (informedOfHash != kernel.list.viewHash()) {
      informedOfHash = kernel.list.viewHash();
      informed.clear();
    }
    List<Peer> peers = new ArrayList<>(fanout);
    pick(peers, peer -> !kernel.outbox.hasSameView(peer) && !informed.contains(peer));
    pick(peers, peer -> !kernel.outbox.hasSameView(peer) && informed.contains(peer));
    pick(peers, kernel.outbox::hasSameView); // suspicions are not part of the view hash
    return peers;
  }

  private void pick(List<Peer> peers, Predicate<Peer> eligible) {
    if (peers.size() < fanout) {
      peers.addAll(
          kernel.selector.pickForGossip(
              fanout - peers.size(), peer -> !hold.holds(peer) && eligible.test(peer)));
    }
  }
}
