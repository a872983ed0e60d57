package io.gossip.spring.cache;

import org.springframework.cache.Cache;

/** What the application gets in place of a cache that {@code gossip.cache.names} lists. */
interface ListedCache extends Cache {

  /** Returns the cache that the manager has made. */
  Cache target();
}
