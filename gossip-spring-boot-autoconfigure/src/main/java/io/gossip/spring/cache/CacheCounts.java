package io.gossip.spring.cache;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** What has happened to the listed caches. Thread-safe. */
final class CacheCounts {

  /** Why a cache is cleared although the application has not asked for it. */
  enum Clear {
    /** A key cannot be recognized in another process. */
    KEY,
    /** There were too many evictions to tell each. */
    OVERLOAD,
    /** Never counted: members notice by themselves what they lack. Its meter is part of the API. */
    UNCONFIRMED,
    /** This member may have missed messages. */
    MISSED,
    /** A member that had the cache has failed. */
    FAILURE
  }

  final LongAdder sent = new LongAdder();
  final LongAdder received = new LongAdder();
  final LongAdder lateFills = new LongAdder();
  private final Map<Clear, Long> clears = new ConcurrentHashMap<>();

  void count(Clear reason) {
    clears.merge(reason, 1L, Long::sum);
  }

  long clears(Clear reason) {
    return clears.getOrDefault(reason, 0L);
  }
}
