package io.gossip.addon.messages.protocol.stream;

import io.gossip.wire.Signature;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The newest messages of one publisher, without a gap. Each listener has a copy, from which it can
 * supply others.
 */
final class MessageLog {

  /*
   * Times are on this node's clock. Ages leave out the time on the network, so a message seems
   * newer than it is, and in doubt a new listener gets it.
   */

  record Entry(
      MessageLog log, long last, long publishedAt, @Nullable Signature signature, Batch batch) {
    Frame.Data frame(long now) {
      return new Frame.Data(log.publisher.handle(), last, age(now, publishedAt), signature, batch);
    }
  }

  final StreamMember publisher;
  final boolean isOwn;

  private final TreeMap<Long, Entry> byLast = new TreeMap<>();
  private long skipped;
  private long dropped;
  private long droppedPublishedAt;
  private long last;
  private long lastPublishedAt;
  private Frame.@Nullable SignedHash proof;

  MessageLog(long now, StreamMember publisher, boolean isOwn) {
    this.publisher = publisher;
    this.isOwn = isOwn;
    this.lastPublishedAt = now;
  }

  /**
   * All up to this number have been delivered or reported as missed, or came before this node
   * listened.
   */
  long last() {
    return last;
  }

  long lastPublishedAt() {
    return lastPublishedAt;
  }

  /** The last message that is not here. */
  long dropped() {
    return dropped;
  }

  /** The last message that has never been here. */
  long skipped() {
    return skipped;
  }

  Entry append(long newLast, long publishedAt, Frame.@Nullable SignedHash signed, Batch batch) {
    Entry entry =
        new Entry(this, newLast, publishedAt, signed == null ? null : signed.signature(), batch);
    byLast.put(newLast, entry);
    last = newLast;
    lastPublishedAt = publishedAt;
    proof = signed;
    return entry;
  }

  /**
   * Goes on after a message that this node will not get, and that was published at this time or
   * before.
   */
  void skipTo(long number, long publishedAt, Frame.@Nullable SignedHash signed) {
    byLast.clear();
    skipped = number;
    dropped = number;
    last = number;
    droppedPublishedAt = publishedAt;
    lastPublishedAt = publishedAt;
    proof = signed;
  }

  /** Drops the oldest entry, unless a skip has done so. */
  void drop(Entry oldest) {
    if (byLast.remove(oldest.last) != null) {
      dropped = oldest.last;
      droppedPublishedAt = oldest.publishedAt;
    }
  }

  /** Returns the entry after a number that is below the last. */
  Entry after(long number) {
    return byLast.higherEntry(number).getValue();
  }

  /** Returns the last message that is known to be older than this time; 0 if there is none. */
  long lastBefore(long time) {
    long found = droppedPublishedAt < time ? dropped : 0;
    for (Entry entry : byLast.values()) {
      if (entry.publishedAt >= time) {
        break;
      }
      found = entry.last;
    }
    return found;
  }

  Frame.Offer offer(long now, long tooEarly) {
    return new Frame.Offer(
        publisher.handle(), tooEarly, dropped, last, age(now, lastPublishedAt), proof);
  }

  private static long age(long now, long time) {
    return Math.min(now - time, FrameFormat.NUMBER_LIMIT - 1);
  }
}
