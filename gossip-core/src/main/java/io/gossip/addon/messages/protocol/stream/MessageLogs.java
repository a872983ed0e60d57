package io.gossip.addon.messages.protocol.stream;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The logs of all publishers. They share one amount of memory, in which the oldest batch makes
 * room.
 */
final class MessageLogs {

  /** How long a message is kept for listeners that lack it. */
  static final long LIFE_NANOS = 60_000_000_000L;

  /** How long listeners are told of the last message of a departed publisher. */
  static final long DEPARTED_NANOS = 600_000_000_000L;

  private final Map<Long, MessageLog> byPublisher = new LinkedHashMap<>();
  private final ArrayDeque<MessageLog.Entry> droppable = new ArrayDeque<>();
  private long droppableBytes;

  @Nullable MessageLog find(long publisher) {
    return byPublisher.get(publisher);
  }

  MessageLog open(long now, StreamMember publisher, boolean isOwn) {
    return byPublisher.computeIfAbsent(
        publisher.handle(), handle -> new MessageLog(now, publisher, isOwn));
  }

  /** Returns the logs of which listeners are told. */
  List<MessageLog> offered(long now, StreamView view) {
    return byPublisher.values().stream()
        .filter(log -> log.last() > 0)
        .filter(log ->
            view.isActive(log.publisher.handle()) || now - log.lastPublishedAt() < DEPARTED_NANOS)
        .toList();
  }

  /** Allows to drop an entry. Those of one log must come in their order. */
  void release(MessageLog.Entry entry) {
    droppable.add(entry);
    droppableBytes += entry.batch().memory();
  }

  /** Drops released entries that are too old, or beyond {@code mostBytes}. */
  void trim(long now, long mostBytes) {
    while (!droppable.isEmpty()
        && (droppableBytes > mostBytes || now - droppable.getFirst().publishedAt() >= LIFE_NANOS)) {
      MessageLog.Entry oldest = droppable.removeFirst();
      droppableBytes -= oldest.batch().memory();
      oldest.log().drop(oldest);
    }
  }

  /** Forgets publishers long after the last member has stopped offering their messages. */
  void forgetDeparted(long now, StreamView view) {
    byPublisher
        .values()
        .removeIf(log ->
            now - log.lastPublishedAt() > 2 * DEPARTED_NANOS
                && log.publisher.handle() != view.self().handle()
                && !view.others().containsKey(log.publisher.handle()));
  }
}
