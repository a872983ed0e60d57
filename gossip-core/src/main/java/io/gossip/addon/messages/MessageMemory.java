package io.gossip.addon.messages;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Divides the memory for messages. Logs and listeners hold the same newest batches, so they share
 * their room. Thread-safe.
 */
final class MessageMemory {

  private final long total;
  private final AtomicLong unheld = new AtomicLong();

  MessageMemory(long total) {
    this.total = total;
  }

  long total() {
    return total;
  }

  /** The room for all messages. An eighth is left for the buffers of streams. */
  long room() {
    return total - total / 8;
  }

  /** The room that the unheld messages of this node leave. */
  long roomBesideUnheld() {
    return room() - unheld.get();
  }

  /** Unheld messages leave another eighth, for those of other members. */
  boolean hasRoomForUnheld(int bytes) {
    return roomBesideUnheld() - bytes >= total / 8;
  }

  void addUnheld(long bytes) {
    unheld.addAndGet(bytes);
  }
}
