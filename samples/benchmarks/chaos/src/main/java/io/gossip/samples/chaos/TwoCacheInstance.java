package io.gossip.samples.chaos;

import io.gossip.GossipNode;
import io.gossip.membership.MemberStatus;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/**
 * An application that reads and writes its share of a {@link CacheLoad} through {@link CachePairs}.
 * Its commands are {@code fill LOAD}, {@code run LOAD SECONDS}, and for the counts {@code gossip
 * LOAD} and {@code redis LOAD}.
 */
@EnableAutoConfiguration
@EnableCaching
public class TwoCacheInstance {

  static final int INSTANCES = 3;
  private static final int READERS = 4;
  private static final int WRITERS = 4;

  /**
   * Starts the application; it needs {@code --database}, {@code --redis} and {@code --versions}.
   */
  public static void main(String[] args) throws Exception {
    Worker.begin();
    ConfigurableApplicationContext context =
        new SpringApplicationBuilder(TwoCacheInstance.class).web(WebApplicationType.NONE).run(args);
    Environment settings = context.getEnvironment();
    CachePairs caches =
        new CachePairs(
            context.getBean("cacheManager", CacheManager.class),
            settings.getRequiredProperty("redis", Integer.class),
            new CommittedVersions(Path.of(settings.getRequiredProperty("versions"))));
    List<ItemTable> tables = new ArrayList<>();
    while (tables.size() < READERS + WRITERS) {
      tables.add(new ItemTable(settings.getRequiredProperty("database")));
    }
    GossipNode node = context.getBean(GossipNode.class);
    Wait.until("all have joined", () -> node.members().count(MemberStatus.ALIVE) == INSTANCES);
    Worker.serve(words -> {
      CacheLoad load = CacheLoad.valueOf(words.get(1));
      return switch (words.get(0)) {
        case "fill" -> {
          caches.of(load).gossip().fill();
          caches.of(load).redis().fill();
          yield List.of();
        }
        case "run" -> run(caches, tables, load, Integer.parseInt(words.get(2)));
        case "gossip" -> caches.of(load).gossip().counts();
        case "redis" -> caches.of(load).redis().counts();
        default -> throw new IllegalArgumentException("Unknown command " + words);
      };
    });
  }

  /** Returns the numbers of reads and writes. */
  private static List<Long> run(
      CachePairs caches, List<ItemTable> tables, CacheLoad load, int seconds) {
    CompletableFuture<Long> reads =
        start(
            tables.subList(0, READERS),
            CacheLoad.READS_PER_SECOND,
            seconds,
            table -> caches.read(load, table));
    CompletableFuture<Long> writes =
        start(
            tables.subList(READERS, tables.size()),
            load.writesPerSecond,
            seconds,
            table -> caches.write(load, table));
    return List.of(reads.join(), writes.join());
  }

  /** Starts a thread for each connection, and counts the actions of all. */
  private static CompletableFuture<Long> start(
      List<ItemTable> tables, int clusterRate, int seconds, Consumer<ItemTable> action) {
    double rate = (double) clusterRate / INSTANCES / tables.size();
    CompletableFuture<Long> total = CompletableFuture.completedFuture(0L);
    for (ItemTable table : tables) {
      CompletableFuture<Long> count =
          CompletableFuture.supplyAsync(
              () -> repeat(rate, seconds, () -> action.accept(table)),
              task -> new Thread(task).start());
      total = total.thenCombine(count, Long::sum);
    }
    return total;
  }

  /** Repeats at random times, so that reads and writes do not fall into step. */
  private static long repeat(double perSecond, int seconds, Runnable action) {
    long due = System.nanoTime();
    long end = due + seconds * 1_000_000_000L;
    for (long count = 0; ; count++) {
      due += (long) (ThreadLocalRandom.current().nextExponential() * 1e9 / perSecond);
      if (due - end > 0 || System.nanoTime() - end > 0) {
        return count;
      }
      Wait.untilNanoTime(due);
      action.run();
    }
  }
}
