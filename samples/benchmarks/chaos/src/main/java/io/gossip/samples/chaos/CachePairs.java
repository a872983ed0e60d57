package io.gossip.samples.chaos;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCacheManager;

/**
 * Two Caffeine caches for each load: one evicted through gossip, and one through Redis pub/sub.
 * Each read and write goes to both, in a random order, so that neither has a lead.
 */
final class CachePairs {

  private final long process = ProcessHandle.current().pid();
  private final Map<String, Pair> pairs = new TreeMap<>();
  private final CommittedVersions committed;
  private final RedisChannel channel;

  record Pair(MeasuredCache gossip, MeasuredCache redis) {}

  CachePairs(CacheManager listed, int redisPort, CommittedVersions committed) {
    this.committed = committed;
    CacheManager plain = new CaffeineCacheManager();
    for (CacheLoad load : CacheLoad.values()) {
      pairs.put(
          load.name(),
          new Pair(
              new MeasuredCache(listed, load, committed),
              new MeasuredCache(plain, load, committed)));
    }
    channel = new RedisChannel(redisPort, this::receive);
  }

  Pair of(CacheLoad load) {
    return Objects.requireNonNull(pairs.get(load.name()));
  }

  void read(CacheLoad load, ItemTable table) {
    int row = CacheLoad.rowToRead();
    inRandomOrder(() -> of(load).gossip.read(row, table), () -> of(load).redis.read(row, table));
  }

  void write(CacheLoad load, ItemTable table) {
    int row = load.rowToWrite();
    committed.raise(row, table.change(row));
    inRandomOrder(
        () -> of(load).gossip.evict(row),
        () -> {
          of(load).redis.evict(row);
          channel.publish((process + " " + load + " " + row).getBytes(StandardCharsets.UTF_8));
        });
  }

  private void receive(byte[] eviction) {
    List<String> words = Line.words(new String(eviction, StandardCharsets.UTF_8));
    if (Long.parseLong(words.get(0)) != process) {
      of(CacheLoad.valueOf(words.get(1))).redis.evict(Integer.parseInt(words.get(2)));
    }
  }

  private static void inRandomOrder(Runnable one, Runnable other) {
    if (ThreadLocalRandom.current().nextBoolean()) {
      one.run();
      other.run();
    } else {
      other.run();
      one.run();
    }
  }
}
