package io.gossip.addon.messages.protocol.stream;

import java.util.LinkedHashSet;
import java.util.Set;

/** A stream on which another member sends, and what this node has to confirm on it. */
final class IncomingStream {

  final long id;
  final long sender;

  private final Set<Long> publishersToConfirm = new LinkedHashSet<>();
  private long frames;
  private int idleTicks;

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

  void confirm(MessageLogs logs, StreamOutput output) {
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
    return ++idleTicks;
  }
}
