package io.gossip.swim.spread;

import io.gossip.swim.detect.Detector;
import io.gossip.swim.join.Joins;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Message;
import io.gossip.wire.RangeMessage.Range;
import io.gossip.wire.RepairMessage;
import io.gossip.wire.RepairMessage.BucketHashes;
import io.gossip.wire.RepairMessage.Digest;
import io.gossip.wire.RepairMessage.Fetch;
import io.gossip.wire.RepairMessage.Offer;
import io.gossip.wire.ViewFilter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How news reaches all members. A {@linkplain Broadcasts broadcast} tells each one at once,
 * {@linkplain GossipRounds gossip} reaches those that it has missed, and a {@linkplain AntiEntropy
 * repair} finds what is still different.
 */
public final class Spreader {

  public final Broadcasts broadcasts;
  public final Reconnecting reconnecting;
  public final Leaving leaving;

  /** The broadcast of this node's state that the application has asked for. */
  public final Announcement announcement;

  private final Kernel kernel;
  private final Detector detector;
  private final UrgentNews urgentNews;
  private final Newcomers newcomers;
  private final GossipRounds rounds;
  private final AntiEntropy antiEntropy;
  private final CatchUp catchUp;
  private final CatchUpAnswers catchUpAnswers;

  public Spreader(Kernel kernel, Detector detector, Joins joins) {
    this.kernel = kernel;
    this.detector = detector;
    broadcasts = new Broadcasts(kernel);
    announcement = new Announcement(kernel, broadcasts);
    urgentNews = new UrgentNews(kernel, broadcasts);
    newcomers = new Newcomers(kernel, broadcasts, urgentNews);
    rounds = new GossipRounds(kernel, detector.hold);
    antiEntropy =
        new AntiEntropy(
            kernel,
            detector.repliesToDeparted,
            detector.reconciler,
            detector.prober,
            joins.joining);
    catchUp = new CatchUp(kernel);
    catchUpAnswers = new CatchUpAnswers(kernel);
    reconnecting =
        new Reconnecting(kernel, detector.prober, joins.introductions, new LeaveQueries(kernel));
    leaving =
        new Leaving(
            kernel,
            joins.joining,
            detector.self,
            detector.incomingLinks,
            new Announcement(kernel, broadcasts));
  }

  /** Tells the others of a member that has joined through this node; see {@link Joins.Listener}. */
  public void admitted(long now, Peer joiner, boolean asSeed, boolean isAdditional) {
    newcomers.admitted(now, joiner, asSeed, isAdditional);
  }

  /**
   * Returns what this node passes on for a broadcast of updates, which have been applied; {@code
   * null} if it has not accepted one of them.
   */
  public @Nullable News accepted(long now, List<Message> packet) {
    newcomers.cameByBroadcast(packet);
    return urgentNews.accepted(now, packet);
  }

  /** Passes the news on to a range of members; see {@link Broadcasts#received}. */
  public void passOn(long now, Peer sender, Range range, @Nullable News news) {
    if (news != null && range.waitMillis() == 0 && urgentNews.isFlooded(now, news)) {
      broadcasts.endHere(now, sender, range);
    } else {
      broadcasts.received(now, sender, range, news);
    }
  }

  /** Handles a message of an active member whose view has this hash. */
  public void handle(long now, Peer sender, long viewHash, RepairMessage message) {
    switch (message) {
      case ViewFilter filter -> catchUpAnswers.asked(now, sender, viewHash, filter);
      case RepairMessage _ when !sender.isEchoed() ->
          antiEntropy.requestedByUnverified(now, sender);
      case BucketHashes hashes -> antiEntropy.bucketHashes(now, sender, hashes);
      case Digest digest -> antiEntropy.digest(now, sender, digest);
      case Fetch fetch -> antiEntropy.fetch(now, sender, fetch);
      case Offer offer -> catchUp.found(antiEntropy.offer(now, sender, offer));
    }
  }

  /** Fetches the state that is missing before the state that a member has sent. */
  public void fillGap(long now, Peer from, long handle) {
    antiEntropy.fillGap(now, from, handle);
  }

  /**
   * Acts on the view hash of a member that was heard. A member that pings gets this node's hash
   * with the answer, and begins a repair if one is needed: one of the two is enough.
   *
   * @param pulls whether the member asks for gossip
   * @param repairs whether this node may begin a repair
   */
  public void compareViews(long now, Peer sender, boolean pulls, boolean repairs) {
    if (pulls && sender.viewHash() != kernel.list.viewHash()) {
      if (sender.isEchoed()) {
        kernel.outbox.gossip(now, sender, false, false);
      } else {
        detector.prober.probeAgain(now, sender);
      }
    }
    if (repairs) {
      antiEntropy.heard(now, sender);
    }
  }

  /** Sets the alarms for the news that an input has brought. */
  public void settle(long now) {
    if (detector.self.isInConflict()) {
      broadcasts.cancelAll();
    } else {
      urgentNews.arm(now);
      rounds.arm(now);
      catchUp.arm(now);
    }
  }
}
