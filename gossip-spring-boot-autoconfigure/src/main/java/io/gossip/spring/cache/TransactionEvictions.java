package io.gossip.spring.cache;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The evictions of one transaction. Other members are told after the commit, because they would
 * load the old row again before it. For the same reason the keys are evicted here a second time;
 * also after a rollback, as the transaction may have cached what it had written.
 */
final class TransactionEvictions implements TransactionSynchronization {

  /** The most keys of a cache that are remembered. More become a clear. */
  static final int MAX_KEYS = 10_000;

  private final SharedCaches caches;

  /** No keys stand for the whole cache. */
  private final Map<LocalCache, Set<Object>> evicted = new LinkedHashMap<>();

  private TransactionEvictions(SharedCaches caches) {
    this.caches = caches;
  }

  /**
   * Adds an eviction to the transaction of this thread, and returns whether there is one.
   *
   * @param key {@code null} for the whole cache
   */
  static boolean defer(SharedCaches caches, LocalCache cache, @Nullable Object key) {
    if (!TransactionSynchronizationManager.isSynchronizationActive()
        || !TransactionSynchronizationManager.isActualTransactionActive()) {
      return false;
    }
    TransactionEvictions current =
        (TransactionEvictions) TransactionSynchronizationManager.getResource(caches);
    if (current == null) {
      current = new TransactionEvictions(caches);
      TransactionSynchronizationManager.bindResource(caches, current);
      TransactionSynchronizationManager.registerSynchronization(current);
    }
    current.add(cache, key);
    return true;
  }

  private void add(LocalCache cache, @Nullable Object key) {
    Set<Object> keys = evicted.get(cache);
    if (key == null) {
      evicted.put(cache, Set.of());
    } else if (keys == null) {
      evicted.put(cache, new LinkedHashSet<>(List.of(key)));
    } else if (!keys.isEmpty() && keys.add(key) && keys.size() > MAX_KEYS) {
      caches.counts().count(CacheCounts.Clear.OVERLOAD);
      evicted.put(cache, Set.of());
    }
  }

  /** Comes first, so that what runs after the commit finds no old value here. */
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public void suspend() {
    unbind();
  }

  @Override
  public void resume() {
    if (!TransactionSynchronizationManager.hasResource(caches)) {
      TransactionSynchronizationManager.bindResource(caches, this);
    }
  }

  @Override
  public void beforeCompletion() {
    unbind(); // with JTA, the rest may come on another thread
  }

  @Override
  public void afterCommit() {
    finish(true);
  }

  /** Also handles evictions that were made in an {@code afterCommit}, and an unknown outcome. */
  @Override
  public void afterCompletion(int status) {
    unbind();
    finish(status != STATUS_ROLLED_BACK);
  }

  private void finish(boolean tell) {
    evicted.forEach(
        (cache, keys) -> {
          if (keys.isEmpty()) {
            cache.clear();
          }
          keys.forEach(cache::evict);
        });
    if (tell && !evicted.isEmpty()) {
      caches.tell(evicted);
    }
    evicted.clear();
  }

  private void unbind() {
    if (equals(TransactionSynchronizationManager.getResource(caches))) {
      TransactionSynchronizationManager.unbindResource(caches);
    }
  }
}
