package io.gossip.swim.table;

import io.gossip.swim.SwimReport.Phase;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.Table;
import io.gossip.swim.TableInput;
import io.gossip.swim.TableOutput;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.MembershipList;
import io.gossip.swim.members.PacketOrigin;
import io.gossip.swim.members.Peer;
import io.gossip.swim.members.PeerSelector;
import io.gossip.swim.spread.Broadcasts;
import io.gossip.swim.suspicion.LocalMember;
import io.gossip.swim.transmit.Outbox;
import io.gossip.wire.Message;
import io.gossip.wire.TableEntry;
import io.gossip.wire.TableName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One table at this node, with the parts that keep it equal to those of the other members. */
final class Replica implements TableInput {

  private final MembershipList list;
  private final TableOutput output;
  private final Outbox outbox;
  private final Table table;
  private final TablePages pages;
  private final TablePublisher publisher;
  private final TableRepair repair;
  private final EntryChecks checks;
  private final FirstFetch firstFetch;

  Replica(
      EngineContext context,
      TableName name,
      TableOutput output,
      LocalMember self,
      PacketOrigin source,
      Broadcasts broadcasts,
      Outbox outbox) {
    this.list = context.list();
    this.output = output;
    this.outbox = outbox;
    this.table = new Table(name, () -> context.stats().drop(Drop.LIMIT));
    this.pages = new TablePages(context, table, outbox);
    this.publisher = new TablePublisher(context, self, table, output, broadcasts);
    this.repair = new TableRepair(context, table, outbox);
    this.checks = new EntryChecks(context, output, source);
    this.firstFetch = new FirstFetch(new PeerSelector(context), repair, output);
  }

  @Override
  public void write(long now, long ticket, List<TableEntry> entries) {
    entries.forEach(this::merge);
    publisher.publish(now, ticket, entries);
  }

  @Override
  public void restore(List<TableEntry> entries) {
    entries.forEach(this::merge);
  }

  @Override
  public void fetch() {
    firstFetch.begin();
  }

  /** Handles the messages of a packet that are for this table. */
  void packet(long now, Peer sender, List<Message> messages) {
    TableName name = table.name();
    if (messages.get(messages.size() - 1) instanceof Message.TablePage page
        && repair.expects(sender, page.nonce())) {
      checks.markProven();
    }
    for (Message message : messages) {
      if (message instanceof TableEntry entry && entry.table() == name) {
        entryReceived(now, sender, entry);
      } else if (message instanceof Message.TableRoot root && root.table() == name) {
        rootReceived(now, sender, root.sum());
      } else if (message instanceof Message.TableRequest request && request.table() == name) {
        pages.requested(now, sender, request, firstFetch.isWhole(now));
      } else if (message instanceof Message.TablePage page && page.table() == name) {
        firstFetch.pageReceived(now, sender, repair.pageReceived(now, sender, page));
      }
    }
  }

  /**
   * Returns this entry or a later one from the table; {@code null} if this node cannot pass it on.
   */
  @Nullable TableEntry accepted(TableEntry entry) {
    TableEntry held = table.find(entry.key());
    return entry.winsAgainst(held) || !list.self().isActive() || !output.trusts(list.self().member)
        ? null
        : held;
  }

  void settle(long now, Phase phase) {
    publisher.resume(now);
    firstFetch.proceed(now, phase);
  }

  boolean isNeeded(long now) {
    return publisher.isNeeded() || pages.isNeeded(now);
  }

  private void entryReceived(long now, Peer sender, TableEntry entry) {
    if (entry.winsAgainst(table.find(entry.key()))
        && checks.admits(sender, entry)
        && merge(entry)) {
      output.received(entry);
      repair.entryReceived(now, sender);
    }
  }

  private void rootReceived(long now, Peer sender, long root) {
    if (!output.trusts(sender.member)) {
      return;
    }
    if (root == table.root()) {
      publisher.confirmAll(sender);
    } else {
      repair.differs(now, sender, root);
    }
  }

  private boolean merge(TableEntry entry) {
    boolean isNew = table.merge(entry);
    outbox.setTableRoot(new Message.TableRoot(table.name(), table.root()));
    return isNew;
  }
}
