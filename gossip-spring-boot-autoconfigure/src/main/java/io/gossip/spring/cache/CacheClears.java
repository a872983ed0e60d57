package io.gossip.spring.cache;

import io.gossip.membership.Member;
import io.gossip.membership.OneLine;
import io.gossip.swim.TokenBucket;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Clears the caches for which an eviction may be lost: all, or those that some members have. */
final class CacheClears {

  /** The key of a member's state that says which caches it has. */
  static final String STATE_KEY = "gossip.caches";

  private static final int MAX_ANNOUNCED = 32;
  private static final String ANY = "*";
  private static final Logger log = LoggerFactory.getLogger(CacheClears.class);

  private final SharedCaches caches;
  private final TokenBucket logLines = new TokenBucket(10, 1.0 / 6);
  private final long createdAt;

  CacheClears(SharedCaches caches) {
    this.caches = caches;
    this.createdAt = caches.clock.getAsLong();
  }

  /** Returns the value for {@link #STATE_KEY}: a short hash of each name, as the state is small. */
  static String announcement(Set<String> names) {
    return names.size() > MAX_ANNOUNCED || names.stream().anyMatch(SharedCaches::isPattern)
        ? ANY
        : names.stream().map(CacheClears::hash).collect(Collectors.joining(","));
  }

  void clearAll(CacheCounts.Clear reason, String why) {
    clear(ANY, reason, why);
  }

  void clearOf(Collection<Member> members, String why) {
    clear(
        members.stream()
            .map(member -> member.state().getOrDefault(STATE_KEY, ""))
            .collect(Collectors.joining(",")),
        CacheCounts.Clear.FAILURE,
        why);
  }

  private synchronized void clear(String announced, CacheCounts.Clear reason, String why) {
    List<String> names =
        caches.inUse().stream()
            .filter(name -> announced.contains(ANY) || announced.contains(hash(name)))
            .sorted()
            .toList();
    for (String name : names) {
      caches.applyWithoutWaiting(Eviction.clear(name));
      caches.counts().count(reason);
    }
    if (!names.isEmpty() && logLines.take(caches.clock.getAsLong() - createdAt, 1)) {
      log.info(
          "{}. Cleared the caches {}",
          why,
          names.size() > MAX_ANNOUNCED
              ? "of " + SharedCaches.PROPERTY
              : OneLine.of(names.toString()));
    }
  }

  private static String hash(String name) {
    return HexFormat.of().toHexDigits((short) name.hashCode());
  }
}
