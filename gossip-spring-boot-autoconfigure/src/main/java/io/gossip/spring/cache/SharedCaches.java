package io.gossip.spring.cache;

import io.gossip.membership.OneLine;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cache.Cache;
import org.springframework.util.PatternMatchUtils;

/** The caches that {@code gossip.cache.names} lists, of all cache managers. Thread-safe. */
public final class SharedCaches {

  static final String PROPERTY = "gossip.cache.names";

  private static final int MOST_WARNINGS = 100;
  private static final int MOST_ON_SERVER = 10_000;
  private static final Logger log = LoggerFactory.getLogger(SharedCaches.class);

  final LongSupplier clock;
  final BiConsumer<Runnable, Duration> timer;

  volatile KeyVersions keyVersions = KeyVersions.NONE;

  /** The caches in which any put may be a {@code @CachePut}, so that each counts as a change. */
  final Set<String> withUnmarkedPuts = ConcurrentHashMap.newKeySet();

  private final Executor waitingThreads;
  private final Set<String> names;
  private final String[] patterns;
  private final CacheCounts counts = new CacheCounts();
  private final EvictionSender sender;
  private final CacheStates states = new CacheStates();
  private final Set<String> alsoOnServer = ConcurrentHashMap.newKeySet();
  private final Set<String> warned = ConcurrentHashMap.newKeySet();

  SharedCaches(
      List<String> names,
      LongSupplier clock,
      BiConsumer<Runnable, Duration> timer,
      Executor waitingThreads) {
    for (String name : names) {
      if (name.length() > Eviction.MAX_NAME_LENGTH) {
        throw new InvalidGossipPropertyException(
            PROPERTY,
            name,
            "must have names of at most " + Eviction.MAX_NAME_LENGTH + " characters");
      }
    }
    this.names = new LinkedHashSet<>(names);
    this.patterns = names.stream().filter(SharedCaches::isPattern).toArray(String[]::new);
    this.clock = clock;
    this.timer = timer;
    this.waitingThreads = waitingThreads;
    this.sender = new EvictionSender(counts, timer, cache -> keyVersions.of(cache));
  }

  static boolean isPattern(String name) {
    return name.contains("*");
  }

  /** Returns the names and patterns of the property. */
  Set<String> names() {
    return names;
  }

  boolean isListed(String name) {
    return names.contains(name) || PatternMatchUtils.simpleMatch(patterns, name);
  }

  /** Returns the names of the listed caches that exist. */
  Set<String> inUse() {
    return states.names();
  }

  CacheCounts counts() {
    return counts;
  }

  EvictionSender sender() {
    return sender;
  }

  /** Applies the evictions of other members to a cache; returns {@code null} if it is not local. */
  @SuppressWarnings("ReferenceEquality") // a cache of Spring's keeps its store
  @Nullable LocalCache add(String name, Cache target) {
    CacheState newest = states.newest(name);
    LocalCache usual = newest == null ? null : newest.wrapper.get();
    return usual != null && usual.target == target && !usual.mayHaveSecondLevel
        ? usual
        : addByStore(name, target);
  }

  private @Nullable LocalCache addByStore(String name, Cache target) {
    LocalStore store = CacheTypes.storeOf(target);
    if (store == null) {
      if (alsoOnServer.size() < MOST_ON_SERVER) {
        alsoOnServer.add(name);
      }
      return null;
    }
    CacheState state = states.of(name, store, CacheTypes.isOfSpring(target));
    LocalCache known = state.wrapper.get();
    return known != null && known.target.equals(target) ? known : wrap(target, store, state);
  }

  private synchronized LocalCache wrap(Cache target, LocalStore store, CacheState state) {
    LocalCache cache = state.wrapper.get();
    if (cache == null || !cache.target.equals(target)) {
      cache = new LocalCache(target, store, state, this);
      state.wrapper = new WeakReference<>(cache);
    }
    return cache;
  }

  /**
   * Tells of a change, now or at the end of the transaction.
   *
   * @param key {@code null} for all keys
   * @param value the new value, if this process has stored one
   */
  void changed(LocalCache cache, @Nullable Object key, @Nullable Object value) {
    if (!CacheTypes.HAS_TRANSACTIONS || !TransactionEvictions.defer(this, cache, key, value)) {
      sender.send(List.of(eviction(cache.name, key == null ? Set.of() : Set.of(key))));
    }
  }

  /** Returns whether a cache may be filled from one that all instances share. */
  boolean mayHaveSecondLevel(String name) {
    return alsoOnServer.contains(name)
        || states.named(name).stream().anyMatch(state -> !state.isOfSpring);
  }

  /** Evicts in this process only. */
  void apply(Eviction eviction) {
    states.named(eviction.cache()).forEach(state -> apply(eviction, state));
  }

  /** Evicts for another member, and does not wait for a loader. */
  void applyWithoutWaiting(Eviction eviction) {
    for (CacheState state : states.named(eviction.cache())) {
      LocalStore store = state.store();
      if (store == null || !store.mayWaitForLoad()) {
        apply(eviction, state);
      } else if (state.queue.add(eviction, waitingThreads, each -> apply(each, state))) {
        counts.count(CacheCounts.Clear.OVERLOAD);
      }
    }
  }

  private void apply(Eviction eviction, CacheState state) {
    try {
      LocalStore store = state.store();
      if (store != null && (eviction.isClear() || !evictEach(state, store, eviction.keys()))) {
        state.clear(store);
      }
    } catch (Throwable e) { // the other caches must still evict
      log.warn("Cache '{}' has failed to evict, and may keep stale values", state.name, e);
    }
  }

  private boolean evictEach(CacheState state, LocalStore store, List<String> keys) {
    for (String key : keys) {
      String obstacle = state.evict(store, key);
      if (obstacle != null) {
        clearedForKey(state.name, obstacle);
        return false;
      }
    }
    return true;
  }

  /** Returns the eviction of these keys; no keys stand for the whole cache. */
  Eviction eviction(String name, Set<Object> keys) {
    List<String> texts = new ArrayList<>();
    for (Object key : keys) {
      if (KeyText.hasText(key)) {
        texts.add(KeyText.write(key));
        continue;
      }
      KeyHash hash = KeyHash.of(key);
      if (hash.unknown() != null) {
        countClear(
            "Other members clear the whole cache '" + name + "'",
            "it is not known what makes two keys of type "
                + hash.unknown().getName()
                + " equal. Use a record, a class whose equals only compares fields, or a part such as"
                + " key = \"#item.id\"");
        return Eviction.clear(name);
      }
      texts.add(hash.text());
    }
    return new Eviction(name, texts);
  }

  void clearedForKey(String name, String why) {
    countClear("Evictions of other members clear the whole cache '" + name + "'", why);
  }

  /** Warns of a {@code put} of the application that looks like a change. */
  void replacedLocally(String name) {
    if (isFirstWarning(name)) {
      log.warn(
          "A call of put has replaced a value in cache '{}', and other instances keep theirs. If the data has changed, call evict before put, or use @CachePut. This is logged once",
          OneLine.of(name));
    }
  }

  /** Warns if the clear of another member removes what this application has filled in itself. */
  void clearedByOther(String name) {
    if (states.named(name).stream().anyMatch(state -> state.isRefilled)
        && isFirstWarning("refilled " + name)) {
      log.warn(
          "Another member has cleared cache '{}', which this application clears and refills itself. If all instances do that, they empty each other's caches: remove the cache from {}. This is logged once",
          OneLine.of(name),
          PROPERTY);
    }
  }

  private void countClear(String what, String why) {
    counts.count(CacheCounts.Clear.KEY);
    if (isFirstWarning(what)) {
      log.warn("{}, because {}. This is logged once", OneLine.of(what), why);
    }
  }

  private boolean isFirstWarning(String subject) {
    return warned.size() < MOST_WARNINGS && warned.add(subject);
  }
}
