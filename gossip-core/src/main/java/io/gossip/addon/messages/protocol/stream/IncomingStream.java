package io.gossip.addon.messages.protocol.stream;

import java.util.LinkedHashSet;
import java.util.Set;

/** A stream on which another member sends, and what this node has to confirm on it. */
final class IncomingStream {

  /** A relay only needs to know that the stream works, which it is told once a second. */
  private static final int CONFIRM_TICKS = 5;

  /** A frame that takes longer than the life of its messages has no further patience. */
  private static final long MOST_FRAME_TICKS = MessageLogs.LIFE_NANOS / MessageStreams.TICK_NANOS;

  /** Streams that share a slow link lose segments, and TCP then pauses for up to 2 s. */
  private static final int GAP_TICKS = 10;

  final long id;
  final long sender;

  private final Set<Long> publishersToConfirm = new LinkedHashSet<>();
  private long frames;
  private int idleTicks;
  private boolean isInFrame;
  private int frameTicks;
  private int unconfirmedTicks;

  IncomingStream(long id, long sender) {
    this.id = id;
    this.sender = sender;
  }

  /** Counts an offer or a batch. */
  void read(long publisher) {
    frames++;
    idleTicks = 0;
    isInFrame = false;
    frameTicks = 0;
    confirmLater(publisher);
  }

  /** Notes a part of the next frame. */
  void receiving() {
    idleTicks = 0;
    isInFrame = true;
  }

  /** Returns whether a frame has been arriving for over a tick, as it does on a slow link. */
  boolean isInSlowFrame() {
    return frameTicks > 1 && frameTicks <= MOST_FRAME_TICKS && idleTicks <= GAP_TICKS;
  }

  void confirmLater(long publisher) {
    publishersToConfirm.add(publisher);
  }

  /** Confirms at once if the sender waits for its own messages to be held. */
  void confirm(MessageLogs logs, StreamOutput output) {
    if (unconfirmedTicks < CONFIRM_TICKS && !publishersToConfirm.contains(sender)) {
      return;
    }
    unconfirmedTicks = 0;
    for (long publisher : publishersToConfirm) {
      MessageLog log = logs.find(publisher);
      output.write(
          id,
          new Frame.Confirm(
              publisher, log == null ? 0 : log.skipped(), log == null ? 0 : log.last(), frames));
    }
    publishersToConfirm.clear();
  }

  /** Returns for how many ticks it has brought nothing. */
  int tick() {
    frameTicks += isInFrame && idleTicks <= GAP_TICKS ? 1 : 0;
    if (isInSlowFrame() && frameTicks % CONFIRM_TICKS == 0) {
      confirmLater(sender); // it cannot see that its bytes move, and would replace the stream
    }
    unconfirmedTicks += publishersToConfirm.isEmpty() ? 0 : 1;
    return ++idleTicks;
  }
}
