package io.gossip.addon.messages.protocol.stream;

import java.util.ArrayDeque;

/**
 * The batches of this node that too few listeners have. They stay in the log until they are held or
 * expire.
 */
final class UnheldBatches {

  private static final int HOLDERS = 2;

  private record Unheld(MessageLog.Entry entry, boolean hadListeners) {}

  private final MessageLogs logs;
  private final OutgoingStreams streams;
  private final StreamOutput output;
  private final ArrayDeque<Unheld> waiting = new ArrayDeque<>();

  UnheldBatches(MessageLogs logs, OutgoingStreams streams, StreamOutput output) {
    this.logs = logs;
    this.streams = streams;
    this.output = output;
  }

  void add(MessageLog.Entry entry) {
    waiting.add(new Unheld(entry, streams.listeners() > 0));
  }

  /** Reports the batches whose outcome is known. */
  void check(long now, StreamView view) {
    while (!waiting.isEmpty()) {
      Unheld next = waiting.getFirst();
      int holders = 0;
      int lacking = streams.listeners();
      for (OutgoingStream stream : streams.all()) {
        holders += stream.holds(next.entry) ? 1 : 0;
        lacking -= stream.confirmed(next.entry.log()) >= next.entry.last() ? 1 : 0;
      }
      boolean isDone = holders >= HOLDERS || (lacking == 0 && (holders > 0 || view.isComplete()));
      if (!isDone && now - next.entry.publishedAt() < MessageLogs.LIFE_NANOS) {
        return;
      }
      logs.release(waiting.removeFirst().entry);
      output.held(isDone && (holders > 0 || !next.hadListeners));
    }
  }
}
