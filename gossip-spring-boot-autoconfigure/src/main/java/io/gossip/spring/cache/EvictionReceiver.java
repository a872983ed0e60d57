package io.gossip.spring.cache;

import io.gossip.message.MessageListener;
import io.gossip.message.MissedMessages;
import io.gossip.message.ReceivedMessage;
import java.time.Duration;
import java.util.List;

/** Applies the evictions of other members, and clears the caches if messages were missed. */
final class EvictionReceiver implements MessageListener {

  private static final Duration SECOND_LEVEL_DELAY = Duration.ofSeconds(1);

  private final SharedCaches caches;
  private final CacheClears clears;

  EvictionReceiver(SharedCaches caches, CacheClears clears) {
    this.caches = caches;
    this.clears = clears;
  }

  @Override
  public void onMessage(ReceivedMessage message) {
    if (message.isOwn() || !message.name().equals(Eviction.MESSAGE)) {
      return;
    }
    List<Eviction> evictions = Eviction.read(message.payload());
    if (evictions == null) {
      clears.clearAll(
          CacheCounts.Clear.MISSED, "An eviction of " + message.publisher() + " cannot be read");
      return;
    }
    for (Eviction received : evictions) {
      if (caches.isListed(received.cache())) {
        Eviction eviction = forOwnKeys(received);
        caches.applyWithoutWaiting(eviction);
        if (received.isClear()) {
          caches.clearedByOther(eviction.cache());
        }
        if (caches.mayHaveSecondLevel(eviction.cache())) {
          repeatLater(eviction);
        }
        caches.counts().received.add(received.count());
      }
    }
  }

  private Eviction forOwnKeys(Eviction received) {
    if (received.isClear() || !caches.keyVersions.differsFrom(received)) {
      return received;
    }
    caches.clearedForKey(
        received.cache(),
        "another instance of this service has other cached methods, so its keys may differ");
    return Eviction.clear(received.cache());
  }

  /** An eviction can overtake the write to Redis, from which the old value is then read again. */
  private void repeatLater(Eviction eviction) {
    caches.timer.accept(() -> caches.applyWithoutWaiting(eviction), SECOND_LEVEL_DELAY);
  }

  @Override
  public void onMissed(MissedMessages missed) {
    // The events of a lost member clear just the caches that it had.
    if (missed.reason() != MissedMessages.Reason.MEMBER_LOST) {
      clears.clearAll(CacheCounts.Clear.MISSED, missed.description());
    }
  }
}
