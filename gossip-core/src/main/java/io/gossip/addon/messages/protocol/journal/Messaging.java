package io.gossip.addon.messages.protocol.journal;

import io.gossip.addon.shared.RepairQueue;
import io.gossip.swim.SwimStats;
import io.gossip.swim.extension.Extension;
import io.gossip.swim.extension.ExtensionHost;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.MembershipList;
import io.gossip.swim.members.Peer;
import io.gossip.swim.members.PeerSelector;
import io.gossip.swim.members.Timers;
import io.gossip.swim.spread.News;
import io.gossip.swim.suspicion.LocalMember;
import io.gossip.swim.transmit.Outbox;
import io.gossip.swim.transmit.Signatures;
import io.gossip.wire.JournalEntry;
import io.gossip.wire.Message;
import io.gossip.wire.Payload;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The parts of this package put together, and their inputs. */
public final class Messaging implements Extension {

  private static final int MOST_PUT_OFF = 512;
  private static final long PUT_OFF_NANOS = 500_000_000L;

  public final Journals journals;
  private final Absences absences;
  private final MembershipList list;
  private final LocalMember self;
  private final Signatures signatures;

  private final Publisher publisher;
  private final JournalRepair repair;
  private final Gaps gaps;
  private final Skips skips;
  private final EngineContext context;

  /**
   * The entries that have waited during a pause. A repair brings them with their true ages first,
   * unless these are the only copies.
   */
  private final Map<JournalEntry, Timers.Action> putOff = new LinkedHashMap<>();

  private long settledRoot;

  public Messaging(ExtensionHost host, MessageOutput output) {
    this.context = host.context();
    Outbox outbox = host.channels().outbox();
    PeerSelector selector = new PeerSelector(context);
    this.list = context.list();
    this.self = host.self();
    this.signatures = host.signatures();
    this.journals = new Journals(context, output, host.tombstones(), signatures);
    this.publisher = new Publisher(context, output, self, journals, host.channels().broadcasts());
    this.repair = new JournalRepair(context, journals, publisher, new RepairQueue(context, outbox));
    this.gaps = new Gaps(context, journals, repair, selector, outbox);
    this.skips = new Skips(context, output, journals, publisher, host.channels().broadcasts());
    this.absences = new Absences(context, output, journals, selector, repair);
  }

  @Override
  public void start(long now) {
    journals.start(now);
  }

  /**
   * Publishes a valid message that the quota has allowed. {@link MessageOutput#held} answers with
   * the ticket.
   */
  public void publish(long now, long ticket, String name, byte[] payload) {
    publisher.publish(now, ticket, name, new Payload(payload));
  }

  /** Tells the members that a message of this node is not in its journal. */
  public void skip(long now) {
    skips.add(now);
  }

  @Override
  public boolean handles(Message message) {
    return message instanceof Message.JournalRoot
        || message instanceof JournalEntry
        || message instanceof Message.JournalDigest;
  }

  @Override
  public void packet(long now, Peer sender, List<Message> messages) {
    List<Long> sums = null;
    for (Message message : messages) {
      if (message instanceof Message.JournalRoot root) {
        sums = root.sums();
      } else if (message instanceof JournalEntry entry) {
        entryReceived(now, sender, entry);
      } else if (message instanceof Message.JournalDigest digest) {
        digestReceived(now, sender, digest);
      }
    }
    if (sums != null) {
      rootReceived(now, sender, sums);
    }
  }

  @Override
  public void addToPing(Consumer<Message> ping) {
    if (settledRoot != 0) {
      ping.accept(new Message.JournalRoot(List.of(settledRoot)));
    }
  }

  @Override
  public void paused(long now, long nanos) {
    absences.paused(now, nanos);
  }

  private void entryReceived(long now, Peer sender, JournalEntry entry) {
    if (!absences.isDraining(now)) {
      apply(now, sender, entry);
    } else if (putOff.size() == MOST_PUT_OFF) {
      context.stats().drop(SwimStats.Drop.LIMIT);
    } else if (!absences.wasLongPause()) {
      if (putOff.isEmpty()) {
        context.timers().whileStaying(now + PUT_OFF_NANOS, this::applyPutOff);
      }
      putOff.put(entry.withAge(0), then -> apply(then, sender, entry));
    }
  }

  private void applyPutOff(long now) {
    putOff.values().forEach(action -> action.run(now));
    putOff.clear();
  }

  private void apply(long now, Peer sender, JournalEntry entry) {
    journals.apply(now, entry);
    Journal journal = journals.find(entry.publisher());
    if (journal != null) {
      gaps.check(now, journal, sender);
    }
    if (entry.publisher() == list.self().handle
        && entry.version() > (journal == null ? 0 : journal.version())
        && !signatures.areChecked()
        && !self.isLeaving()) {
      // Others would take the next messages of this node for old ones. A new generation has a new
      // journal.
      self.renewWithoutConflict(now, list.self().member.generation());
    }
  }

  private void rootReceived(long now, Peer sender, List<Long> sums) {
    if (absences.isDraining(now)) {
      return;
    }
    if (sums.size() > 1) {
      repair.sumsReceived(now, sender, sums);
    } else if (sums.get(0) != journals.root()) {
      repair.differs(now, sender, sums.get(0));
    } else if (publisher.isNeeded()) {
      publisher.confirmUpTo(sender, Long.MAX_VALUE);
    }
  }

  private void digestReceived(long now, Peer sender, Message.JournalDigest digest) {
    for (Message.JournalVersion line : digest.versions()) {
      if (line.publisher() == list.self().handle) {
        publisher.confirmUpTo(sender, line.version());
      }
    }
    repair.digestReceived(now, sender, digest);
  }

  @Override
  public @Nullable News forward(long now, List<Message> packet) {
    List<Journal.Kept> own = new ArrayList<>();
    for (Message message : packet) {
      if (message instanceof JournalEntry entry) {
        Journal journal = journals.find(entry.publisher());
        Journal.Kept kept = journal == null ? null : journal.message(entry.version());
        if (kept == null) {
          return null;
        }
        own.add(kept);
      }
    }
    return own.isEmpty() ? null : Publisher.newsOf(own);
  }

  @Override
  public void settle(long now) {
    absences.check(now, self.phase());
    publisher.resume(now);
    settledRoot = journals.root();
  }

  @Override
  public void sweep(long now) {
    journals.sweep(now);
    publisher.sweep(now);
  }

  @Override
  public boolean delaysLeave(long now) {
    return publisher.isNeeded() || skips.isUntold();
  }
}
