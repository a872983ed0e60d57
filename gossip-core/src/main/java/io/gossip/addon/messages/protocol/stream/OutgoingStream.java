package io.gossip.addon.messages.protocol.stream;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A stream to one listener, with a cursor into each log. It sends the logs that the listener
 * follows, and offers the others.
 */
final class OutgoingStream {

  /**
   * Clocks run at slightly different speeds. In doubt by one part in this number, a message is
   * delivered.
   */
  static final int CLOCK_TOLERANCE = 1_000;

  private static final class Cursor {
    final long tooEarly;
    boolean isFollowed;

    /** Whether to say how much is still to come, in case this node ends before it is sent. */
    boolean isBehind;

    /** The last message that was sent, or offered if the log is not followed. */
    long told;

    long skipped;
    long confirmed;

    Cursor(long tooEarly) {
      this.tooEarly = tooEarly;
    }
  }

  final long id;
  final StreamMember listener;

  private final StreamOutput output;
  private final long openedAt;
  private final Map<MessageLog, Cursor> cursors = new LinkedHashMap<>();

  /** The logs with something to tell. They take turns. */
  private final Set<MessageLog> due = new LinkedHashSet<>();

  private boolean isWelcome;
  private long listensSince;
  private long framesWritten;
  private long framesConfirmed;
  private int silentTicks;

  OutgoingStream(long now, long id, StreamMember listener, StreamOutput output) {
    this.id = id;
    this.listener = listener;
    this.output = output;
    this.openedAt = now;
  }

  /** Handles a frame, and returns whether a listener may send it. */
  boolean received(Frame frame, MessageLogs logs) {
    silentTicks = 0;
    if (frame instanceof Frame.Welcome welcome && !isWelcome) {
      isWelcome = true;
      listensSince =
          openedAt - welcome.listeningNanos() - welcome.listeningNanos() / CLOCK_TOLERANCE;
    } else if (frame instanceof Frame.Follow follow) {
      move(logs.find(follow.publisher()), true, follow.after());
    } else if (frame instanceof Frame.Unfollow unfollow) {
      move(logs.find(unfollow.publisher()), false, 0);
    } else if (frame instanceof Frame.Confirm confirm) {
      framesConfirmed = confirm.frames();
      Cursor cursor = cursors.get(logs.find(confirm.publisher()));
      if (cursor != null) {
        cursor.skipped = confirm.skipped();
        cursor.confirmed = confirm.last();
      }
    } else {
      return false;
    }
    return isWelcome;
  }

  private void move(@Nullable MessageLog log, boolean isFollowed, long after) {
    Cursor cursor = cursors.get(log);
    if (log != null && cursor != null) {
      cursor.isFollowed = isFollowed;
      cursor.told = after;
      grown(log);
    }
  }

  /**
   * Handles new messages. If the listener gets them elsewhere, their offer waits for the next
   * {@link #offer}.
   */
  void grown(MessageLog log) {
    Cursor cursor = cursors.get(log);
    if (cursor == null || cursor.isFollowed) {
      offer(log);
    }
  }

  void offer(MessageLog log) {
    Cursor cursor = cursors.get(log);
    if (log.publisher.handle() != listener.handle()
        && (cursor == null || cursor.told < log.last())) {
      due.add(log);
    }
  }

  /** Writes as much as the stream takes. */
  void write(long now) {
    while (isWelcome && !due.isEmpty() && output.isWritable(id)) {
      MessageLog log = due.iterator().next();
      due.remove(log);
      Cursor cursor = cursors.computeIfAbsent(log, key -> new Cursor(log.lastBefore(listensSince)));
      if (cursor.told < log.last()) {
        framesWritten++;
        output.write(id, next(now, log, cursor));
        offer(log);
      }
    }
  }

  private static Frame next(long now, MessageLog log, Cursor cursor) {
    if (cursor.isBehind) {
      cursor.isBehind = false;
      return log.offer(now, cursor.tooEarly);
    }
    if (cursor.isFollowed && cursor.told >= log.dropped()) {
      MessageLog.Entry entry = log.after(cursor.told);
      cursor.told = entry.last();
      return entry.frame(now);
    }
    // A cursor that has fallen off the log goes on at once, or it would never catch up.
    cursor.told = cursor.isFollowed ? log.dropped() : log.last();
    return log.offer(now, cursor.tooEarly);
  }

  /** Returns for how many ticks an answer has been missing. */
  int tick(MessageLogs logs) {
    cursors.keySet().removeIf(log -> logs.find(log.publisher.handle()) != log);
    cursors.forEach(
        (log, cursor) -> cursor.isBehind = cursor.isFollowed && cursor.told < log.last());
    silentTicks = isWelcome && framesConfirmed == framesWritten ? 0 : silentTicks + 1;
    return silentTicks;
  }

  /** Returns the number up to which the listener needs no message any more. */
  long confirmed(MessageLog log) {
    Cursor cursor = cursors.get(log);
    return cursor == null ? 0 : cursor.confirmed;
  }

  boolean holds(MessageLog.Entry entry) {
    Cursor cursor = cursors.get(entry.log());
    return cursor != null && cursor.skipped < entry.last() && entry.last() <= cursor.confirmed;
  }
}
