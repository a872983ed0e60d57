package io.gossip.spring.cache;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The {@link CacheState}s of all stores that the application still has. One name can have many, as
 * with a cache for each tenant. Thread-safe.
 */
final class CacheStates {

  /** Compares stores by identity, because two maps with the same entries are equal. */
  private static final class StoreKey extends WeakReference<Object> {
    final String name;
    final int hash;

    StoreKey(String name, Object store, @Nullable ReferenceQueue<Object> queue) {
      super(store, queue);
      this.name = name;
      this.hash = System.identityHashCode(store);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return this == other
          || (other instanceof StoreKey that && get() != null && that.refersTo(get()));
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }

  private final Map<String, Map<StoreKey, CacheState>> byName = new ConcurrentHashMap<>();
  private final Map<String, CacheState> newestByName = new ConcurrentHashMap<>();
  private final ReferenceQueue<Object> collected = new ReferenceQueue<>();

  CacheState of(String name, LocalStore store, boolean isOfSpring) {
    CacheState known =
        byName.getOrDefault(name, Map.of()).get(new StoreKey(name, store.owner(), null));
    return known != null ? known : add(name, store, isOfSpring);
  }

  /** Returns the newest state of this name, which is the only one in most applications. */
  @Nullable CacheState newest(String name) {
    return newestByName.get(name);
  }

  Set<String> names() {
    return byName.keySet();
  }

  Collection<CacheState> named(String name) {
    return byName.getOrDefault(name, Map.of()).values();
  }

  private synchronized CacheState add(String name, LocalStore store, boolean isOfSpring) {
    while (collected.poll() instanceof StoreKey gone) {
      byName.computeIfPresent(
          gone.name,
          (same, states) -> {
            newestByName.remove(gone.name, states.remove(gone));
            return states.isEmpty() ? null : states;
          });
    }
    CacheState state =
        byName
            .computeIfAbsent(name, key -> new ConcurrentHashMap<>())
            .computeIfAbsent(
                new StoreKey(name, store.owner(), collected),
                key -> new CacheState(name, store, isOfSpring));
    newestByName.put(name, state);
    return state;
  }
}
