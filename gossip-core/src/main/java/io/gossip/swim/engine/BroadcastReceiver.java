package io.gossip.swim.engine;

import io.gossip.swim.SwimStats;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.journal.Messaging;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.MembershipList;
import io.gossip.swim.members.Peer;
import io.gossip.swim.numbers.NumberRounds;
import io.gossip.swim.spread.Broadcasts;
import io.gossip.swim.spread.News;
import io.gossip.swim.spread.UrgentNews;
import io.gossip.swim.table.Tables;
import io.gossip.wire.JournalEntry;
import io.gossip.wire.Message;
import io.gossip.wire.NumberList;
import io.gossip.wire.TableEntry;
import io.gossip.wire.Update;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Handles what protocol version 2 has added to datagrams: ranges, journals, tables and numbers.
 * Their sender may have left or been declared dead; its messages still count.
 */
final class BroadcastReceiver {

  private final MembershipList list;
  private final SwimStats stats;
  private final Broadcasts broadcasts;
  private final UrgentNews urgentNews;
  private final Messaging messaging;
  private final Tables tables;
  private final NumberRounds numbers;

  BroadcastReceiver(
      EngineContext context,
      Broadcasts broadcasts,
      UrgentNews urgentNews,
      Messaging messaging,
      Tables tables,
      NumberRounds numbers) {
    this.list = context.list();
    this.stats = context.stats();
    this.broadcasts = broadcasts;
    this.urgentNews = urgentNews;
    this.messaging = messaging;
    this.tables = tables;
    this.numbers = numbers;
  }

  static boolean handles(Message message) {
    return message instanceof Message.Range
        || message instanceof Message.RangeAck
        || message instanceof Message.JournalRoot
        || message instanceof JournalEntry
        || message instanceof Message.JournalDigest
        || message instanceof NumberList
        || Tables.handles(message);
  }

  /** Returns whether a packet has only to do with broadcasts, journals, tables or numbers. */
  static boolean isOnlyNews(List<Message> packet) {
    return !packet.isEmpty()
        && handles(packet.get(packet.size() - 1))
        && packet.stream().noneMatch(Message.Ping.class::isInstance);
  }

  /**
   * Handles a packet after its updates have been applied.
   *
   * @param hasPing whether it contains a ping
   * @param fresh its updates that have changed the view
   */
  void packet(
      long now,
      @Nullable Peer sender,
      List<Message> messages,
      boolean hasPing,
      List<Update> fresh) {
    if (sender != null && sender.hasBroadcasts() && list.self().hasBroadcasts()) {
      fromMember(now, sender, messages);
      return;
    }
    if (sender != null && !hasPing) { // with a ping, an old member tells all members itself
      fresh.forEach(urgentNews::learnedFromOldMember);
    }
    for (Message message : messages) {
      if (handles(message)) {
        stats.drop(Drop.UNKNOWN);
      }
    }
  }

  /**
   * Confirms the leave of a process that is not known here, so that it need not wait for this node.
   * Returns whether the packet was one.
   */
  boolean confirmUnknownLeave(long now, InetSocketAddress from, List<Message> messages) {
    if (messages.size() == 2
        && messages.get(0) instanceof Update.Left left
        && messages.get(1) instanceof Message.Range range
        && list.find(left.handle()) == null) {
      broadcasts.decline(now, from, range);
      return true;
    }
    return false;
  }

  private void fromMember(long now, Peer sender, List<Message> messages) {
    Message.Range range = null;
    List<Long> sums = null;
    boolean isForTables = false;
    for (int i = 0; i < messages.size(); i++) {
      Message message = messages.get(i);
      if (message instanceof Message.Range given) {
        range = given;
      } else if (message instanceof Message.RangeAck ack) {
        broadcasts.answered(now, sender, ack);
      } else if (message instanceof Message.JournalRoot root) {
        sums = root.sums();
      } else if (message instanceof JournalEntry entry) {
        messaging.entryReceived(now, sender, entry);
      } else if (message instanceof Message.JournalDigest digest) {
        messaging.digestReceived(now, sender, digest);
      } else if (message instanceof NumberList values) {
        numbers.received(now, sender, values);
      } else {
        isForTables |= Tables.handles(message);
      }
    }
    if (isForTables) {
      tables.packet(now, sender, messages);
    }
    if (range != null) {
      News news = accepted(now, messages);
      if (news != null && range.waitMillis() == 0 && urgentNews.isFlooded(now, news)) {
        broadcasts.endHere(now, sender, range);
      } else {
        broadcasts.received(now, sender, range, news);
      }
    }
    if (sums != null) {
      messaging.rootReceived(now, sender, sums);
    }
  }

  private @Nullable News accepted(long now, List<Message> messages) {
    Message first = messages.get(0);
    if (first instanceof JournalEntry) {
      return messaging.accepted(messages);
    } else if (first instanceof TableEntry) {
      return tables.accepted(messages);
    } else if (first instanceof NumberList values) {
      return numbers.accepted(now, values);
    }
    return urgentNews.accepted(now, messages);
  }
}
