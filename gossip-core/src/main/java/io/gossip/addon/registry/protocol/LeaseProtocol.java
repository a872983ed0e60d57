package io.gossip.addon.registry.protocol;

import io.gossip.registry.WriteResult;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.extension.Extension;
import io.gossip.swim.extension.ExtensionHost;
import io.gossip.swim.kernel.Alarm;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Timers;
import io.gossip.swim.view.Peer;
import io.gossip.wire.LeaseEntry;
import io.gossip.wire.LeaseRenewals;
import io.gossip.wire.LeaseSums;
import io.gossip.wire.Message;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The leases of processes that are no members. While there are none, it has no timer and sends
 * nothing.
 */
public final class LeaseProtocol implements Extension {
  private static final long SECOND = 1_000_000_000L;
  private static final long TURN_NANOS = 1_000_000L;
  private static final long CHOICE_NANOS = 20_000_000L;

  private final ExtensionHost host;
  private final Kernel kernel;
  private final LeaseOutput output;
  private final Trust trust;
  private final LeaseTable table = new LeaseTable();
  private final LeaseLinks links;
  private final LeaseReceiver receiver;
  private final LeaseWriter writer;
  private @Nullable LeaseTimes times; // only at a keeper
  private final Alarm nextSecond;
  private final Alarm nextTurn;
  private final Alarm nextChoice;
  private long chosenFor;

  public LeaseProtocol(ExtensionHost host, LeaseOutput output, Trust trust) {
    this.host = host;
    this.kernel = host.kernel();
    this.output = output;
    this.trust = trust;
    this.links = new LeaseLinks(host, table, trust);
    this.receiver = new LeaseReceiver(host, table, links, trust);
    this.writer = new LeaseWriter(host, table, links, trust);
    this.nextSecond = kernel.timers.alarm(Timers.Scope.WHILE_MEMBER, this::tick);
    this.nextTurn = kernel.timers.alarm(Timers.Scope.WHILE_MEMBER, this::writeSome);
    this.nextChoice = kernel.timers.alarm(Timers.Scope.WHILE_MEMBER, this::followView);
  }

  /**
   * Writes or deletes a lease or a note, which gets its stamp here. The output has shown it before
   * the result comes.
   */
  public void write(long now, LeaseEntry wanted, Consumer<WriteResult> result) {
    writer.add(
        wanted,
        outcome -> {
          show(now);
          result.accept(outcome);
        });
    proceed(now);
  }

  /** Handles a renewal, at a keeper. */
  public void renew(long now, String key) {
    asKeeper(now, keeper -> keeper.renewedHere(now, key));
  }

  /** Extends a lease whose process was looked for, and runs. */
  public void foundAlive(long now, String key) {
    asKeeper(now, keeper -> keeper.foundAlive(now, LeaseEntry.hashOfKey(key)));
  }

  @Override
  public boolean handles(Message message) {
    return message instanceof LeaseEntry
        || message instanceof LeaseSums
        || message instanceof LeaseRenewals;
  }

  @Override
  public void packet(long now, Peer sender, List<Message> messages) {
    if (messages.get(0) instanceof LeaseRenewals renewals && trust.trusts(sender.member)) {
      asKeeper(now, keeper -> renewals.keys().forEach(key -> keeper.renewed(now, key)));
    } else {
      kernel.stats.drop(Drop.UNEXPECTED);
    }
  }

  @Override
  public boolean frame(long now, long stream, long senderHandle, List<Message> messages) {
    Peer sender = kernel.list.find(senderHandle);
    if (sender == null
        || !trust.trusts(sender.member)
        || messages.size() > 2 * LeaseFrame.MOST_ROWS + 1
        || !(messages.get(messages.size() - 1) instanceof LeaseSums end)) {
      return false;
    }
    List<LeaseEntry> entries =
        messages.stream().filter(LeaseEntry.class::isInstance).map(LeaseEntry.class::cast).toList();
    boolean isSound = receiver.take(now, sender, entries);
    LeaseLink link = links.to(sender);
    if (isSound && stream < 0) {
      // The next tick may come at once. Without a deduction, the age would grow with each member
      // that passes it on.
      table.isWholeSince(end.heldSeconds() > 1 ? end.heldSeconds() - 1 : end.heldSeconds());
      receiver.answer(stream, entries, end);
    } else if (link != null && link.awaitsAnswerOn(stream)) {
      writer.confirm(link.answered(now, end));
    } else {
      isSound = false;
    }
    proceed(now);
    return isSound;
  }

  @Override
  public void start(long now) {
    stateChanged(now);
  }

  @Override
  public void stateChanged(long now) {
    if (!Keepers.isKeeper(kernel.list.self())) {
      times = null;
    } else if (times == null) {
      times = new LeaseTimes(host, table, links, writer);
    }
  }

  @Override
  public void settle(long now) {
    if (nextSecond.isSet() && chosenFor != kernel.list.viewHash()) {
      nextChoice.notAfter(now + CHOICE_NANOS);
    }
  }

  @Override
  public boolean delaysLeave(long now) {
    return writer.hasOpenWrites();
  }

  private void asKeeper(long now, Consumer<LeaseTimes> task) {
    if (times != null) {
      task.accept(times);
      proceed(now);
    }
  }

  private void followView(long now) {

    chosenFor = kernel.list.viewHash();
    links.choose();
    proceed(now);
  }

  private void writeSome(long now) {

    writer.proceed(now);
    proceed(now);
  }

  private void tick(long now) {

    table.tick();
    show(now);
    List<LeaseRow> doubted = times == null ? List.of() : times.tick(now);
    if (!doubted.isEmpty()) {
      output.doubted(doubted);
    }
    writer.giveUpLate(now);
    links.choose();
    proceed(now);
  }

  private void proceed(long now) {
    show(now);
    links.proceed(now);
    if (writer.hasWork()) {
      nextTurn.notAfter(now + TURN_NANOS);
    }
    if (!table.isEmpty()) {
      nextSecond.notAfter(now + SECOND);
    }
  }

  private void show(long now) {
    for (String key : table.takeChanged()) {
      output.changed(key, table.listed(key));
      if (times != null) {
        times.changed(now, key, table.listed(key));
      }
    }
    output.heldFor(table.heldSeconds());
  }
}
