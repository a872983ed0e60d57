package io.gossip.addon.table.protocol;

import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.detect.LocalMember;
import io.gossip.swim.extension.ExtensionHost;
import io.gossip.swim.extension.LastingData;
import io.gossip.swim.kernel.BandwidthShares.Share;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.spread.News;
import io.gossip.swim.view.Peer;
import io.gossip.wire.EntryUse;
import io.gossip.wire.Message;
import io.gossip.wire.MessageType;
import io.gossip.wire.TableEntry;
import io.gossip.wire.TableMessage;
import io.gossip.wire.TableMessage.TableAnswer;
import io.gossip.wire.TableMessage.TablePage;
import io.gossip.wire.TableMessage.TableQuestion;
import io.gossip.wire.TableMessage.TableRequest;
import io.gossip.wire.TableName;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The tables that this node holds. Other ones look empty to members that ask. */
public final class Tables implements LastingData {

  private final ExtensionHost host;
  private final Kernel kernel;
  private final LocalMember self;
  private final Function<TableName, @Nullable TableOutput> outputs;
  private final Map<TableName, Replica> replicas = new EnumMap<>(TableName.class);
  private long pingsAtLastSweep;
  private long sweepsWithoutPing;

  /**
   * Creates the tables.
   *
   * @param outputs is asked at the start, and returns {@code null} for a table that this node does
   *     not hold
   */
  public Tables(ExtensionHost host, Function<TableName, @Nullable TableOutput> outputs) {
    this.host = host;
    this.kernel = host.kernel();
    this.self = host.self();
    this.outputs = outputs;
  }

  @Override
  public boolean handles(Message message) {
    return message instanceof TableMessage;
  }

  @Override
  public void start(long now) {
    for (TableName name : TableName.values()) {
      TableOutput output = outputs.apply(name);
      if (output != null) {
        replicas.put(name, new Replica(host, name, output));
      }
    }
  }

  public TableInput input(TableName name) {
    return Objects.requireNonNull(replicas.get(name), "this node does not hold that table");
  }

  @Override
  public void packet(long now, Peer sender, List<Message> messages) {
    replicas.values().forEach(replica -> replica.packet(now, sender, messages));
    for (Message message : messages) {
      if (message instanceof TableEntry entry && !replicas.containsKey(entry.table())) {
        kernel.stats.drop(Drop.FILTERED);
      } else if (message instanceof TableRequest request
          && !replicas.containsKey(request.table())
          && messages.size() == 1) {
        kernel.outbox.sendBare(
            now, sender.address(), new TablePage(request.table(), request.nonce(), -1, 0, false));
      } else if (message instanceof TableQuestion question
          && !replicas.containsKey(question.table())
          && messages.size() == 1) {
        kernel.outbox.sendBare(
            now,
            sender.address(),
            new TableAnswer(question.table(), question.nonce(), EntryUse.UNUSED, ""));
      }
    }
  }

  @Override
  public boolean frame(long now, long stream, long senderHandle, List<Message> messages) {
    Peer sender = kernel.list.find(senderHandle);
    for (Replica replica : replicas.values()) {
      if (sender != null && replica.frame(now, stream, sender, messages)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public void askForSuccessor(long now) {
    replicas.values().forEach(replica -> replica.successor.ask(now));
  }

  @Override
  public boolean lacksSuccessor() {
    return replicas.values().stream().anyMatch(replica -> replica.successor.isOpen());
  }

  @Override
  public void endSuccessorSearch() {
    replicas.values().forEach(replica -> replica.successor.end());
  }

  @Override
  public @Nullable News forward(long now, List<Message> packet) {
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
    return own.isEmpty() ? null : new News(Share.URGENT_DATA, then -> own);
  }

  @Override
  public void settle(long now) {
    for (Replica replica : replicas.values()) {
      replica.settle(now, self.phase());
    }
  }

  @Override
  public boolean delaysLeave(long now) {
    return replicas.values().stream().anyMatch(replica -> replica.isNeeded(now));
  }

  @Override
  public boolean hasEntries() {
    for (Replica replica : replicas.values()) {
      if (replica.hasEntries()) {
        return true;
      }
    }
    return false;
  }

  @Override
  public void sweep(long now) {
    long pings = kernel.stats.received(MessageType.PING);
    sweepsWithoutPing = pings == pingsAtLastSweep ? sweepsWithoutPing + 1 : 0;
    pingsAtLastSweep = pings;
  }

  /** An empty table costs no bytes, as long as the pings of others would show what it lacks. */
  @Override
  public void addToPing(Consumer<Message> ping) {
    for (Replica replica : replicas.values()) {
      replica.addToPing(ping, /* evenIfEmpty= */ sweepsWithoutPing > 1);
    }
  }
}
