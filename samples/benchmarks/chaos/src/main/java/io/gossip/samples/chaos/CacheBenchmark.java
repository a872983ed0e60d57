package io.gossip.samples.chaos;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * Measures hits and stale reads of three processes before PostgreSQL, beside caches that are
 * evicted through Redis pub/sub. Each load begins with full caches. It ends with status 1 if a
 * listed cache is stale 2 s after the last write. Needs Debian's packages {@code redis-server} and
 * {@code postgresql}.
 *
 * <pre>{@code
 * mvn -q -DskipTests -pl samples/benchmarks/chaos -am package
 * java -cp 'samples/benchmarks/chaos/target/chaos.jar:samples/benchmarks/chaos/target/peers/*' \
 *     io.gossip.samples.chaos.CacheBenchmark --quiet
 * }</pre>
 */
@CommandLine.Command(name = "CacheBenchmark", showDefaultValues = true)
public final class CacheBenchmark extends Measurement {

  @CommandLine.Option(names = "--load", split = ",", description = "Of ${COMPLETION-CANDIDATES}.")
  List<CacheLoad> loads = new ArrayList<>(List.of(CacheLoad.values()));

  @CommandLine.Option(names = "--seconds", description = "Length of each load.")
  int seconds = 20;

  @CommandLine.Option(names = "--warm-up", description = "Seconds of the warm-up.")
  int warmUp = 30;

  @CommandLine.Option(names = "--quiet", description = "Hide the logs of the instances.")
  boolean quiet;

  private CacheBenchmark() {}

  /** Runs the program; {@code --help} lists the options. */
  public static void main(String[] args) {
    new CacheBenchmark().runAndExit(args);
  }

  @Override
  public Integer call() throws Exception {
    Path versions = Files.createTempFile("versions", null);
    versions.toFile().deleteOnExit();
    try (RedisServer redis = new RedisServer();
        PostgresServer postgres = new PostgresServer()) {
      ItemTable.create(postgres.url());
      List<String> servers =
          List.of(
              "--database=" + postgres.url(), "--redis=" + redis.port(), "--versions=" + versions);
      List<Integer> ports = FreePorts.find(TwoCacheInstance.INSTANCES);
      List<Worker> instances =
          IntStream.range(0, ports.size()).mapToObj(index -> start(index, ports, servers)).toList();
      try {
        return measureAll(instances) ? 0 : 1;
      } finally {
        Worker.killAll(instances);
      }
    }
  }

  private Worker start(int index, List<Integer> ports, List<String> servers) {
    String name = "shop-" + (index + 1);
    String caches = String.join(",", Stream.of(CacheLoad.values()).map(CacheLoad::name).toList());
    List<String> args = new ArrayList<>(servers);
    args.addAll(
        List.of(
            "--spring.application.name=shop",
            "--spring.main.banner-mode=off",
            "--spring.cache.type=caffeine",
            "--spring.cache.cache-names=" + caches,
            "--gossip.cache.names=" + caches,
            "--gossip.cluster-name=chaos",
            "--gossip.node-id=" + name,
            "--gossip.bind.host=127.0.0.1",
            "--gossip.bind.port=" + ports.get(index),
            "--gossip.seeds=127.0.0.1:" + ports.get(0)));
    return new Worker(name, List.of(), TwoCacheInstance.class, args, quiet, words -> {});
  }

  private boolean measureAll(List<Worker> instances) {
    for (CacheLoad load : loads) { // so that the compiler sees all types of keys
      Worker.askAll(instances, "fill " + load);
    }
    run(instances, CacheLoad.HOT_500, warmUp);
    System.out.println(
        "| writes a second, key | reads, writes a second | hits % (Redis) | stale % (Redis) | stale entries after 2 s (Redis) |\n|---|---|---|---|---|");
    boolean fresh = true;
    for (CacheLoad load : loads) {
      fresh &= measure(instances, load);
    }
    return fresh;
  }

  private boolean measure(List<Worker> instances, CacheLoad load) {
    List<List<String>> done = run(instances, load, seconds);
    double reads = (double) sum(done, 0);
    Counts gossip = Counts.of(Worker.askAll(instances, "gossip " + load));
    Counts redis = Counts.of(Worker.askAll(instances, "redis " + load));
    System.out.printf(
        "| %s | %,.0f, %.0f | %.2f (%.2f) | %.3f (%.3f) | %d (%d) |%n",
        load.title(),
        reads / seconds,
        (double) sum(done, 1) / seconds,
        100 - 100 * gossip.misses / reads,
        100 - 100 * redis.misses / reads,
        100 * gossip.staleReads / reads,
        100 * redis.staleReads / reads,
        gossip.staleEntries,
        redis.staleEntries);
    return gossip.staleEntries == 0;
  }

  private static List<List<String>> run(List<Worker> instances, CacheLoad load, int seconds) {
    Worker.askAll(instances, "fill " + load);
    List<List<String>> done = Worker.askAll(instances, "run " + load + " " + seconds);
    ProcessGroup.pause(2_000);
    return done;
  }

  private static long sum(List<List<String>> answers, int column) {
    return answers.stream().mapToLong(words -> Long.parseLong(words.get(column))).sum();
  }

  private record Counts(long misses, long staleReads, long staleEntries) {
    static Counts of(List<List<String>> answers) {
      return new Counts(sum(answers, 0), sum(answers, 1), sum(answers, 2));
    }
  }
}
