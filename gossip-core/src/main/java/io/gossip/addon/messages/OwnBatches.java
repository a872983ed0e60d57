package io.gossip.addon.messages;

import io.gossip.addon.messages.protocol.stream.Batch;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Gathers what the threads of the application publish until the loop of the streams takes it, and
 * keeps the futures until it is held. Thread-safe.
 */
final class OwnBatches {

  /** A batch, with the time of its last message. */
  record Gathered(Batch batch, long publishedAt, CompletableFuture<Void> held) {}

  private final MessageParts parts;
  private final Batch.Builder open = new Batch.Builder();
  private final ArrayDeque<Gathered> untaken = new ArrayDeque<>();
  private final ArrayDeque<Gathered> unheld = new ArrayDeque<>();
  private CompletableFuture<Void> openHeld = new CompletableFuture<>();
  private CompletionStage<Void> openStage = openHeld.minimalCompletionStage();
  private long publishedAt;

  OwnBatches(MessageParts parts) {
    this.parts = parts;
  }

  /** Adds a message, and returns when it is held. */
  synchronized CompletionStage<Void> add(long now, byte[] name, byte[] payload) {
    if (!open.hasRoomFor(name.length + payload.length)) {
      endBatch();
    }
    parts.memory().addUnheld(open.add(name, payload));
    publishedAt = now;
    return openStage;
  }

  /** Returns what has gathered. The listeners of this node get it too. */
  synchronized List<Gathered> take() {
    endBatch();
    List<Gathered> taken = List.copyOf(untaken);
    untaken.clear();
    for (Gathered each : taken) {
      parts.listeners().deliver(parts.dispatcher().view().self().id(), true, each.batch, 0);
    }
    return taken;
  }

  /** Ends the wait for the oldest batch. */
  synchronized void held(boolean isHeld) {
    Gathered oldest = unheld.poll();
    if (oldest != null) {
      parts.memory().addUnheld(-oldest.batch.memory());
      parts.complete(oldest.held, isHeld);
    }
  }

  synchronized boolean isAllHeld() {
    return open.isEmpty() && unheld.isEmpty();
  }

  synchronized void end() {
    take();
    while (!unheld.isEmpty()) {
      held(false);
    }
  }

  private void endBatch() {
    if (!open.isEmpty()) {
      Gathered gathered = new Gathered(open.build(), publishedAt, openHeld);
      untaken.add(gathered);
      unheld.add(gathered);
      openHeld = new CompletableFuture<>();
      openStage = openHeld.minimalCompletionStage();
    }
  }
}
