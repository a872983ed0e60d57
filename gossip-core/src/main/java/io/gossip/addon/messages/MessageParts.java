package io.gossip.addon.messages;

import io.gossip.addon.messages.protocol.stream.Batch;
import io.gossip.internal.delivery.CallQueue;
import io.gossip.internal.delivery.EventDispatcher;
import io.gossip.netty.Protection;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The parts of this add-on that stay the same across runs.
 *
 * @param receipts completes the futures of publishers, on one thread
 * @param state changes the state of this member
 */
record MessageParts(
    EventDispatcher dispatcher,
    Protection protection,
    MessageMemory memory,
    MessageCounter counter,
    LocalListeners listeners,
    CallQueue receipts,
    Consumer<Map<String, @Nullable String>> state) {

  long now() {
    return counter.now();
  }

  void announce(String key, @Nullable String value) {
    state.accept(Collections.singletonMap(key, value));
  }

  /** Completes a future of a publisher. It takes memory until then, which bounds the queue. */
  void complete(CompletableFuture<Void> held, boolean isHeld) {
    memory.addUnheld(Batch.OVERHEAD);
    receipts.add(() -> {
      memory.addUnheld(-Batch.OVERHEAD);
      if (isHeld) {
        held.complete(null);
      } else {
        held.completeExceptionally(
            new IllegalStateException(
                "too few members have confirmed the message before it expired, they departed, or this node stopped; it may be lost"));
      }
    });
    dispatcher.deliver();
  }
}
