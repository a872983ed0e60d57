package io.gossip.addon.messages.protocol.journal;

import io.gossip.swim.SwimReport.Phase;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.Peer;
import io.gossip.swim.members.Timers;
import io.gossip.swim.spread.Broadcast;
import io.gossip.swim.spread.Broadcasts;
import io.gossip.swim.spread.News;
import io.gossip.swim.suspicion.LocalMember;
import io.gossip.swim.transmit.BandwidthShares;
import io.gossip.swim.transmit.BandwidthShares.Share;
import io.gossip.wire.Payload;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Broadcasts the messages of this node, and finds out when other members hold them. Its callers
 * keep to a {@link MessageQuota}, which bounds what waits here.
 */
final class Publisher {

  private static final int HOLDERS = 2;
  private static final int MOST_IN_PACKET = 64;

  /** A message that too few members are known to hold. */
  private record Unconfirmed(long ticket, Journal.Kept message, Set<Peer> holders) {}

  private final Timers timers;
  private final MessageOutput output;
  private final LocalMember self;
  private final Journals journals;
  private final Broadcasts broadcasts;
  private final List<Journal.Kept> unsent = new ArrayList<>();
  private final List<Unconfirmed> unconfirmed = new ArrayList<>();
  private @Nullable Broadcast last;
  private boolean isTimerSet;
  private boolean isLeaving;

  Publisher(
      EngineContext context,
      MessageOutput output,
      LocalMember self,
      Journals journals,
      Broadcasts broadcasts) {

    this.timers = context.timers();
    this.output = output;
    this.self = self;
    this.journals = journals;
    this.broadcasts = broadcasts;
  }

  static News newsOf(List<Journal.Kept> messages) {
    return new News(Share.DATA, now -> messages.stream().map(kept -> kept.at(now)).toList());
  }

  void publish(long now, long ticket, String name, Payload payload) {
    Journal.Kept message = journals.append(now, name, payload);
    if (broadcasts.receivers() == 0
        && (self.phase() == Phase.ALONE || self.phase() == Phase.JOINED)) {
      output.held(ticket, true);
      return;
    }
    unconfirmed.add(new Unconfirmed(ticket, message, new LinkedHashSet<>()));
    unsent.add(message);
    if (!isTimerSet && !self.isInConflict()) {
      send(now);
    }
  }

  /**
   * Notes that a member's journal has this version. One that is newer than a message has only
   * skipped it.
   */
  void confirmUpTo(Peer member, long version) {
    confirm(
        member,
        kept ->
            kept.version() <= version
                && member.member.generation() <= self.wallMillis(kept.publishedAt()));
  }

  /**
   * Sends what has waited for a receiver. A node that leaves is not repaired from, so it sends all
   * unconfirmed messages once more.
   */
  void resume(long now) {
    if (self.isLeaving() && !isLeaving) {
      isLeaving = true;
      unsent.clear();
      unconfirmed.forEach(each -> unsent.add(each.message));
    }
    if (!isTimerSet && !unsent.isEmpty() && broadcasts.receivers() > 0) {
      isTimerSet = true;
      timers.whileMember(now + BandwidthShares.RETRY_NANOS, this::send);
    }
  }

  private void confirm(Peer member, Predicate<Journal.Kept> has) {
    int needed = Math.max(1, Math.min(HOLDERS, broadcasts.receivers()));
    for (Iterator<Unconfirmed> each = unconfirmed.iterator(); each.hasNext(); ) {
      Unconfirmed next = each.next();
      if (has.test(next.message)) {
        next.holders.add(member);
      }
      if (next.holders.size() >= needed) {
        each.remove();
        output.held(next.ticket, true);
      }
    }
  }

  /** Gives up the messages whose life is over. */
  void sweep(long now) {
    unsent.removeIf(message -> message.isExpired(now));
    while (!unconfirmed.isEmpty() && unconfirmed.get(0).message.isExpired(now)) {
      output.held(unconfirmed.remove(0).ticket, false);
    }
  }

  /** Returns whether messages could be lost if this node stopped now. */
  boolean isNeeded() {
    return !unconfirmed.isEmpty() && broadcasts.receivers() > 0;
  }

  /** Returns whether messages wait for their broadcast. */
  boolean hasUnsent() {
    return !unsent.isEmpty();
  }

  /** Messages that have to wait for bandwidth share packets. */
  private void send(long now) {
    isTimerSet = false;
    while (!unsent.isEmpty()
        && broadcasts.receivers() > 0
        && (last == null || !last.lacksBandwidth())) {
      List<Journal.Kept> batch = unsent.subList(0, countFitting(now));
      List<Journal.Kept> sent = List.copyOf(batch);
      News news = newsOf(sent);
      if (!broadcasts.hasRoomFor(now, news)) {
        break;
      }

      batch.clear();
      last = broadcasts.begin(now, news, 0);
      last.onAnswer(member -> confirm(member, sent::contains));
    }
  }

  /** Leaves room for the ages to grow. */
  private int countFitting(long now) {
    return broadcasts.countFitting(
        unsent.stream()
            .limit(MOST_IN_PACKET)
            .map(kept -> kept.at(now + Journal.LIFE_NANOS))
            .toList());
  }
}
