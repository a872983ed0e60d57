package io.gossip.spring.cache;

import io.gossip.Messages;
import io.gossip.addon.messages.protocol.journal.MessageQuota;
import io.gossip.message.MessageRefusedException;
import io.gossip.message.Publication;
import io.gossip.swim.TokenBucket;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the evictions of this member. It refuses none and lets no caller wait: what cannot be
 * published now is collected, and too many keys of a cache become one clear. Thread-safe.
 */
final class EvictionSender {

  /** The messages that are published at once. The cluster's rate is for the application as well. */
  static final int BURST = 20;

  private static final int PER_SECOND = 5;
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final Logger log = LoggerFactory.getLogger(EvictionSender.class);

  private final CacheCounts counts;
  private final LongSupplier clock;
  private final long createdAt;
  private final BiConsumer<Runnable, Duration> timer;
  private final TokenBucket budget = new TokenBucket(BURST, PER_SECOND);
  private final TokenBucket warnings = new TokenBucket(1, 1.0 / 600);
  private final Map<String, Eviction> waiting = new LinkedHashMap<>();
  private @Nullable Messages messages;
  private boolean stopped;
  private boolean paused;
  private long addedInPause;

  EvictionSender(CacheCounts counts, LongSupplier clock, BiConsumer<Runnable, Duration> timer) {
    this.counts = counts;
    this.clock = clock;
    this.createdAt = clock.getAsLong();
    this.timer = timer;
  }

  /** Publishes from now on, and first what was evicted before. */
  synchronized void start(Messages messages) {
    this.messages = messages;
    stopped = false;
    publishUnlessPaused();
  }

  synchronized void send(Collection<Eviction> evictions) {
    if (stopped && waiting.isEmpty()) {
      log.warn(
          "Other members are not told of evictions from {} unless this application starts again,"
              + " because its gossip node has stopped: evict before the shutdown, not in"
              + " @PreDestroy",
          caches(evictions));
    }
    evictions.forEach(this::add);
    addedInPause++;
    publishUnlessPaused();
  }

  /**
   * Publishes what waits, and nothing after that. Waits at most this long for the cluster's rate.
   */
  synchronized void stop(Duration patience) {
    long deadline = System.nanoTime() + patience.toNanos();
    try {
      MessageRefusedException refusal = publishAll();
      while (refusal != null
          && refusal.reason() == MessageRefusedException.Reason.TOO_MANY
          && refusal.retryAfter().toNanos() < deadline - System.nanoTime()) {
        wait(refusal.retryAfter().toMillis() + 1);
        refusal = publishAll();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (!waiting.isEmpty()) {
      log.warn(
          "The last evictions from {} could not be published before the shutdown. Other members may"
              + " keep stale values: clear these caches on one of them",
          caches(waiting.values()));
    }
    messages = null;
    stopped = true;
  }

  private void add(Eviction eviction) {
    Eviction all = waiting.merge(eviction.cache(), eviction, Eviction::and);
    if (!all.fits()) {
      replaceByClear(all);
    }
  }

  private void replaceByClear(Eviction eviction) {
    if (!eviction.isClear()) {
      counts.count(CacheCounts.Clear.OVERLOAD);
      waiting.put(eviction.cache(), Eviction.clear(eviction.cache()));
    }
  }

  private void publishUnlessPaused() {
    if (messages == null || paused || waiting.isEmpty()) {
      return;
    }
    if (!budget.take(now(), 1) || publishAll() != null) {
      pause();
    }
  }

  private void pause() {
    if (!paused && messages != null) {
      timer.accept(this::endPause, PAUSE); // first: on a full heap it throws, and nothing pauses
      paused = true;
      addedInPause = 0;
    }
  }

  private synchronized void endPause() {
    paused = false;
    if (publishAll() != null || addedInPause > PER_SECOND) {
      pause();
    }
  }

  /** Returns the refusal if something still waits because of one. */
  private @Nullable MessageRefusedException publishAll() {
    List<Eviction> rest = List.copyOf(waiting.values());
    while (messages != null && !rest.isEmpty()) {
      List<Eviction> batch = firstMessage(rest);
      byte[] payload = Eviction.write(batch);
      try {
        published(batch, messages.publish(Eviction.MESSAGE, payload));
      } catch (MessageRefusedException e) {
        if (e.reason() == MessageRefusedException.Reason.TOO_MANY
            && Eviction.MESSAGE.length() + payload.length > MessageQuota.LEAST_BYTES) {
          batch.forEach(this::replaceByClear); // a small message is accepted sooner
        }
        return e;
      }
      rest = rest.subList(batch.size(), rest.size());
    }
    return null;
  }

  private static List<Eviction> firstMessage(List<Eviction> evictions) {
    int bytes = 0;
    for (int index = 0; index < evictions.size(); index++) {
      bytes += evictions.get(index).bytes();
      if (bytes > Eviction.MAX_PAYLOAD_BYTES) {
        return evictions.subList(0, index);
      }
    }
    return evictions;
  }

  private void published(List<Eviction> batch, Publication publication) {
    List<String> caches = caches(batch);
    caches.forEach(waiting::remove);
    batch.forEach(eviction -> counts.sent.add(eviction.count()));
    if (publication.tooOld() > 0 && warnings.take(now(), 1)) {
      log.warn(
          "Evictions from {} do not reach {} of the members, because their version of gossip has no"
              + " messages. If they have these caches, they keep stale values: upgrade them",
          caches,
          publication.tooOld());
    }
    publication
        .held()
        .whenComplete(
            (held, failure) -> {
              if (failure != null) {
                unconfirmed(caches);
              }
            });
  }

  /** The message has expired, and members that never knew this one cannot notice the gap. */
  private synchronized void unconfirmed(List<String> caches) {
    for (String cache : caches) {
      counts.count(CacheCounts.Clear.UNCONFIRMED);
      add(Eviction.clear(cache));
    }
    pause();
  }

  private static List<String> caches(Collection<Eviction> evictions) {
    return evictions.stream().map(Eviction::cache).toList();
  }

  private long now() {
    return clock.getAsLong() - createdAt;
  }
}
