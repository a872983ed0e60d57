package io.gossip.swim.spread;

import io.gossip.membership.MemberStatus;
import io.gossip.membership.Precedence;
import io.gossip.swim.GossipMode;
import io.gossip.swim.Rule;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.swim.TokenBucket;
import io.gossip.swim.kernel.Alarm;
import io.gossip.swim.kernel.BandwidthShares.Share;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Timers;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Message;
import io.gossip.wire.Update;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Broadcasts the news about members that this node is the first to know, and decides what it passes
 * on for others.
 *
 * <p>Each broadcast costs a packet per member, while gossip puts many rumors into one. So the
 * cluster as a whole makes only a limited number of broadcasts; each member counts those that it
 * gets.
 */
final class UrgentNews {

  /** An accusation of a crash that is not proven within this time goes to all members. */
  private static final long PROOF_NANOS = 20_000_000L;

  /** If this many broadcasts beyond the limit have come, further ones end here. */
  private static final int FLOOD = 8;

  private final Kernel kernel;
  private final Broadcasts broadcasts;
  private final boolean isEnabled;
  private final int watchers;
  private final TokenBucket livenessBudget;
  private final TokenBucket changesBudget;
  private final Alarm sending;

  UrgentNews(Kernel kernel, Broadcasts broadcasts) {
    this.kernel = kernel;
    this.broadcasts = broadcasts;
    SwimConfig config = kernel.config;
    this.isEnabled = config.has(Rule.EAGER_GOSSIP) && config.mode() != GossipMode.PULL;
    this.watchers = config.watchLinks();
    double perSecond = 1e9 / config.eagerInterval().toNanos();
    this.livenessBudget = new TokenBucket(config.eagerRounds(), perSecond);
    this.changesBudget = new TokenBucket(config.eagerRounds(), perSecond);
    this.sending = kernel.timers.alarm(Timers.Scope.WHILE_MEMBER, this::send);
  }

  /**
   * Plans the broadcast of urgent rumors. It has to be called after every input. They are not sent
   * as a reply, and those of one read from the socket share packets.
   */
  void arm(long now) {
    if (kernel.rumors.hasUrgent()) {
      sending.notAfter(now + 1);
    }
  }

  private void send(long now) {

    List<Update> forAll = new ArrayList<>();
    for (Update update : kernel.rumors.takeUrgent()) {
      Peer subject = kernel.list.find(update.handle());
      if (isEnabled && subject != null && update instanceof Update.Suspect) {
        tellWatchersFirst(now, subject, update);
      } else if (isEnabled) {
        forAll.add(update);
      }
    }
    broadcast(now, forAll);
  }

  /**
   * The members that watch a crashed one find the crash in the same moment. Together they prove it,
   * and the others need only the news of the death.
   */
  private void tellWatchersFirst(long now, Peer suspect, Update accusation) {
    for (Peer watcher : kernel.list.preceding(suspect, watchers)) {
      if (watcher != kernel.list.self()) {
        broadcasts.tell(now, News.of(List.of(accusation)), watcher);
      }
    }
    kernel.timers.whileStaying(
        now + PROOF_NANOS,
        then -> {
          if (suspect.suspicion() != null && kernel.list.find(suspect.handle) == suspect) {
            broadcast(then, List.of(suspect.suspected()));
          }
        });
  }

  private void broadcast(long now, List<Update> updates) {
    List<Update> urgent = updates;
    while (!urgent.isEmpty() && kernel.list.activeCount() > 1) {
      int count = broadcasts.countFitting(urgent);
      tryBroadcast(now, urgent.subList(0, count));
      urgent = urgent.subList(count, urgent.size());
    }
  }

  boolean isEnabled() {
    return isEnabled;
  }

  /** Broadcasts updates that fit one packet, and returns whether the limits have allowed that. */
  boolean tryBroadcast(long now, List<Update> updates) {
    News news = News.of(updates);
    boolean isAllowed = broadcasts.hasRoomFor(now, news) && budget(news).take(now, 1);
    if (isAllowed) {
      broadcasts.begin(now, news, 0);
    } else {
      kernel.stats.add(Counter.BROADCASTS_CAPPED);
    }
    return isAllowed;
  }

  /**
   * Returns what this node passes on for the updates of a broadcast; {@code null} if it has not
   * accepted one of them.
   */
  @Nullable News accepted(long now, List<Message> packet) {
    List<Update> own = new ArrayList<>();
    boolean isSame = true; // what is only known here still needs its own broadcast

    for (Message message : packet) {
      if (message instanceof Update update) {
        Update known = ownVersion(update);
        if (known == null) {
          return null;
        }
        own.add(known);
        isSame &= known.getClass() == update.getClass() || update instanceof Update.Refuted;
      }
    }
    if (own.isEmpty()) {
      return null;
    }
    News news = News.of(own);
    TokenBucket budget = budget(news);
    if (isSame && !kernel.rumors.isEmpty() && budget.has(now, 1)) {
      own.forEach(kernel.rumors::cameByBroadcast);
    }
    budget.spend(now, 1);
    return news;
  }

  /**
   * Returns whether many members have begun such broadcasts at once, so that gossip carries them
   * better.
   */
  boolean isFlooded(long now, News news) {
    return news.share().isAboutMembers() && budget(news).level(now) < -FLOOD;
  }

  /**
   * Returns the same news or later one from this node's view; {@code null} if the view is behind.
   */
  private @Nullable Update ownVersion(Update update) {
    Peer peer = kernel.list.subjectOf(update);
    if (peer == null) {
      return null;
    }
    if (peer.status() == MemberStatus.LEFT) {
      return peer.left();
    }
    if (update instanceof Update.State state) {
      return peer.state.version() < state.to()
          ? null
          : peer.newestState(state.hops() == 0 ? 0 : state.hops() + 1);
    }
    if (isAhead(update, peer)) {
      return null;
    }
    if (!peer.isActive()) {
      return new Update.Dead(peer.handle, peer.incarnation(), peer.charges());
    }
    return update instanceof Update.Alive || peer.suspicion() == null
        ? peer.alive()
        : peer.suspected();
  }

  private static boolean isAhead(Update update, Peer peer) {
    return switch (update) {
      case Update.Alive alive -> isAhead(alive.incarnation(), MemberStatus.ALIVE, peer);
      case Update.Refuted refuted -> isAhead(refuted.incarnation(), MemberStatus.ALIVE, peer);
      case Update.Suspect suspect -> isAhead(suspect.incarnation(), MemberStatus.SUSPECT, peer);
      case Update.Dead dead -> isAhead(dead.incarnation(), MemberStatus.DEAD, peer);
      case Update.Left _, Update.State _ -> true;
    };
  }

  private static boolean isAhead(int incarnation, MemberStatus status, Peer peer) {
    return Precedence.compare(incarnation, status, peer.incarnation(), peer.status()) > 0;
  }

  private TokenBucket budget(News news) {
    return news.share() == Share.LIVENESS ? livenessBudget : changesBudget;
  }
}
