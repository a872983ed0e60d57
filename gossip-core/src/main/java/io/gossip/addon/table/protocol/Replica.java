package io.gossip.addon.table.protocol;

import io.gossip.membership.NodeId;
import io.gossip.swim.SwimReport.Phase;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.extension.ExtensionHost;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.view.Peer;
import io.gossip.wire.Message;
import io.gossip.wire.TableEntry;
import io.gossip.wire.TableMessage.TableAnswer;
import io.gossip.wire.TableMessage.TablePage;
import io.gossip.wire.TableMessage.TableQuestion;
import io.gossip.wire.TableMessage.TableRequest;
import io.gossip.wire.TableMessage.TableRoot;
import io.gossip.wire.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One table at this node, with the parts that keep it equal to those of the other members. */
final class Replica implements TableInput {

  private final Kernel kernel;
  private final TableOutput output;
  private final Table table;
  private final TablePages pages;
  private final TablePublisher publisher;
  private final TableRepair repair;
  private final EntryChecks checks;
  private final FirstFetch firstFetch;
  private final TableDownload download;
  private final Surveys surveys;
  final SuccessorSearch successor;
  private @Nullable TableRoot announcedRoot;

  Replica(ExtensionHost host, TableName name, TableOutput output) {
    this.kernel = host.kernel();
    this.output = output;
    this.table = new Table(name, () -> kernel.stats.drop(Drop.LIMIT));
    this.pages = new TablePages(kernel, table);
    this.publisher = new TablePublisher(kernel, host.self(), table, output, host.broadcasts());
    this.repair = new TableRepair(kernel, table);
    this.checks = new EntryChecks(kernel, output);
    this.firstFetch = new FirstFetch(host, repair, output);
    this.download = new TableDownload(kernel, name);
    this.surveys = new Surveys(kernel, table, output);
    this.successor = new SuccessorSearch(kernel, table, repair, output);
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

  @Override
  public void survey(long now, long ticket, long hash, List<NodeId> members, long timeoutNanos) {
    surveys.begin(now, ticket, hash, members, timeoutNanos);
  }

  @Override
  public void answer(long now, NodeId asker, TableAnswer answer) {
    surveys.answer(now, asker, answer);
  }

  /** Handles the messages of a packet that are for this table. */
  void packet(long now, Peer sender, List<Message> messages) {
    TableName name = table.name();
    if (messages.get(messages.size() - 1) instanceof TablePage page
        && repair.expects(sender, page.nonce())) {
      checks.markProven();
    }
    entriesReceived(now, sender, messages);
    for (Message message : messages) {
      if (message instanceof TableRoot root && root.table() == name) {
        rootReceived(now, sender, root.sum());
      } else if (message instanceof TableRequest request && request.table() == name) {
        requestReceived(now, sender, request);
      } else if (message instanceof TablePage page && page.table() == name) {
        pageReceived(now, sender, page, messages.size() > 1);
      } else if (message instanceof TableQuestion question && question.table() == name) {
        surveys.questionReceived(now, sender, question);
      } else if (message instanceof TableAnswer answer && answer.table() == name) {
        surveys.answerReceived(sender, answer);
      }
    }
  }

  /** Handles a frame if it belongs to a download of this table, and returns whether it has. */
  boolean frame(long now, long stream, Peer sender, List<Message> messages) {
    Message last = messages.get(messages.size() - 1);
    if (stream < 0 && last instanceof TableRequest request && request.table() == table.name()) {
      return pages.requestedOnStream(now, stream, request, firstFetch.isWhole(now));
    }
    if (!download.owns(stream) || !(last instanceof TablePage page)) {
      return false;
    }
    entriesReceived(now, sender, messages);
    download.pageReceived(now, page);
    return true;
  }

  /**
   * Returns this entry or a later one from the table; {@code null} if this node cannot pass it on.
   */
  @Nullable TableEntry accepted(TableEntry entry) {
    TableEntry held = table.find(entry.key());
    return entry.winsAgainst(held)
            || !kernel.list.self().isActive()
            || !output.trusts(kernel.list.self().member)
        ? null
        : held;
  }

  void settle(long now, Phase phase) {
    publisher.resume(now);
    firstFetch.proceed(now, phase);
  }

  boolean hasEntries() {
    return table.root() != 0;
  }

  boolean isNeeded(long now) {
    return publisher.isNeeded() || pages.isNeeded(now);
  }

  private void requestReceived(long now, Peer sender, TableRequest request) {
    if (request.isForRoot()) {
      successor.requested(now, sender, request);
    } else {
      pages.requested(now, sender, request, firstFetch.isWhole(now));
    }
  }

  private void pageReceived(long now, Peer sender, TablePage page, boolean hasEntries) {
    if (successor.pageReceived(sender, page)) {
      repair.hurry();
      rootReceived(now, sender, page.sum());
      return;
    }
    boolean isExpected = repair.expects(sender, page.nonce());
    firstFetch.pageReceived(now, sender, repair.pageReceived(now, sender, page));
    if (isExpected && hasEntries && repair.isAsking(sender)) {
      download.moreAt(now, sender, page.last() + 1);
    }
  }

  private void entriesReceived(long now, Peer sender, List<Message> messages) {
    List<TableEntry> won = new ArrayList<>();
    for (Message message : messages) {
      if (message instanceof TableEntry entry
          && entry.table() == table.name()
          && entry.winsAgainst(table.find(entry.key()))
          && checks.admits(sender, entry)
          && merge(entry)) {
        won.add(entry);
        repair.entryReceived(now, sender, entry);
      }
    }
    if (!won.isEmpty()) {
      output.receivedTogether(won);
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

  void addToPing(Consumer<Message> ping, boolean evenIfEmpty) {
    if (announcedRoot != null) {
      ping.accept(announcedRoot);
    } else if (evenIfEmpty) {
      ping.accept(new TableRoot(table.name(), table.root()));
    }
  }

  private boolean merge(TableEntry entry) {
    boolean isNew = table.merge(entry);
    announcedRoot = new TableRoot(table.name(), table.root());
    return isNew;
  }
}
