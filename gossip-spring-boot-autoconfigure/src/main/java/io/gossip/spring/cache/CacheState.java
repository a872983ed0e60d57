package io.gossip.spring.cache;

import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/**
 * What this starter knows about one {@link LocalStore}: its evictions, loads and keys. It lasts as
 * long as the store, and does not keep it alive. Thread-safe.
 */
final class CacheState {

  /*
   * Evictions are numbered. A load notes the number at which it begins, and is late if its key has
   * a higher one when it ends. Keys share 1,024 slots for their numbers, so memory is fixed, and
   * now and then a good value is dropped.
   *
   * An eviction first writes its number and then removes; a fill first stores and then reads the
   * number again. So one of the two always removes a late value.
   */

  static final String OTHER_KEYS = "its native cache has other keys than the application uses";

  private static final int SLOT_BITS = 10;

  final String name;
  final boolean isOfSpring;
  final Misses misses = new Misses();
  final EvictionQueue queue = new EvictionQueue();
  final Map<Object, SingleLoads.Load> loads = new ConcurrentHashMap<>();

  /** The wrapper that is in use, so that the application gets the same object each time. */
  volatile WeakReference<@Nullable LocalCache> wrapper = new WeakReference<>(null);

  /** Whether the application has cleared the cache, and has then stored a value without a miss. */
  volatile boolean isRefilled;

  volatile boolean wasClearedByApplication;

  private final WeakReference<Object> owner;

  private final KeyIndex index = new KeyIndex();
  private final AtomicLong evictions = new AtomicLong();
  private final AtomicLong clearedAt = new AtomicLong();
  private final AtomicLongArray evictedAt = new AtomicLongArray(1 << SLOT_BITS);

  // A cache class of the application may store a value under another key than it was given.
  private volatile boolean hasStored;
  private volatile boolean keepsKeys;
  private volatile boolean keepsTextsOfKeys;

  CacheState(String name, LocalStore store, boolean isOfSpring) {
    this.name = name;
    this.owner = new WeakReference<>(store.owner());
    this.isOfSpring = isOfSpring;
    this.keepsKeys = isOfSpring;
  }

  /** Returns the store; {@code null} if the application has let go of it. */
  @Nullable LocalStore store() {
    Object alive = owner.get();
    return alive == null ? null : CacheTypes.storeIn(alive);
  }

  /** Returns the number of the last eviction. */
  long now() {
    return evictions.get();
  }

  /** Returns the hash under which evictions of this key arrive. */
  long hash(Object key) {
    if (KeyText.hasText(key)) {
      return key.hashCode();
    }
    KeyHash hash = KeyHash.of(key);
    index.noteShapes(hash);
    return hash.value();
  }

  boolean isLate(long hash, long begun) {
    return clearedAt.get() > begun || evictedAt.get(slot(hash)) > begun;
  }

  /** Makes the loads of a key late that are under way. */
  void markEvicted(long hash) {
    markReplaced(hash, 0);
  }

  /**
   * Does the same for a change that began at this number, and returns the number by which to judge
   * whether its own value is late.
   */
  long markReplaced(long hash, long begun) {
    long number = evictions.incrementAndGet();
    long previous = evictedAt.getAndAccumulate(slot(hash), number, Math::max);
    return Math.max(previous, clearedAt.get()) > begun ? begun : number;
  }

  void markCleared() {
    clearedAt.accumulateAndGet(evictions.incrementAndGet(), Math::max);
    index.clear();
  }

  /** Returns whether an eviction of another member would find this key. */
  boolean isIndexed(Object key, long hash) {
    return KeyText.hasText(key) || index.find(hash).contains(key);
  }

  /** Returns whether this key may have been evicted since the last clear. */
  boolean mayHaveBeenEvicted(long hash) {
    return evictedAt.get(slot(hash)) > clearedAt.get();
  }

  /** Notes that a key has got a value. */
  void stored(LocalStore store, Object key, long hash) {
    if (!findsKeys()) {
      if (store.contains(key)) {
        keepsKeys = true;
      }
      hasStored = true;
    }
    if (!keepsTextsOfKeys
        && !isOfSpring
        && !store.contains(key)
        && store.contains(key.toString())) {
      keepsTextsOfKeys = true;
    }
    if (!isIndexed(key, hash)) {
      index.add(hash, key, each -> contains(store, each));
    }
  }

  boolean contains(LocalStore store, Object key) {
    return store.contains(key) || (keepsTextsOfKeys && store.contains(key.toString()));
  }

  /** Removes a key from the store, or all keys if it cannot be found there. */
  void remove(LocalStore store, Object key) {
    if (!findsKeys()) {
      store.clear();
      return;
    }
    store.remove(key);
    if (keepsTextsOfKeys) {
      store.remove(key.toString());
    }
  }

  void clear(LocalStore store) {
    markCleared();
    store.clear();
  }

  /**
   * Evicts the key of another member. Returns {@code null}, or the reason why the whole cache has
   * to be cleared.
   */
  @Nullable String evict(LocalStore store, String text) {
    if (hasStored && !findsKeys()) {
      return OTHER_KEYS;
    }
    KeyHash hash = KeyHash.read(text);
    Object key = hash == null ? KeyText.read(text) : null;
    if (key != null) {
      markEvicted(hash(key));
      remove(store, key);
      return null;
    }
    if (hash == null) {
      return "a member with another version of gossip has sent a key that cannot be read here";
    }
    if (index.contradicts(hash)) {
      return "the class of a key has other fields at another member, or has a subclass here";
    }
    markEvicted(hash.value());
    index.find(hash.value()).forEach(each -> remove(store, each));
    return null;
  }

  private boolean findsKeys() {
    return keepsKeys || keepsTextsOfKeys;
  }

  private static int slot(long hash) {
    return (Long.hashCode(hash) * 0x9e3779b9) >>> (Integer.SIZE - SLOT_BITS);
  }
}
