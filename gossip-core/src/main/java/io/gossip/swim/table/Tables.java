package io.gossip.swim.table;

import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.TableInput;
import io.gossip.swim.TableOutput;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.PacketOrigin;
import io.gossip.swim.members.Peer;
import io.gossip.swim.members.Streams;
import io.gossip.swim.spread.Broadcasts;
import io.gossip.swim.spread.News;
import io.gossip.swim.suspicion.LocalMember;
import io.gossip.swim.transmit.BandwidthShares.Share;
import io.gossip.swim.transmit.Outbox;
import io.gossip.wire.EntryUse;
import io.gossip.wire.Message;
import io.gossip.wire.TableEntry;
import io.gossip.wire.TableName;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The tables that this node holds. Other ones look empty to members that ask. */
public final class Tables {

  private final EngineContext context;
  private final LocalMember self;
  private final PacketOrigin source;
  private final Replica.Channels channels;
  private final Outbox outbox;
  private final Map<TableName, Replica> replicas = new EnumMap<>(TableName.class);

  public Tables(
      EngineContext context,
      LocalMember self,
      PacketOrigin source,
      Broadcasts broadcasts,
      Streams streams,
      Outbox outbox) {
    this.context = context;
    this.self = self;
    this.source = source;
    this.channels = new Replica.Channels(broadcasts, streams, outbox);
    this.outbox = outbox;
  }

  public static boolean handles(Message message) {
    return message instanceof Message.TableRoot
        || message instanceof TableEntry
        || message instanceof Message.TableRequest
        || message instanceof Message.TablePage
        || message instanceof Message.TableQuestion
        || message instanceof Message.TableAnswer;
  }

  public void start() {
    for (TableName name : TableName.values()) {
      TableOutput output = context.output().table(name);
      if (output != null) {
        replicas.put(name, new Replica(context, name, output, self, source, channels));
      }
    }
  }

  public TableInput input(TableName name) {
    return Objects.requireNonNull(replicas.get(name), "this node does not hold that table");
  }

  /** Handles a packet that has messages for tables. */
  public void packet(long now, Peer sender, List<Message> messages) {
    replicas.values().forEach(replica -> replica.packet(now, sender, messages));
    for (Message message : messages) {
      if (message instanceof TableEntry entry && !replicas.containsKey(entry.table())) {
        context.stats().drop(Drop.FILTERED);
      } else if (message instanceof Message.TableRequest request
          && !replicas.containsKey(request.table())
          && messages.size() == 1) {
        outbox.sendBare(
            now,
            sender.address(),
            new Message.TablePage(request.table(), request.nonce(), -1, 0, false));
      } else if (message instanceof Message.TableQuestion question
          && !replicas.containsKey(question.table())
          && messages.size() == 1) {
        outbox.sendBare(
            now,
            sender.address(),
            new Message.TableAnswer(question.table(), question.nonce(), EntryUse.UNUSED, ""));
      }
    }
  }

  /** Handles a frame with messages for tables, and returns whether its stream may stay open. */
  public boolean frame(long now, long stream, long senderHandle, List<Message> messages) {
    Peer sender = context.list().find(senderHandle);
    for (Replica replica : replicas.values()) {
      if (sender != null && replica.frame(now, stream, sender, messages)) {
        return true;
      }
    }
    return false;
  }

  /** Asks some members whether they have the tables of this node, which is about to leave. */
  public void askForSuccessor(long now) {
    replicas.values().forEach(replica -> replica.successor.ask(now));
  }

  /** Returns whether this node may be the last one that holds an entry. */
  public boolean lacksSuccessor() {
    return replicas.values().stream().anyMatch(replica -> replica.successor.isOpen());
  }

  /** Reports the tables for which no successor was found. */
  public void endSuccessorSearch() {
    replicas.values().forEach(replica -> replica.successor.end());
  }

  /**
   * Returns what this node passes on for the entries of a broadcast; {@code null} if it has not
   * accepted one of them.
   */
  public @Nullable News accepted(List<Message> packet) {
    List<TableEntry> own = new ArrayList<>();
    for (Message message : packet) {
      if (message instanceof TableEntry entry) {
        Replica replica = replicas.get(entry.table());
        TableEntry held = replica == null ? null : replica.accepted(entry);
        if (held == null) {
          return null;
        }
        own.add(held);
      }
    }
    return new News(Share.TABLES, now -> own);
  }

  /** It has to be called after every input. */
  public void settle(long now) {
    for (Replica replica : replicas.values()) {
      replica.settle(now, self.phase());
    }
  }

  /** Returns whether writes could be lost if this node stopped now. */
  public boolean isNeeded(long now) {
    return replicas.values().stream().anyMatch(replica -> replica.isNeeded(now));
  }

  /** Returns whether any table has an entry. */
  public boolean hasEntries() {
    for (Replica replica : replicas.values()) {
      if (replica.hasEntries()) {
        return true;
      }
    }
    return false;
  }
}
