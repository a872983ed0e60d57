package io.gossip.spring.cache;

import java.lang.reflect.Method;
import java.util.List;
import javax.cache.Cache;
import javax.cache.configuration.Configuration;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/** The entries of a JCache whose provider keeps them in this process. */
record JCacheStore(Cache<Object, Object> owner) implements LocalStore {

  private static final List<String> LOCAL_PROVIDERS =
      List.of("org.ehcache.", "com.github.benmanes.caffeine.", "org.cache2k.", "org.jsr107.ri.");

  @SuppressWarnings("unchecked") // the type of a key is checked before it is used
  static @Nullable LocalStore of(Object store) {
    return store instanceof Cache<?, ?> cache
            && LOCAL_PROVIDERS.stream().anyMatch(store.getClass().getName()::startsWith)
        ? new JCacheStore((Cache<Object, Object>) cache)
        : null;
  }

  @Override
  public boolean contains(Object key) {
    return canHave(key) && owner.containsKey(key);
  }

  @Override
  public @Nullable Object peek(Object key) {
    return contains(key) ? owner.get(key) : null;
  }

  /** In a cache that writes through, only a clear leaves the database alone. */
  @Override
  public void remove(Object key) {
    if (!contains(key)) {
      return;
    }
    if (writesThrough()) {
      owner.clear();
    } else {
      owner.remove(key);
    }
  }

  @Override
  public void clear() {
    if (!owner.isClosed()) {
      owner.clear();
    }
  }

  @Override
  public boolean mayWaitForLoad() {
    return true; // not every provider tells whether it reads through
  }

  private boolean canHave(Object key) {
    return !owner.isClosed() && configuration().getKeyType().isInstance(key);
  }

  /** Asks by name, because a cache of {@code ehcache.xml} has no {@code CompleteConfiguration}. */
  private boolean writesThrough() {
    Configuration<?, ?> configuration = configuration();
    Method question = ReflectionUtils.findMethod(configuration.getClass(), "isWriteThrough");
    return question == null
        || !question.trySetAccessible()
        || Boolean.TRUE.equals(ReflectionUtils.invokeMethod(question, configuration));
  }

  @SuppressWarnings("unchecked") // a class literal has no type arguments
  private Configuration<?, ?> configuration() {
    return owner.getConfiguration(Configuration.class);
  }
}
