package io.gossip.swim.kernel;

import io.gossip.swim.Rule;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.swim.TokenBucket;
import io.gossip.swim.view.Peer;
import io.gossip.wire.ProbeMessage.Ping;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether datagrams of the configured size reach members. A network that drops large
 * datagrams and delivers small ones looks healthy to probes, because probes are small. But news
 * that fills a packet never arrives.
 *
 * <p>A trial sends pairs of pings to one member: a small ping, and one that fills the packet. The
 * first answer to a large ping ends the trial with success. Loss affects both sizes equally. Where
 * a fifth of all datagrams is lost, one trial in a million gets ten answers to small pings and none
 * to a large one. The answers are small, so each node tests only its own direction.
 */
public final class PacketSizeProbes {

  private static final int PAIRS = 10;

  /** The number of pairs that is enough where large datagrams did not arrive before. */
  private static final int PAIRS_AGAIN = 3;

  private static final int MOST_STEPS = 24;

  /** After this many small pings without any answer, a trial ends without a result. */
  private static final int MOST_UNANSWERED = 6;

  private static final long STEP_NANOS = 250_000_000L;
  private static final long DELAY_NANOS = 100_000_000L;
  private static final long AGAIN_NANOS = 60_000_000_000L;

  /**
   * The first members that answer are tested, and then one member every twenty minutes. That is
   * below 1 % of the traffic of an idle node.
   */
  private static final int FIRST_MEMBERS = 3;

  private static final double REGULAR_PER_SECOND = 1.0 / (20 * 60);

  /**
   * When views differ for this long, the reason may be that large datagrams are lost. A trial does
   * not begin earlier: the answers carry rumors, and fresh rumors would be wasted on one member.
   */
  private static final long DIFFERING_VIEWS_NANOS = 2_000_000_000L;

  private static final double DIFFERING_VIEWS_PER_SECOND = 1.0 / 5;

  private final boolean enabled;
  private final Kernel kernel;
  private final TokenBucket regularBudget = new TokenBucket(FIRST_MEMBERS, REGULAR_PER_SECOND);
  private final TokenBucket differingViewsBudget = new TokenBucket(1, DIFFERING_VIEWS_PER_SECOND);
  private final Alarm nextStep;
  private @Nullable Trial trial;

  /** The time since which no member that answered a probe had the same view as this node. */
  private long differingSince = Peer.NEVER;

  private static final class Trial {
    final Peer peer;

    final int pairs;
    int steps;
    int answered;

    Trial(Peer peer, int pairs) {
      this.peer = peer;
      this.pairs = pairs;
    }
  }

  public PacketSizeProbes(Kernel kernel) {
    this.kernel = kernel;
    this.nextStep = kernel.timers.alarm(Timers.Scope.WHILE_STAYING, this::step);
    this.enabled = kernel.config.has(Rule.SIZE_TRIALS);
  }

  /** Handles a member's answer to a probe on any path. May begin a trial with this member. */
  public void probeAnswered(long now, Peer peer) {
    if (peer.viewHash() == kernel.list.viewHash()) {
      differingSince = Peer.NEVER;
    } else if (differingSince == Peer.NEVER) {
      differingSince = now;
    }
    if (enabled && trial == null && !kernel.packetSizes.isNarrow(peer) && isDue(now, peer)) {
      begin(now, peer, PAIRS);
    }
  }

  private boolean isDue(long now, Peer peer) {
    boolean recent = peer.largeHeard() != Peer.NEVER && now - peer.largeHeard() < AGAIN_NANOS;
    boolean viewsDiffer =
        differingSince != Peer.NEVER && now - differingSince >= DIFFERING_VIEWS_NANOS;
    return !recent
        && kernel.outbox.hasRoom(now)
        && (regularBudget.take(now, 1) || (viewsDiffer && differingViewsBudget.take(now, 1)));
  }

  /**
   * Forgets members that have departed, and repeats the trial of a member that large datagrams did
   * not reach.
   */
  public void repeatTrials(long now) {
    kernel.packetSizes.retain(handle -> {
      Peer peer = kernel.list.find(handle);
      return peer != null && peer.isActive();
    });
    Map.Entry<Long, Long> earliest = kernel.packetSizes.earliest();
    if (trial == null && earliest != null && now - earliest.getValue() >= AGAIN_NANOS) {
      Peer peer = kernel.list.find(earliest.getKey());
      if (peer != null) {
        begin(now, peer, PAIRS_AGAIN);
      }
    }
  }

  private void begin(long now, Peer peer, int pairs) {
    trial = new Trial(peer, pairs);
    // Not at once: the sender that led here must not get more bytes than it sent.
    nextStep.at(now + DELAY_NANOS);
  }

  /** Only an answer to the latest small ping counts, but a late one to any large ping does. */
  private void sendPair(long now, Trial current) {
    Peer peer = current.peer;
    current.steps++;
    long pause = Math.max(STEP_NANOS, kernel.roundTrips.timeout(peer));
    kernel.requests.ping(
        now,
        peer,
        now + pause,
        _ -> {
          current.answered++;
          return Requests.Result.PROOF;
        });
    Requests.Request large =
        kernel.requests.ask(
            peer,
            now + PAIRS * pause,
            then -> {
              trial = trial == current ? null : trial;
              kernel.packetSizes.reached(then, peer);
              return Requests.Result.PROOF;
            });
    kernel.outbox.sendFilled(now, peer.address(), new Ping(large.nonce, peer.handle));
    nextStep.at(now + pause);
  }

  /** Continues a trial: sends the next pair of pings, or ends the trial. */
  private void step(long now) {
    Trial current = trial;
    if (current == null) {
      return;
    }
    Peer peer = current.peer;
    if (current.answered >= current.pairs) {
      trial = null;
      kernel.packetSizes.missed(now, peer);
      kernel.stats.add(Counter.PATHS_NARROW);
    } else if (kernel.list.find(peer.handle) != peer
        || !peer.isActive()
        || current.steps >= MOST_STEPS
        || (current.answered == 0 && current.steps >= MOST_UNANSWERED)) {
      trial = null;
    } else {
      sendPair(now, current);
    }
  }

  /**
   * Ends the trial without a result, because this process was paused and may have missed answers.
   */
  public void discard() {
    trial = null;
  }
}
