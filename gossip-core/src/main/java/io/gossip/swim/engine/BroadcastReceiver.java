package io.gossip.swim.engine;

import io.gossip.swim.SwimStats;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.extension.Extension;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.MembershipList;
import io.gossip.swim.members.Peer;
import io.gossip.swim.spread.Broadcasts;
import io.gossip.swim.spread.Newcomers;
import io.gossip.swim.spread.News;
import io.gossip.swim.spread.UrgentNews;
import io.gossip.wire.Message;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.RangeMessage.Range;
import io.gossip.wire.RangeMessage.RangeAck;
import io.gossip.wire.Update;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Handles ranges, and the messages of extensions. Their sender may have left or been declared dead;
 * its messages still count.
 */
final class BroadcastReceiver {

  private final Newcomers newcomers;
  private final MembershipList list;
  private final SwimStats stats;
  private final Broadcasts broadcasts;
  private final UrgentNews urgentNews;
  private final Extensions extensions;

  BroadcastReceiver(
      EngineContext context,
      Newcomers newcomers,
      Broadcasts broadcasts,
      UrgentNews urgentNews,
      Extensions extensions) {
    this.newcomers = newcomers;
    this.list = context.list();
    this.stats = context.stats();
    this.broadcasts = broadcasts;
    this.urgentNews = urgentNews;
    this.extensions = extensions;
  }

  boolean handles(Message message) {
    return message instanceof Range
        || message instanceof RangeAck
        || extensions.ownerOf(message) != null;
  }

  /** Returns whether a packet has only to do with broadcasts or extensions. */
  boolean isOnlyNews(List<Message> packet) {
    return !packet.isEmpty()
        && handles(packet.get(packet.size() - 1))
        && packet.stream().noneMatch(Ping.class::isInstance);
  }

  /** Handles a packet after its updates have been applied. */
  void packet(long now, @Nullable Peer sender, List<Message> messages) {
    if (sender != null) {
      fromMember(now, sender, messages);
      return;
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
        && messages.get(1) instanceof Range range
        && list.find(left.handle()) == null) {
      broadcasts.decline(now, from, range);
      return true;
    }
    return false;
  }

  private void fromMember(long now, Peer sender, List<Message> messages) {
    Range range = null;

    for (int i = 0; i < messages.size(); i++) {
      Message message = messages.get(i);
      if (message instanceof Range given) {
        range = given;
      } else if (message instanceof RangeAck ack) {
        broadcasts.answered(now, sender, ack);
      }
    }
    extensions.packet(now, sender, messages);
    if (range != null) {
      newcomers.cameByBroadcast(messages);
      News news = accepted(now, messages);
      if (news != null && range.waitMillis() == 0 && urgentNews.isFlooded(now, news)) {
        broadcasts.endHere(now, sender, range);
      } else {
        broadcasts.received(now, sender, range, news);
      }
    }
  }

  private @Nullable News accepted(long now, List<Message> messages) {
    Extension owner = extensions.ownerOf(messages.get(0));
    return owner == null ? urgentNews.accepted(now, messages) : owner.forward(now, messages);
  }
}
