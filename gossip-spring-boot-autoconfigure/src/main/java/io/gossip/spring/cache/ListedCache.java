package io.gossip.spring.cache;

import org.springframework.cache.Cache;

/** What the application gets in place of a cache that {@code gossip.cache.names} lists. */
interface ListedCache extends Cache {

  /** Returns the cache of this process that stands behind it. */
  LocalCache local();

  /** Returns the cache that the manager has made. */
  default Cache target() {
    return local().target;
  }
}
