package io.gossip.addon.messages.protocol.journal;

import io.gossip.swim.members.EngineContext;
import io.gossip.swim.spread.Broadcast;
import io.gossip.swim.spread.Broadcasts;
import io.gossip.swim.spread.News;
import io.gossip.wire.Payload;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells members without message streams that this node has published something that is too large or
 * too much for its journal.
 */
final class Skips {

  /*
   * These members report a marker of the age of 60 s as a missed message. But one that has run
   * for less time, and has had nothing from this node, takes it for older than itself. Such a
   * member first gets an empty message, and in case that is lost, another marker a minute later.
   */

  /** The name of the empty message. */
  static final String NAME = "gossip.skipped";

  private static final long NO_TICKET = -1;
  private static final long PAUSE_NANOS = 500_000_000L;
  private static final long LONGEST_WAIT_NANOS = 3_000_000_000L;
  private static final long YOUNG_NANOS = Journal.LIFE_NANOS + 1_000_000_000L;

  private final EngineContext context;
  private final MessageOutput output;
  private final Journals journals;
  private final Publisher publisher;
  private final Broadcasts broadcasts;
  private @Nullable Broadcast last;
  private boolean isDue;
  private long dueSince;
  private long greetedAt = Long.MIN_VALUE / 2;

  Skips(
      EngineContext context,
      MessageOutput output,
      Journals journals,
      Publisher publisher,
      Broadcasts broadcasts) {
    this.context = context;
    this.output = output;
    this.journals = journals;
    this.publisher = publisher;
    this.broadcasts = broadcasts;
  }

  void add(long now) {
    if (isDue) {
      return;
    }
    isDue = true;
    dueSince = now;
    long newest =
        context.list().all().stream()
            .filter(peer -> JournalMembers.needsJournal(peer.member))
            .mapToLong(peer -> peer.since)
            .max()
            .orElse(now - YOUNG_NANOS);
    if (now - newest < YOUNG_NANOS && newest >= greetedAt) {
      greetedAt = now;
      publisher.publish(now, NO_TICKET, NAME, Payload.EMPTY);
      context.timers().whileStaying(now + YOUNG_NANOS, this::add);
    }
    context.timers().whileMember(now + PAUSE_NANOS, this::tell);
  }

  boolean isUntold() {
    return isDue || (last != null && !last.isDone());
  }

  /** Messages that still wait go first, because the marker would make members skip them. */
  private void tell(long now) {
    if (publisher.hasUnsent() && now - dueSince < LONGEST_WAIT_NANOS) {
      context.timers().whileMember(now + PAUSE_NANOS, this::tell);
      return;
    }
    isDue = false;
    output.skipsTold();
    News news = Publisher.newsOf(List.of(journals.appendExpired(now)));
    if (broadcasts.receivers() > 0
        && (last == null
            || last.isDone()
            || broadcasts.hasRoomFor(now, news))) { // or a repair brings it
      last = broadcasts.begin(now, news, 0);
    }
  }
}
