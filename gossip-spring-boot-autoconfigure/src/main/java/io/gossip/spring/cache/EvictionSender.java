package io.gossip.spring.cache;

import io.gossip.Messages;
import io.gossip.membership.OneLine;
import io.gossip.message.MessageRefusedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the evictions of this member. It refuses none and lets no caller wait: what cannot be
 * published now is collected, and too many keys of a cache become one clear. Thread-safe.
 */
final class EvictionSender {

  /** The most keys of a cache that wait for the node or for a commit. */
  static final int MOST_KEYS = 100_000;

  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final Logger log = LoggerFactory.getLogger(EvictionSender.class);

  private final CacheCounts counts;

  private final BiConsumer<Runnable, Duration> timer;

  private final UnaryOperator<String> keyVersions;

  /** The keys by cache. No keys stand for the whole cache. */
  private final Map<String, Set<String>> waiting = new LinkedHashMap<>();

  private @Nullable Messages messages;
  private boolean stopped;
  private boolean paused;

  EvictionSender(
      CacheCounts counts, BiConsumer<Runnable, Duration> timer, UnaryOperator<String> keyVersions) {

    this.keyVersions = keyVersions;
    this.counts = counts;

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

    publishUnlessPaused();
  }

  /**
   * Publishes what waits, and nothing after that. Waits at most this long for room in the buffer.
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
          waiting.keySet());
    }
    messages = null;
    stopped = true;
  }

  /** Counts and logs that the keys of a cache become one clear. */
  void overloaded(String cache) {
    counts.count(CacheCounts.Clear.OVERLOAD);
    log.warn(
        "Other members clear the whole cache '{}', because more than {} evictions have waited for a commit or for the cluster",
        OneLine.of(cache),
        MOST_KEYS);
  }

  private void add(Eviction eviction) {
    Set<String> keys = waiting.get(eviction.cache());
    if (keys == null || eviction.isClear()) {
      waiting.put(eviction.cache(), new LinkedHashSet<>(eviction.keys()));
    } else if (!keys.isEmpty() && keys.addAll(eviction.keys()) && keys.size() > MOST_KEYS) {
      overloaded(eviction.cache());
      keys.clear();
    }
  }

  private void publishUnlessPaused() {
    if (!paused && publishAll() != null) {
      timer.accept(this::endPause, PAUSE); // first: on a full heap it throws, and nothing pauses
      paused = true;
    }
  }

  private synchronized void endPause() {
    paused = false;
    publishUnlessPaused();
  }

  /** Returns the refusal if something still waits because of one. */
  private @Nullable MessageRefusedException publishAll() {
    if (messages == null) {
      return null;
    }
    List<Eviction> all = new ArrayList<>();
    waiting.forEach((cache, keys) ->
        all.addAll(new Eviction(cache, List.copyOf(keys), keyVersions.apply(cache)).split()));
    for (int start = 0, end = 0; start < all.size(); start = end) {
      for (int bytes = 0; end < all.size() && bytes < Eviction.FULL_BYTES; end++) {
        bytes += all.get(end).bytes();
      }
      List<Eviction> batch = all.subList(start, end);
      try {
        messages.publish(Eviction.MESSAGE, Eviction.write(batch));
        published(batch);
      } catch (MessageRefusedException e) {
        return e;
      }
    }
    return null;
  }

  private void published(List<Eviction> batch) {
    for (Eviction eviction : batch) {
      counts.sent.add(eviction.count());
      waiting.computeIfPresent(
          eviction.cache(),
          (cache, keys) -> {
            eviction.keys().forEach(keys::remove);
            return keys.isEmpty() ? null : keys;
          });
    }
  }

  private static List<String> caches(Collection<Eviction> evictions) {
    return evictions.stream().map(Eviction::cache).distinct().toList();
  }
}
