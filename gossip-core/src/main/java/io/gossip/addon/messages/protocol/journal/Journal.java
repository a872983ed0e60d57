package io.gossip.addon.messages.protocol.journal;

import io.gossip.membership.NodeId;
import io.gossip.message.MissedMessages;
import io.gossip.message.MissedMessages.Reason;
import io.gossip.message.ReceivedMessage;
import io.gossip.swim.members.Peer;
import io.gossip.wire.JournalEntry;
import io.gossip.wire.PacketWriter;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The messages of one publisher, as far as this node has them. It hands them to the listeners in
 * their order, and reports those that it skips.
 */
final class Journal {

  /** How long members keep a message for those that lack it. */
  static final long LIFE_NANOS = 60_000_000_000L;

  /** The memory that an entry takes beside its bytes on the wire. */
  private static final int ENTRY_OVERHEAD = 180;

  /** An entry, with the time of its publication on this node's clock. */
  record Kept(JournalEntry entry, long publishedAt) {
    JournalEntry at(long now) {
      return entry.withAge((now - publishedAt) / 1_000_000);
    }

    long version() {
      return entry.version();
    }

    boolean isExpired(long now) {
      return now - publishedAt >= LIFE_NANOS;
    }
  }

  final long publisher;

  /** The publisher's id; {@code null} if it is unknown. The journal then has only markers. */
  final @Nullable NodeId id;

  /** The publisher with its key, which stays here when another process replaces it. */
  final @Nullable Peer owner;

  final boolean isOwn;

  private final MessageOutput output;

  /** By version. The entry of {@link #version} always stays, at least as a marker. */
  private final TreeMap<Long, Kept> entries = new TreeMap<>();

  /**
   * Everything up to this version has been delivered, reported as missed, or is older than this
   * node.
   */
  private long version;

  private boolean hasBegun;
  private long reportedUnproven;
  private int bytes;

  /** What this journal adds to the root, and to the memory in use; set by {@link Journals}. */
  long term;

  int countedBytes;

  Journal(
      long publisher,
      @Nullable NodeId id,
      @Nullable Peer owner,
      boolean isOwn,
      MessageOutput output) {
    this.publisher = publisher;
    this.id = id;
    this.owner = owner;
    this.isOwn = isOwn;
    this.output = output.of(owner == null ? null : owner.member);
  }

  long version() {
    return version;
  }

  int bytes() {
    return bytes;
  }

  boolean hasGap() {
    return entries.higherKey(version) != null;
  }

  long newestPublishedAt() {
    return entries.lastEntry().getValue().publishedAt;
  }

  /** Returns the message with this version, if its content is here. */
  @Nullable Kept message(long wanted) {
    Kept kept = entries.get(wanted);
    return kept == null || kept.entry.isMarker() ? null : kept;
  }

  /** Returns whether the entry tells this node anything new. */
  boolean needs(JournalEntry entry) {
    Kept kept = entries.get(entry.version());
    return entry.version() > version
        && (kept == null || (kept.entry.isMarker() && !entry.isMarker()));
  }

  /**
   * Adds an entry, and delivers the messages that are next.
   *
   * @param isUnwanted whether it is older than this node, or of a member that the application
   *     refuses
   */
  void add(long now, Kept kept, boolean isUnwanted) {
    put(kept);
    if (isUnwanted && !hasBegun) {
      version = kept.version();
    }
    deliverUpTo(now, kept.isExpired(now) ? kept.version() : version, Reason.EXPIRED);
  }

  /** Stops waiting for the messages that no member keeps any longer. */
  void skipExpired(long now) {
    long expired = version;
    for (Kept kept : entries.tailMap(version, false).values()) {
      expired = kept.isExpired(now) ? kept.version() : expired;
    }
    deliverUpTo(now, expired, Reason.EXPIRED);
  }

  /** Reports messages that may not exist. If they do and arrive, they are still delivered. */
  void reportUnproven(long last) {
    if (hasBegun && last > reportedUnproven) {
      reportedUnproven = last;
      output.missed(new MissedMessages(Reason.PUBLISHER_GONE, id, last - version));
    }
  }

  /** Stops waiting for all messages that are missing. */
  void skipAll(long now) {
    deliverUpTo(now, entries.lastKey(), Reason.PUBLISHER_GONE);
  }

  /**
   * Drops the delivered messages that were published up to this time, and keeps a marker of the
   * last.
   */
  void dropUpTo(long time) {
    Kept last = null;
    while (!entries.isEmpty()
        && entries.firstKey() <= version
        && entries.firstEntry().getValue().publishedAt <= time) {
      last = entries.pollFirstEntry().getValue();
      bytes -= size(last);
    }
    if (last != null) {
      put(new Kept(last.entry.marker(), last.publishedAt));
    }
  }

  /**
   * Adds what a member lacks that has this journal up to {@code held}. Markers tell it what it
   * cannot get any more, and how much there is.
   *
   * @param since the member gets no message that was published up to this time
   * @param most the size to which {@code messages} may grow
   */
  void addLacking(
      long now,
      long held,
      long since,
      List<JournalEntry> markers,
      List<JournalEntry> messages,
      int most) {
    Kept lastTooOld = null;
    for (Kept kept : entries.tailMap(held, false).values()) {
      if (kept.publishedAt <= since) {
        lastTooOld = kept;
      } else if (messages.size() >= most) {
        break;
      } else if (!kept.entry.isMarker()) {
        messages.add(kept.at(now));
      }
    }
    if (lastTooOld != null) {
      markers.add(lastTooOld.at(now).marker());
    }
    if (entries.lastKey() > (lastTooOld == null ? held : lastTooOld.version())) {
      markers.add(entries.lastEntry().getValue().at(now).marker());
    }
  }

  /**
   * Delivers all messages up to {@code last} in spite of gaps, and those that follow without a gap.
   */
  private void deliverUpTo(long now, long last, Reason reason) {
    for (Kept kept : entries.tailMap(version, false).values()) {
      if (kept.version() > Math.max(last, version) + 1) {
        break;
      }
      if (id != null && !kept.entry.isMarker()) {
        skipTo(kept.version() - 1, reason);
        version++;
        hasBegun = true;
        output.received(
            new ReceivedMessage(
                id,
                isOwn,
                kept.entry.name(),
                kept.entry.payload().bytes(),
                Duration.ofNanos(now - kept.publishedAt)));
      }
    }
    skipTo(last, reason);
  }

  private void skipTo(long last, Reason reason) {
    if (last > version) {
      output.missed(new MissedMessages(reason, id, last - version));
      version = last;
      hasBegun = true;
    }
  }

  private void put(Kept kept) {
    Kept replaced = entries.put(kept.version(), kept);
    bytes += size(kept) - (replaced == null ? 0 : size(replaced));
  }

  private static int size(Kept kept) {
    return ENTRY_OVERHEAD + PacketWriter.sizeOf(kept.entry);
  }

  /** Returns whether it has more than the one marker that each journal keeps. */
  boolean hasContent() {
    return entries.size() > 1 || message(entries.firstKey()) != null;
  }
}
