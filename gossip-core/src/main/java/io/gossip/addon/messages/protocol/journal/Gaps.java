package io.gossip.addon.messages.protocol.journal;

import io.gossip.swim.members.EngineContext;
import io.gossip.swim.members.MembershipList;
import io.gossip.swim.members.Peer;
import io.gossip.swim.members.PeerSelector;
import io.gossip.swim.members.Timers;
import io.gossip.swim.transmit.BandwidthShares.Share;
import io.gossip.swim.transmit.Outbox;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Asks for the messages that this node knows it lacks, until they arrive or cannot arrive any more.
 */
final class Gaps {

  /** Messages overtake each other, so a gap gets this time to close by itself. */
  private static final long STEP_NANOS = 100_000_000L;

  /**
   * After so many questions in vain, a departed publisher is given up, and others are asked less
   * often.
   */
  private static final int QUESTIONS = 10;

  private static final int QUESTIONS_PER_STEP = 8;

  private static final class Gap {
    /** The member that has last sent an entry of the journal. */
    Peer source;

    long version;
    long due;
    int questions;

    Gap(Peer source, long version, long due) {
      this.source = source;
      this.version = version;
      this.due = due;
    }
  }

  private final MembershipList list;
  private final Timers timers;
  private final Journals journals;
  private final JournalRepair repair;
  private final PeerSelector selector;
  private final Outbox outbox;

  /** By publisher; the gap that was asked for longest ago comes first. */
  private final Map<Long, Gap> open = new LinkedHashMap<>();

  private boolean isTimerSet;

  Gaps(
      EngineContext context,
      Journals journals,
      JournalRepair repair,
      PeerSelector selector,
      Outbox outbox) {
    this.list = context.list();
    this.timers = context.timers();
    this.journals = journals;
    this.repair = repair;
    this.selector = selector;
    this.outbox = outbox;
  }

  /** Looks at a journal after a member has sent an entry of it. */
  void check(long now, Journal journal, Peer source) {
    if (!journal.hasGap()) {
      open.remove(journal.publisher);
      return;
    }
    Gap gap =
        open.computeIfAbsent(
            journal.publisher, publisher -> new Gap(source, journal.version(), now + STEP_NANOS));
    gap.source = source;
    if (gap.version != journal.version()) {
      gap.version = journal.version();
      gap.questions = 0;
      gap.due = now + STEP_NANOS / 2;
    }
    arm(now);
  }

  private void arm(long now) {
    if (!isTimerSet && !open.isEmpty()) {
      isTimerSet = true;
      timers.whileStaying(now + STEP_NANOS, this::step);
    }
  }

  private void step(long now) {
    isTimerSet = false;
    List<Long> due =
        open.entrySet().stream()
            .filter(each -> each.getValue().due <= now)
            .limit(QUESTIONS_PER_STEP)
            .map(Map.Entry::getKey)
            .toList();
    for (long publisher : due) {
      Gap gap = open.remove(publisher);
      Journal journal = journals.find(publisher);
      if (gap != null && journal != null) {
        journal.skipExpired(now);
        if (gap.questions >= QUESTIONS && !journals.isActive(publisher)) {
          journal.skipAll(now);
        }
        journals.changed(now, journal);
        if (journal.hasGap()) {
          ask(now, journal, gap);
          open.put(publisher, gap);
        }
      }
    }
    arm(now);
  }

  private void ask(long now, Journal journal, Gap gap) {
    if (outbox.isWithinCap(now)) {
      outbox.sendTogether(
          now,
          whomToAsk(journal, gap),
          Share.DATA,
          List.of(repair.question(now, journal, gap.questions == 0)));
      gap.due = now + STEP_NANOS * (++gap.questions > QUESTIONS ? QUESTIONS : 1);
    }
  }

  /** In turn: the member that has shown the gap, any member, and the publisher. */
  private Peer whomToAsk(Journal journal, Gap gap) {
    Peer publisher = list.find(journal.publisher);
    if (gap.questions % 3 == 2 && publisher != null && publisher.isActive()) {
      return publisher;
    }
    List<Peer> any = gap.questions % 3 == 0 ? List.of() : selector.pick(1, Peer::hasBroadcasts);
    return any.isEmpty() ? gap.source : any.get(0);
  }
}
