package io.gossip.spring.cache;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;

/**
 * A cache of this process that stores no value whose loading began before its eviction.
 * Thread-safe.
 */
final class LocalCache {

  final String name;
  final Cache target;
  final CacheState state;
  final boolean loadsItself;
  final boolean mayHaveSecondLevel;
  final SingleLoads loads;

  private final LocalStore store;
  private final SharedCaches caches;

  private final Function<SharedCache, ListedCache> withClassOfTarget;
  private final ListedCache forApplication;
  private final Map<Class<?>, Cache> decorated = new ConcurrentHashMap<>();

  LocalCache(Cache target, LocalStore store, CacheState state, SharedCaches caches) {
    this.name = state.name;
    this.target = target;
    this.store = store;
    this.state = state;
    this.caches = caches;
    this.loadsItself = CacheTypes.loadsItself(target);
    this.mayHaveSecondLevel = !CacheTypes.isOfSpring(target);
    this.withClassOfTarget = CacheTypes.withClassOf(target);
    this.loads = new SingleLoads(this);
    this.forApplication = withClassOfTarget.apply(new SharedCache(this, caches, false));
  }

  /** Returns what the application gets in place of a manager's cache: the same object each time. */
  Cache forApplication(Cache ofManager) {
    return decorated.computeIfAbsent(
        ofManager.getClass(), type -> CacheTypes.replaceInside(ofManager, forApplication));
  }

  /** Returns what one annotation gets for one call of its method. */
  Cache forOneCall(Cache ofManager) {
    return CacheTypes.replaceInside(
        ofManager, withClassOfTarget.apply(new SharedCache(this, caches, true)));
  }

  boolean isLate(Object key, long begun) {
    return state.isLate(state.hash(key), begun);
  }

  /** Returns whether the key has a value, without counting a hit or a miss. */
  boolean contains(Object key) {
    return state.contains(store, key);
  }

  /** Asks the cache. It may store a value while it answers, from a loader or a second level. */
  <T> @Nullable T lookUp(Object key, Supplier<@Nullable T> query) {
    long begun = state.now();
    long hash = state.hash(key);
    boolean isIndexed = state.isIndexed(key, hash);
    if (!isIndexed && state.mayHaveBeenEvicted(hash) && contains(key)) {
      state.remove(store, key); // it was put into the native cache, where no eviction has found it
    }
    boolean mayStore = loadsItself || mayHaveSecondLevel || store instanceof JCacheStore;
    T found = query.get();
    if (found != null && (mayStore || !isIndexed) && isLateWhenStored(key, hash, begun)) {
      state.remove(store, key);
    } else if (mayHaveSecondLevel
        && isValue(found)
        && state.mayHaveBeenEvicted(hash)
        && !contains(key)
        && !state.isLate(hash, begun)) {
      caches.clearedForKey(name, CacheState.OTHER_KEYS);
      state.clear(store);
      return lookUp(key, query);
    }
    return found;
  }

  private static boolean isValue(@Nullable Object found) {
    return found instanceof Cache.ValueWrapper wrapper
        ? wrapper.get() != null
        : found != null && !(found instanceof CompletableFuture);
  }

  /**
   * Stores a value unless it is late. Then the key has no value, as it is unknown which is newer.
   */
  void fill(Object key, @Nullable Object value, long begun) {
    if (isLate(key, begun)) {
      caches.counts().lateFills.increment();
      state.remove(store, key);
    } else {
      target.put(key, value);
      removeIfLate(key, begun);
    }
  }

  /** Stores the result of a change. It does not stay if another change has come in between. */
  void replace(Object key, @Nullable Object value, long begun) {
    long own = state.markReplaced(state.hash(key), begun);
    target.put(key, value);
    removeIfLate(key, own);
  }

  void removeIfLate(Object key, long begun) {
    if (isLateWhenStored(key, state.hash(key), begun)) {
      drop(key);
    }
  }

  /** Makes the loads of a key late that are under way. */
  void markEvicted(Object key) {
    state.markEvicted(state.hash(key));
  }

  /**
   * Evicts again at the end of a transaction, unless the key has the value that it has committed.
   */
  void evictAgain(Object key, @Nullable Object committed) {
    markEvicted(key);
    if (committed == null || !committed.equals(store.peek(key))) {
      drop(key);
    }
  }

  void clearAgain() {
    state.markCleared();
    if (mayHaveSecondLevel) {
      target.clear();
    } else {
      store.clear();
    }
  }

  private boolean isLateWhenStored(Object key, long hash, long begun) {
    state.stored(store, key, hash);
    boolean isLate = state.isLate(hash, begun);
    if (isLate) {
      caches.counts().lateFills.increment();
    }
    return isLate;
  }

  /** Removes a value that this process may have stored in all levels. */
  private void drop(Object key) {
    if (mayHaveSecondLevel) {
      target.evict(key);
    } else {
      store.remove(key);
    }
  }
}
