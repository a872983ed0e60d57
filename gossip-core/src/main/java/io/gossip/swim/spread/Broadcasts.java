package io.gossip.swim.spread;

import io.gossip.swim.SwimStats.Counter;
import io.gossip.swim.kernel.BandwidthShares.Share;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Outbox;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Limits;
import io.gossip.wire.Message;
import io.gossip.wire.PacketWriter;
import io.gossip.wire.RangeMessage.Range;
import io.gossip.wire.RangeMessage.RangeAck;
import io.gossip.wire.RangeStatus;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The range broadcast, which tells each member once. The first sender divides the handles into
 * ranges and gives each to one member, which divides its range again. Members need not have equal
 * views for that.
 */
public final class Broadcasts {

  /** The largest size of a packet of a broadcast without its news. */
  private static final int OVERHEAD =
      PacketWriter.OVERHEAD
          + PacketWriter.sizeOf(
              new Range(0, 0, 0, Limits.MAX_RANGE_NUMBER, Limits.MAX_RANGE_NUMBER));

  private static final int MOST_PARTS = 8;

  /** So that two members confirm the news to its first sender. */
  private static final int LEAST_FIRST_PARTS = 2;

  /** The broadcasts of each share that may be under way at this node. */
  private static final int MOST_UNDER_WAY = 64;

  private static final int MOST_WAITING = 8;
  private static final int MOST_REMEMBERED = 64;
  private static final long LONGEST_WAIT_NANOS = 30_000_000_000L;

  private final Kernel kernel;
  private final Ranges ranges;
  private final Broadcast.Tools tools;
  private final Map<Share, List<Broadcast>> underWay = new EnumMap<>(Share.class);

  /**
   * The latest ranges that this node has taken, by nonce, so that a repeated one is only answered.
   */
  private final Map<Long, Broadcast> taken = new LinkedHashMap<>();

  public Broadcasts(Kernel kernel) {
    this.kernel = kernel;
    this.ranges = new Ranges(kernel);
    this.tools = new Broadcast.Tools(kernel, ranges, new LinkedHashMap<>());
  }

  /** Returns how many of the first messages go into one broadcast. */
  public int countFitting(List<? extends Message> messages) {
    return Outbox.countFitting(messages, room());
  }

  /** Returns the bytes of news that go into one broadcast. */
  public int room() {
    return kernel.outbox.room(kernel.list.self()) - OVERHEAD;
  }

  /** Returns the number of other active members. */
  public int receivers() {
    return kernel.list.activeCount() - (kernel.list.self().isActive() ? 1 : 0);
  }

  /** Returns whether one more broadcast can be sent now. */
  public boolean hasRoomFor(long now, News news) {
    return kernel.outbox.shares().room(now, news.share()) > 0 && isWithinLimits(now, news);
  }

  /**
   * Tells all members.
   *
   * @param waitNanos the time in which the members that have the news are counted; 0 if they are
   *     not
   */
  public Broadcast begin(long now, News news, long waitNanos) {
    kernel.stats.add(Counter.BROADCASTS);
    Peer self = kernel.list.self();
    List<Ranges.Range> all = new ArrayList<>(ranges.otherRegions(now));
    List<Ranges.Range> near = ranges.divide(now, self, 0, -1, parts(now, news));
    all.addAll(
        near.size() < LEAST_FIRST_PARTS
            ? ranges.divide(now, self, 0, -1, LEAST_FIRST_PARTS)
            : near);
    return run(now, news, waitNanos, all);
  }

  /** Tells one member once, if there is bandwidth for it. */
  void tell(long now, News news, Peer member) {
    if (hasRoomFor(now, news)) {
      kernel.outbox.sendTogether(now, member, news.share(), news.messages().apply(now));
    }
  }

  /**
   * Handles a range after the news of its packet has been applied.
   *
   * @param news the news as this node has it now; {@code null} if it has not accepted it. So no
   *     member passes on what it has not checked
   */
  public void received(long now, Peer sender, Range range, @Nullable News news) {
    Broadcast broadcast = taken.get(range.nonce());
    if (broadcast != null) {
      report(now, sender, range, broadcast);
      return;
    }
    Peer self = kernel.list.self();
    if (Long.compareUnsigned(self.handle, range.from()) < 0
        || Long.compareUnsigned(self.handle, range.to()) > 0) {
      Peer target = kernel.list.find(range.from()); // the sender does not reach it
      if (news != null && target != null && target.isActive() && target != sender) {
        tell(now, news, target);
      }
      return;
    }
    if (news == null) {
      answer(now, sender, range, RangeStatus.DECLINED, 0);
      return;
    }
    List<Ranges.Range> parts = ranges.divide(now, self, range.from(), range.to(), parts(now, news));
    parts.removeIf(part -> part.member() == sender); // an honest sender leaves itself out
    int known = parts.stream().mapToInt(part -> part.others() + 1).sum();
    int mayLack = range.waitMillis() > 0 ? 0 : range.members() / MOST_PARTS;
    if (known < range.members() - mayLack || !self.isActive()) {
      answer(now, sender, range, RangeStatus.DECLINED, 1);
    } else if (parts.isEmpty()) {
      answer(now, sender, range, RangeStatus.DONE, 1);

    } else if (hasRoomFor(now, news) || mayWait(now, news)) {
      passOn(now, sender, range, news, parts);

    } else {
      kernel.stats.add(Counter.BROADCASTS_CAPPED);
      answer(now, sender, range, RangeStatus.DECLINED, 1);
    }
  }

  /** Answers a range without passing it on. */
  public void endHere(long now, Peer sender, Range range) {
    kernel.stats.add(Counter.BROADCASTS_CAPPED);
    answer(now, sender, range, RangeStatus.DONE, 1);
  }

  /** Answers that this node needs the news no longer, and does not pass it on. */
  public void decline(long now, InetSocketAddress sender, Range range) {
    kernel.outbox.sendBare(now, sender, new RangeAck(range.nonce(), RangeStatus.DECLINED, 1));
  }

  /** Handles an answer. One that comes twice is normal, because packets are repeated. */
  public void answered(long now, Peer sender, RangeAck ack) {
    Broadcast broadcast = tools.byNonce().get(ack.nonce());
    if (broadcast != null) {
      broadcast.answered(now, sender, ack);
    }
  }

  /** Ends all broadcasts, because this node has to be silent. */
  public void cancelAll() {
    underWay.values().forEach(each -> each.forEach(Broadcast::cancel));
  }

  /** A few messages wait for bandwidth here: their sender is likely to have even less. */
  private boolean mayWait(long now, News news) {
    return !news.share().isAboutMembers()
        && isWithinLimits(now, news)
        && underWay(news.share()).stream().filter(Broadcast::lacksBandwidth).count() < MOST_WAITING;
  }

  private boolean isWithinLimits(long now, News news) {
    return underWay(news.share()).size() < MOST_UNDER_WAY
        && OVERHEAD + news.bytes(now + LONGEST_WAIT_NANOS) <= kernel.outbox.largestPacket();
  }

  private void passOn(long now, Peer sender, Range range, News news, List<Ranges.Range> parts) {
    Broadcast broadcast =
        run(now, news, Math.min(LONGEST_WAIT_NANOS, range.waitMillis() * 1_000_000L), parts);
    taken.put(range.nonce(), broadcast);
    if (taken.size() > MOST_REMEMBERED) {
      taken.remove(taken.keySet().iterator().next());
    }
    if (range.waitMillis() > 0) {
      broadcast.onEnd(then -> report(then, sender, range, broadcast));
    }
    report(now, sender, range, broadcast);
  }

  private Broadcast run(long now, News news, long waitNanos, List<Ranges.Range> parts) {
    Broadcast broadcast = new Broadcast(tools, now, news, waitNanos);
    underWay(news.share()).add(broadcast);
    broadcast.begin(now, parts);
    return broadcast;
  }

  private void report(long now, Peer sender, Range range, Broadcast broadcast) {
    boolean isDone = range.waitMillis() == 0 || broadcast.isDone();
    answer(
        now,
        sender,
        range,
        isDone ? RangeStatus.DONE : RangeStatus.WORKING,
        Math.min(1 + broadcast.reached(), Limits.MAX_RANGE_NUMBER));
  }

  private void answer(long now, Peer sender, Range range, RangeStatus status, int reached) {
    kernel.outbox.sendBare(now, sender.address(), new RangeAck(range.nonce(), status, reached));
  }

  /**
   * A node with little bandwidth left makes fewer parts, and so leaves more of the work to others.
   */
  private int parts(long now, News news) {
    int packets = kernel.outbox.shares().room(now, news.share()) / (OVERHEAD + news.bytes(now));
    return Math.max(1, Math.min(MOST_PARTS, packets));
  }

  private List<Broadcast> underWay(Share share) {
    List<Broadcast> running = underWay.computeIfAbsent(share, key -> new ArrayList<>());
    running.removeIf(Broadcast::isDone);
    return running;
  }
}
