package io.gossip.samples.chaos;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import org.springframework.util.FileSystemUtils;

/**
 * Three {@link CachingInstance}s and the prices that they read. The last one has a host of its own.
 */
final class CachingGroup implements AutoCloseable {

  static final int SIZE = 3;
  static final int FAR = SIZE - 1;
  private static final int FIRST_PORT = 7946;
  private static final long PATIENCE_MICROS = 120_000_000;

  private record Reading(long since, long price) {}

  private record Instance(Child child, Map<Integer, Reading> readings) {}

  private final NamespacePair network;
  private final List<String> settings;
  private final boolean quiet;
  private final Path database;
  private final Map<Integer, Instance> instances = new TreeMap<>();
  private final Queue<Long> contacts = new ConcurrentLinkedQueue<>();
  private long lastPrice;

  CachingGroup(NamespacePair network, List<String> settings, boolean quiet) throws IOException {
    this.network = network;
    this.settings = settings;
    this.quiet = quiet;
    this.database = Files.createTempDirectory("prices");
  }

  /** Starts an instance, and waits until it has read all prices. */
  void start(int index) {
    String name = "shop-" + (index + 1);
    List<String> args = new ArrayList<>(settings);
    args.addAll(
        List.of(
            "--database=" + database,
            "--spring.application.name=shop",
            "--spring.main.banner-mode=off",
            "--gossip.cache.names=prices",
            "--gossip.cluster-name=chaos",
            "--gossip.node-id=" + name,
            "--gossip.security.insecure=true",
            "--gossip.bind.host="
                + (index == FAR ? NamespacePair.FAR_HOST : NamespacePair.NEAR_HOST),
            "--gossip.bind.port=" + (FIRST_PORT + index),
            "--gossip.seeds=" + NamespacePair.NEAR_HOST + ":" + FIRST_PORT));
    Map<Integer, Reading> readings = new ConcurrentHashMap<>();
    Child child =
        Child.start(
            name,
            network.prefix(index == FAR),
            CachingInstance.class,
            args,
            quiet,
            words -> {
              if (words.get(0).equals(CachingInstance.PRICE)) {
                readings.put(
                    Integer.valueOf(words.get(2)),
                    new Reading(Long.parseLong(words.get(1)), Long.parseLong(words.get(3))));
              } else if (words.get(0).equals(CachingInstance.CONTACT)) {
                contacts.add(Long.valueOf(words.get(1)));
              }
            });
    instances.put(index, new Instance(child, readings));
    if (!await(() -> readings.size() == CachingInstance.ITEMS)) {
      throw new IllegalStateException(name + " has not started");
    }
  }

  Child child(int index) {
    return Objects.requireNonNull(instances.get(index)).child;
  }

  /** Returns the process of an instance that is about to end. Its reads no longer count. */
  Child remove(int index) {
    return Objects.requireNonNull(instances.remove(index)).child;
  }

  /** Lets an instance change a price, and waits until the database has it. */
  void change(int index, int item) {
    long price = ++lastPrice;
    child(index).tell(item + " " + price);
    if (!await(() -> CachingInstance.stored(database, item) == price)) {
      throw new IllegalStateException(child(index).name() + " has not changed the price");
    }
  }

  /** Returns how many of the prices that the instances have read last differ from the database. */
  long stale() {
    return instances.values().stream()
        .flatMap(instance -> instance.readings.entrySet().stream())
        .filter(read -> read.getValue().price != CachingInstance.stored(database, read.getKey()))
        .count();
  }

  /** Returns the time from which all reads were right; empty if some are stale for two minutes. */
  OptionalLong awaitFresh() {
    await(() -> stale() == 0);
    ProcessGroup.pause(3_000); // an old price that comes back counts, too
    return stale() > 0
        ? OptionalLong.empty()
        : instances.values().stream()
            .flatMap(instance -> instance.readings.values().stream())
            .mapToLong(Reading::since)
            .max();
  }

  /** Returns when the first instance found another one after this time; this time if none did. */
  long firstContact(long after) {
    return contacts.stream().filter(time -> time >= after).min(Long::compare).orElse(after);
  }

  private boolean await(BooleanSupplier condition) {
    long deadline = Line.now() + PATIENCE_MICROS;
    while (!condition.getAsBoolean()) {
      for (Instance instance : instances.values()) {
        if (!instance.child.isAlive()) {
          throw new IllegalStateException(
              instance.child.name() + " has ended; run without --quiet to see why");
        }
      }
      if (Line.now() > deadline) {
        return false;
      }
      ProcessGroup.pause(5);
    }
    return true;
  }

  @Override
  public void close() throws IOException {
    instances.values().forEach(instance -> instance.child.kill());
    instances.values().forEach(instance -> instance.child.awaitEnd(60));
    FileSystemUtils.deleteRecursively(database);
  }
}
