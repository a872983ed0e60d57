package io.gossip.swim.spread;

import io.gossip.membership.MemberStatus;
import io.gossip.swim.SwimStats;
import io.gossip.swim.kernel.Alarm;
import io.gossip.swim.kernel.BandwidthShares;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Timers;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Limits;
import io.gossip.wire.Message;
import io.gossip.wire.RangeMessage.Range;
import io.gossip.wire.RangeMessage.RangeAck;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * This node's part of one range broadcast: it sends the news to the members that it has given
 * ranges, until each has answered. The range of a member that declines or stays silent goes to
 * other members.
 *
 * <p>A <em>counted</em> broadcast also finds out how many members have the news: each member
 * answers once more when its whole range has answered.
 */
public final class Broadcast {

  record Tools(Kernel kernel, Ranges ranges, Map<Long, Broadcast> byNonce) {}

  private static final int TRIES_WITH_RANGE = 2;
  private static final int TRIES = 5;

  /** How often a range is given to other members. If all fail, gossip and repair have to do. */
  private static final int REASSIGNMENTS = 3;

  /**
   * The packets that may be sent beyond one for each range, and those that each answer adds. A node
   * that gets few answers is the problem itself, and must not flood the others.
   */
  private static final int SPARE_PACKETS = 4;

  private static final int PACKETS_PER_ANSWER = 2;

  private static final long UNCOUNTED_NANOS = 2_000_000_000L;
  private static final long ASK_AGAIN_NANOS = 200_000_000L;

  private static final Comparator<Part> LEAST_TRIED_FIRST =
      Comparator.comparingInt(part -> part.unanswered);

  /** A range whose member has not finished. */
  private static final class Part {
    final Ranges.Range range;
    final long nonce;
    final int reassigned;
    long due;
    int unanswered;
    boolean isAccepted;
    boolean isRelayFirst;
    int reached;

    Part(Ranges.Range range, long nonce, int reassigned) {
      this.range = range;
      this.nonce = nonce;
      this.reassigned = reassigned;
    }
  }

  private final Tools tools;
  private final Kernel kernel;
  private final News news;
  private final boolean isCounted;
  private final long deadline;
  private final Map<Long, Part> parts = new LinkedHashMap<>();
  private final Set<Peer> answering = new LinkedHashSet<>();
  private Consumer<Peer> onAnswer = member -> {};
  private Timers.Action onEnd = now -> {};
  private int reachedByFinished;
  private int packetsLeft;
  private final Alarm nextTry;
  private boolean lacksBandwidth;

  /**
   * Creates a broadcast without ranges.
   *
   * @param waitNanos the time in which it counts the members reached; 0 if it does not
   */
  Broadcast(Tools tools, long now, News news, long waitNanos) {
    this.tools = tools;
    this.kernel = tools.kernel;
    this.news = news;
    this.isCounted = waitNanos > 0;
    this.deadline = now + (isCounted ? waitNanos : UNCOUNTED_NANOS);
    this.nextTry = kernel.timers.alarm(Timers.Scope.ALWAYS, this::proceed);
  }

  /** Sets what happens when a member answers that it has the news. */
  public void onAnswer(Consumer<Peer> action) {
    onAnswer = action;
  }

  /** Sets what happens when a broadcast that is under way ends. */
  void onEnd(Timers.Action action) {
    onEnd = action;
  }

  void begin(long now, List<Ranges.Range> ranges) {
    ranges.forEach(range -> add(range, 0));
    packetsLeft = ranges.size() + SPARE_PACKETS;
    proceed(now);
  }

  /** Ends the broadcast. What has been counted stays. */
  void cancel() {
    List.copyOf(parts.values()).forEach(this::finish);
    nextTry.cancel();
  }

  public boolean isDone() {
    return parts.isEmpty();
  }

  /** Returns whether packets wait for bandwidth. */
  public boolean lacksBandwidth() {
    return lacksBandwidth && !isDone();
  }

  /** Returns the number of other members that are known to have the news. */
  int reached() {
    return reachedByFinished + parts.values().stream().mapToInt(part -> part.reached).sum();
  }

  void answered(long now, Peer sender, RangeAck ack) {
    Part part = parts.get(ack.nonce());
    if (part == null || part.range.member() != sender) {
      return;
    }
    part.reached = Math.max(part.reached, Math.min(ack.reached(), part.range.others() + 1));
    if (part.reached > 0) {
      onAnswer.accept(part.range.member());
    }
    answering.add(part.range.member());
    packetsLeft += PACKETS_PER_ANSWER;
    switch (ack.status()) {
      case DONE -> finish(part);
      case WORKING -> {
        part.isAccepted = true;
        part.unanswered = 0;
        part.due = now + ASK_AGAIN_NANOS;
      }
      case DECLINED -> reassign(now, part, isCounted && part.reached == 0, now + ASK_AGAIN_NANOS);
    }
    proceed(now);
  }

  private void proceed(long now) {
    for (Part part : List.copyOf(parts.values())) {
      if (now >= deadline) {
        finish(part);
      } else if (part.due <= now) {
        checkSilence(now, part);
      }
    }
    lacksBandwidth = false;
    long next = deadline;
    // If there is no bandwidth for all, members that have stayed silent longest wait.
    for (Part part : parts.values().stream().sorted(LEAST_TRIED_FIRST).toList()) {
      if (part.due <= now) {
        send(now, part);
      }
      next = Math.min(next, part.due);
    }
    if (parts.isEmpty()) {
      nextTry.cancel();
      onEnd.run(now);
    } else {
      nextTry.at(next);
    }
  }

  private void checkSilence(long now, Part part) {
    Peer member = part.range.member();
    if (!member.isActive() || kernel.list.find(member.handle) != member) {
      reassign(now, part, false, now);
    } else if (part.unanswered >= (part.isAccepted ? TRIES : TRIES_WITH_RANGE)
        && part.range.from() != part.range.to()) {
      reassign(now, part, part.reached == 0, now);
    } else if (!isCounted
        && part.unanswered >= (member.status() == MemberStatus.ALIVE ? TRIES : 1)) {
      finish(part);
    }
  }

  /**
   * Gives the rest of a range to other members, and perhaps tells its member alone at {@code due}.
   */
  private void reassign(long now, Part part, boolean tellsAgain, long due) {
    Ranges.Range range = part.range;
    part.reached = Math.min(1, part.reached); // the others are counted again
    finish(part);
    if (range.others() > 0 && (isCounted || part.reassigned < REASSIGNMENTS)) {
      for (Ranges.Range rest :
          tools.ranges.divide(now, range.member(), range.from(), range.to(), 2)) {
        add(rest, part.reassigned + 1);
      }
    }
    if (tellsAgain) {
      Part alone = add(Ranges.Range.only(range.member()), part.reassigned);
      alone.unanswered = part.unanswered;
      alone.due = due;
    }
  }

  private void send(long now, Part part) {
    // Where most members answer, a new range is worth more than a repetition.
    boolean isPromising = part.unanswered == 0 && reachedByFinished >= parts.size();
    if (packetsLeft <= (isPromising ? -SPARE_PACKETS : 0) && !isCounted) {
      part.due = now + ASK_AGAIN_NANOS;
      return;
    }
    if (!hasRoom(now)) {
      lacksBandwidth = true;
      part.due = now + BandwidthShares.RETRY_NANOS;
      return;
    }
    Peer member = part.range.member();
    List<Message> packet =
        new ArrayList<>(part.isAccepted ? List.of() : news.messages().apply(now));
    packet.add(request(now, part));
    for (Peer receiver : receivers(part)) {
      if (hasRoom(now)) {
        kernel.outbox.sendTogether(now, receiver, news.share(), packet);
        packetsLeft--;
      } else {
        part.isRelayFirst = receiver != member;
      }
    }
    if (part.unanswered++ > 0) {
      kernel.stats.add(SwimStats.Counter.BROADCASTS_REPEATED);
    }
    long timeout = kernel.roundTrips.repeatAfter(member) * Math.max(1, part.unanswered - 1);
    part.due =
        now
            + (isCounted && part.range.others() == 0
                ? Math.min(timeout, ASK_AGAIN_NANOS)
                : timeout);
  }

  private boolean hasRoom(long now) {
    return kernel.outbox.shares().room(now, news.share()) > 0;
  }

  /**
   * Returns the member, and a relay if the member stays silent: perhaps only the path from here is
   * broken. If there is bandwidth for only one packet, the other one comes first next time.
   */
  private List<Peer> receivers(Part part) {
    Peer member = part.range.member();
    boolean needsRelay =
        part.unanswered >= TRIES_WITH_RANGE
            && !part.isAccepted
            && member.status() == MemberStatus.ALIVE;
    Peer relay = needsRelay ? relayTo(member) : null;
    if (relay == null) {
      return List.of(member);
    }
    return part.isRelayFirst ? List.of(relay, member) : List.of(member, relay);
  }

  /** Prefers a member that has answered, because the paths to the others may be broken too. */
  private @Nullable Peer relayTo(Peer member) {
    Predicate<Peer> canRelay = peer -> peer != member && peer.isActive();
    List<Peer> relays = answering.stream().filter(canRelay).toList();
    if (relays.isEmpty()) {
      relays = kernel.selector.pick(1, canRelay);
    }
    return relays.isEmpty() ? null : relays.get(kernel.random.nextInt(relays.size()));
  }

  private Message request(long now, Part part) {
    Ranges.Range range = part.range;

    long waitMillis = isCounted ? Math.max(1, (deadline - now) / 1_000_000) : 0;
    return new Range(
        part.nonce,
        range.from(),
        range.to(),
        Math.min(range.others(), Limits.MAX_RANGE_NUMBER),
        (int) Math.min(waitMillis, Limits.MAX_RANGE_NUMBER));
  }

  private Part add(Ranges.Range range, int reassigned) {
    Part part = new Part(range, kernel.random.nextLong(), reassigned);
    parts.put(part.nonce, part);
    tools.byNonce.put(part.nonce, this);
    return part;
  }

  private void finish(Part part) {
    parts.remove(part.nonce);
    tools.byNonce.remove(part.nonce);
    reachedByFinished += part.reached;
  }
}
