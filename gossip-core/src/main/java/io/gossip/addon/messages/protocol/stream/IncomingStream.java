package io.gossip.addon.messages.protocol.stream;

import java.util.LinkedHashSet;
import java.util.Set;

/** A stream on which another member sends, and what this node has to confirm on it. */
final class IncomingStream {

  /** A relay only needs to know that the stream works, which it is told once a second. */
  private static final int CONFIRM_TICKS = 5;

  final long id;
  final long sender;

  private final Set<Long> publishersToConfirm = new LinkedHashSet<>();
  private long frames;
  private int idleTicks;
  private int unconfirmedTicks;

  IncomingStream(long id, long sender) {
    this.id = id;
    this.sender = sender;
  }

  /** Counts an offer or a batch. */
  void read(long publisher) {
    frames++;
    idleTicks = 0;
    confirmLater(publisher);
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
    unconfirmedTicks += publishersToConfirm.isEmpty() ? 0 : 1;
    return ++idleTicks;
  }
}
