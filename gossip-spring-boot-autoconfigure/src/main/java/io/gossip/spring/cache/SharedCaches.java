package io.gossip.spring.cache;

import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cache.Cache;

/** The caches that {@code gossip.cache.names} lists, of all cache managers. Thread-safe. */
public final class SharedCaches {

  static final String PROPERTY = "gossip.cache.names";

  private static final Logger log = LoggerFactory.getLogger(SharedCaches.class);

  private final Set<String> names;
  private final CacheCounts counts = new CacheCounts();
  private final EvictionSender sender;
  private final Set<String> warned = ConcurrentHashMap.newKeySet();

  /**
   * Set while this thread applies an eviction. A decorator may hide a cache that is wrapped
   * already, and two members must not tell each other the same eviction for ever.
   */
  private static final ThreadLocal<Boolean> applying = new ThreadLocal<>();

  /** Weak, because a manager may replace a cache while the application still uses the old one. */
  private final Set<LocalCache> caches = Collections.newSetFromMap(new WeakHashMap<>());

  SharedCaches(List<String> names, LongSupplier clock, BiConsumer<Runnable, Duration> timer) {
    for (String name : names) {
      if (name.length() > Eviction.MAX_NAME_LENGTH) {
        throw new InvalidGossipPropertyException(
            PROPERTY,
            name,
            "must have names of at most " + Eviction.MAX_NAME_LENGTH + " characters");
      }
    }
    this.names = new LinkedHashSet<>(names);
    this.sender = new EvictionSender(counts, clock, timer);
  }

  Set<String> names() {
    return names;
  }

  CacheCounts counts() {
    return counts;
  }

  EvictionSender sender() {
    return sender;
  }

  /** Applies the evictions of other members to a cache; returns {@code null} if it is not local. */
  synchronized @Nullable LocalCache add(String name, Cache target) {
    for (LocalCache known : caches) {
      if (known.name.equals(name) && known.target.equals(target)) {
        return known;
      }
    }
    Map<?, ?> entries = CacheTypes.entries(target);
    if (entries == null) {
      return null;
    }
    LocalCache cache = new LocalCache(name, target, entries, counts);
    caches.add(cache);
    return cache;
  }

  /** Tells of an eviction, now or after the commit; {@code null} stands for all keys. */
  void evicted(LocalCache cache, @Nullable Object key) {
    if (applying.get() != null) {
      return;
    }
    if (!CacheTypes.HAS_TRANSACTIONS || !TransactionEvictions.defer(this, cache, key)) {
      tell(Map.of(cache, key == null ? Set.of() : Set.of(key)));
    }
  }

  /** Tells of evicted keys; no keys stand for the whole cache. */
  void tell(Map<LocalCache, Set<Object>> evicted) {
    sender.send(
        evicted.entrySet().stream()
            .map(entry -> eviction(entry.getKey().name, entry.getValue()))
            .toList());
  }

  /** Evicts in this process only. */
  void apply(Eviction eviction) {
    for (LocalCache cache : named(eviction.cache())) {
      applying.set(true);
      try {
        cache.apply(eviction);
      } catch (Throwable e) { // the other caches must still evict
        log.warn("Cache '{}' has failed to evict, and may keep stale values", cache.name, e);
      } finally {
        applying.remove();
      }
    }
  }

  private synchronized List<LocalCache> named(String name) {
    return caches.stream().filter(cache -> cache.name.equals(name)).toList();
  }

  private Eviction eviction(String name, Set<Object> keys) {
    List<String> texts = new ArrayList<>();
    for (Object key : keys) {
      String text = KeyText.write(key);
      if (text == null || !new Eviction(name, List.of(text)).fits()) {
        counts.count(CacheCounts.Clear.KEY);
        if (warned.add(name)) {
          log.warn(
              "Other members clear the whole cache '{}', because a key of type {} {}. Use short"
                  + " keys of strings, numbers, UUIDs or enums, such as key = \"#item.id\". This is"
                  + " logged once",
              name,
              key.getClass().getName(),
              text == null
                  ? "cannot be sent"
                  : "does not fit into " + Eviction.MAX_KEYS_BYTES + " bytes");
        }
        return Eviction.clear(name);
      }
      texts.add(text);
    }
    return new Eviction(name, texts);
  }
}
