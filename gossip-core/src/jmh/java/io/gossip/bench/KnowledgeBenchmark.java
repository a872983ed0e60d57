package io.gossip.bench;

import io.gossip.GossipNode;
import io.gossip.membership.NodeId;
import io.gossip.revocation.Revocation;
import io.gossip.swim.SwimStats;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** The part of {@link ClusterBenchmark} for settings, revocations and numbers. */
record KnowledgeBenchmark(Cluster cluster, Table table, int rounds) {
  private static final Duration LONGEST = Duration.ofSeconds(15);
  private static final int KEYS = 1_000;

  void run() {
    measure(
        "setting at all",
        0.5,
        round -> any(round).settings().set("limit", "" + round),
        (node, round) -> ("" + round).equals(node.settings().values().get("limit")));
    measure(
        "revocation in force at all",
        1,
        round -> any(round).revocations().revoke(Revocation.member("gone-" + round, Instant.MAX)),
        (node, round) -> node.revocations().list().find(new NodeId("gone-" + round)).isPresent());
    setNumbers(1);
    Cluster.pause(5_000);
    long bytes = bytes();
    long begin = System.nanoTime();
    measure(
        "four numbers of each member change: all sums within 0.4 %",
        2,
        round -> setNumbers(value(round)),
        (node, round) ->
            Math.abs(node.numbers().of("d").sum() / cluster.nodes().size() / value(round) - 1)
                < 0.004);
    table.value(
        "with numbers, sent per member",
        (bytes() - bytes) / Cluster.seconds(begin, System.nanoTime()) / cluster.nodes().size(),
        "B/s",
        2_000);
    fetchFullTable();
  }

  private void fetchFullTable() {
    Map<String, @Nullable String> values = new TreeMap<>();
    for (int i = 1; i < KEYS; i++) {
      values.put("key" + i, "v".repeat(250));
    }
    any(0).settings().update(values);
    cluster.await(
        System.nanoTime(), Duration.ofMinutes(3), node -> node.settings().values().size() == KEYS);
    List<Double> seconds = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      try (GossipNode newcomer = cluster.newNode()) {
        cluster.expectDeath(newcomer.id());
        long begin = System.nanoTime();
        newcomer.start();
        newcomer.settings().fetch().toCompletableFuture().join();
        seconds.add(
            newcomer.settings().values().size() == KEYS
                ? Cluster.seconds(begin, System.nanoTime())
                : Double.POSITIVE_INFINITY);
      }
    }
    table.times("a newcomer has 1,000 settings", seconds, 2);
  }

  private void measure(
      String what, double target, IntConsumer change, BiPredicate<GossipNode, Integer> knows) {
    List<Double> times = new ArrayList<>();
    for (int i = 0; i < rounds; i++) {
      int round = i;
      long begin = System.nanoTime();
      change.accept(round);
      times.add(cluster.await(begin, LONGEST, node -> knows.test(node, round)));
      Cluster.pause(round * 137L % 1_000); // so that changes fall anywhere in a round of numbers
    }
    table.times(what, times, target);
  }

  private GossipNode any(int round) {
    return cluster.nodes().get(round * 7 % cluster.nodes().size());
  }

  private static double value(int round) {
    return round % 2 == 0 ? 4_711 : 17.3;
  }

  private void setNumbers(double value) {
    cluster
        .nodes()
        .forEach(
            node -> List.of("a", "b", "c", "d").forEach(name -> node.numbers().set(name, value)));
  }

  private long bytes() {
    return cluster.nodes().stream()
        .mapToLong(node -> node.stats().count(SwimStats.Counter.DATAGRAM_BYTES_SENT))
        .sum();
  }
}
