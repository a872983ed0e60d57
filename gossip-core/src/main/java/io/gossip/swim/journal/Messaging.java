package io.gossip.swim.journal;

import io.gossip.swim.SwimStats;
import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.MembershipList;
import io.gossip.swim.members.Peer;
import io.gossip.swim.members.PeerSelector;
import io.gossip.swim.members.Timers;
import io.gossip.swim.members.Tombstones;
import io.gossip.swim.spread.Broadcasts;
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
import org.jspecify.annotations.Nullable;

/** The parts of this package put together, and their inputs. */
public final class Messaging {

  private static final int MOST_PUT_OFF = 512;
  private static final long PUT_OFF_NANOS = 500_000_000L;

  public final Journals journals;
  public final Absences absences;
  private final MembershipList list;
  private final LocalMember self;
  private final Signatures signatures;
  private final Outbox outbox;
  private final Publisher publisher;
  private final JournalRepair repair;
  private final Gaps gaps;
  private final EngineContext context;

  /**
   * The entries that have waited during a pause. A repair brings them with their true ages first,
   * unless these are the only copies.
   */
  private final Map<JournalEntry, Timers.Action> putOff = new LinkedHashMap<>();

  public Messaging(
      EngineContext context,
      LocalMember self,
      Tombstones tombstones,
      Signatures signatures,
      PeerSelector selector,
      Broadcasts broadcasts,
      Outbox outbox) {
    this.list = context.list();
    this.self = self;
    this.context = context;
    this.signatures = signatures;
    this.outbox = outbox;
    this.journals = new Journals(context, tombstones, signatures);
    this.publisher = new Publisher(context, self, journals, broadcasts);
    this.repair = new JournalRepair(context, journals, publisher, new RepairQueue(context, outbox));
    this.gaps = new Gaps(context, journals, repair, selector, outbox);
    this.absences = new Absences(context, journals, selector, repair);
  }

  public void start(long now) {
    journals.start(now);
  }

  public void publish(long now, long ticket, String name, byte[] payload) {
    publisher.publish(now, ticket, name, new Payload(payload));
  }

  public void entryReceived(long now, Peer sender, JournalEntry entry) {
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

  public void rootReceived(long now, Peer sender, List<Long> sums) {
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

  public void digestReceived(long now, Peer sender, Message.JournalDigest digest) {
    for (Message.JournalVersion line : digest.versions()) {
      if (line.publisher() == list.self().handle) {
        publisher.confirmUpTo(sender, line.version());
      }
    }
    repair.digestReceived(now, sender, digest);
  }

  /**
   * Returns what this node passes on for the entries of a broadcast; {@code null} if it does not
   * hold one of them.
   */
  public @Nullable News accepted(List<Message> packet) {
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
    return Publisher.newsOf(own);
  }

  /** It has to be called after every input. */
  public void settle(long now) {
    absences.check(now, self.phase());
    publisher.resume(now);
    outbox.setJournalRoot(journals.root());
  }

  /** Drops what is too old. */
  public void sweep(long now) {
    journals.sweep(now);
    publisher.sweep(now);
  }

  /** Returns whether messages could be lost if this node stopped now. */
  public boolean hasUnconfirmed() {
    return publisher.isNeeded();
  }
}
