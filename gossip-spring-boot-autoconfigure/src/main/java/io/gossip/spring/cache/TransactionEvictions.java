package io.gossip.spring.cache;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The evictions of one transaction. Other members are told after the commit, because they would
 * load the old row again before it. For the same reason the keys are evicted here a second time.
 * Both also happen after a rollback: data may have changed outside the transaction, and it may have
 * cached what it had written.
 */
final class TransactionEvictions implements TransactionSynchronization {

  /** The most keys of a cache that are remembered. More become a clear. */
  static final int MAX_KEYS = EvictionSender.MOST_KEYS;

  private static final Logger log = LoggerFactory.getLogger(TransactionEvictions.class);

  private final SharedCaches caches;

  /**
   * The keys of a cache, with the values that {@code @CachePut} has given them. No keys stand for
   * the whole cache.
   */
  private record Changes(LocalCache cache, Map<Object, @Nullable Object> keys) {}

  private final Map<CacheState, Changes> evicted = new LinkedHashMap<>();

  private TransactionEvictions(SharedCaches caches) {
    this.caches = caches;
  }

  /**
   * Adds an eviction to the transaction of this thread, and returns whether there is one.
   *
   * @param key {@code null} for the whole cache
   */
  static boolean defer(
      SharedCaches caches, LocalCache cache, @Nullable Object key, @Nullable Object value) {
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
    current.add(cache, key, value);
    return true;
  }

  private void add(LocalCache cache, @Nullable Object key, @Nullable Object value) {
    boolean isFirst = !evicted.containsKey(cache.state);
    Map<Object, @Nullable Object> keys =
        evicted.computeIfAbsent(cache.state, state -> new Changes(cache, new LinkedHashMap<>()))
            .keys;
    if (key == null) {
      keys.clear();
    } else if (keys.size() == MAX_KEYS) {
      caches.sender().overloaded(cache.name);
      keys.clear();
    } else if (isFirst || !keys.isEmpty()) {
      keys.put(key, value);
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
  public void savepointRollback(Object savepoint) {
    evicted.values().forEach(each -> each.keys.replaceAll((key, value) -> null));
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
    finish(status == STATUS_COMMITTED);
  }

  private void finish(boolean isCommitted) {
    List<Changes> all = List.copyOf(evicted.values());
    evicted.clear();
    for (Changes each : all) {
      try {
        if (each.keys.isEmpty()) {
          each.cache.clearAgain();
        }
        each.keys.forEach((key, value) -> each.cache.evictAgain(key, isCommitted ? value : null));
      } catch (
          RuntimeException e) { // of a second level; the application has not asked for this call
        log.warn(
            "Cache '{}' has failed to evict after a transaction, and may keep stale values",
            each.cache.name,
            e);
        caches.apply(caches.eviction(each.cache.name, each.keys.keySet()));
      }
    }
    if (!all.isEmpty()) {
      caches
          .sender()
          .send(
              all.stream()
                  .map(each -> caches.eviction(each.cache.name, each.keys.keySet()))
                  .toList());
    }
  }

  private void unbind() {
    if (equals(TransactionSynchronizationManager.getResource(caches))) {
      TransactionSynchronizationManager.unbindResource(caches);
    }
  }
}
