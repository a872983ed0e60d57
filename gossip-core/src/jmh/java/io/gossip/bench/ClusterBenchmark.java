package io.gossip.bench;

import com.sun.management.OperatingSystemMXBean;
import io.gossip.GossipNode;
import io.gossip.membership.NodeId;
import io.gossip.swim.SwimStats.Counter;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Measures how long it takes until all nodes of a cluster know of a change, with real nodes in one
 * process on loopback. Prints the results beside the targets, with OK or MISS, and fails only if it
 * cannot measure.
 */
public final class ClusterBenchmark {

  private static final Duration SHORT = Duration.ofSeconds(15);
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final int REST_SECONDS = 60;

  private final int members;
  private final int rounds;
  private final Cluster cluster = new Cluster(InetAddress.getLoopbackAddress());
  private final Table table = new Table();
  private int threadsBefore;

  private ClusterBenchmark(int members, int rounds) {
    this.members = members;
    this.rounds = rounds;
  }

  /**
   * Arguments: {@code --members 64 --rounds 5 --only
   * changes,rest,messages,deaths,pauses,knowledge,silent --encrypted true --signed true --tls
   * true}. The part {@code kills} is the half of {@code deaths} that kills processes.
   */
  public static void main(String[] args) {
    int members = 64;
    int rounds = 5;
    List<String> parts =
        List.of("changes", "rest", "messages", "deaths", "pauses", "knowledge", "silent");
    for (int i = 0; i < args.length; i += 2) {
      String value = i + 1 < args.length ? args[i + 1] : "";
      switch (args[i]) {
        case "--members" -> members = Integer.parseInt(value);
        case "--rounds" -> rounds = Integer.parseInt(value);
        case "--encrypted" -> System.setProperty(ChildNode.ENCRYPTED, value);
        case "--signed" -> System.setProperty(ChildNode.SIGNED, value);
        case "--tls" -> {
          if (Boolean.parseBoolean(value)) {
            BenchmarkTls.make();
          }
        }
        case "--only" -> parts = Arrays.asList(value.split(",", -1));
        default -> throw new IllegalArgumentException("unknown argument " + args[i]);
      }
    }
    new ClusterBenchmark(members, rounds).run(parts);
    System.exit(0); // does not wait for threads of nodes
  }

  private void run(List<String> parts) {
    System.out.printf(
        "%s, %d cores, JDK %s, %d members, %d rounds%n",
        LocalDate.now(),
        Runtime.getRuntime().availableProcessors(),
        Runtime.version(),
        members,
        rounds);
    threadsBefore = ManagementFactory.getThreadMXBean().getThreadCount();
    try (cluster) {
      begin();
      if (parts.contains("changes")) {
        changes();
      }
      if (parts.contains("rest")) {
        rest();
      }
      if (parts.contains("messages")) {
        messages();
      }
      if (parts.contains("deaths")) {
        stopped();
      }
      if (parts.contains("deaths") || parts.contains("kills")) {
        killed();
      }
      if (parts.contains("pauses")) {
        paused(2);
        paused(5);
      }
      if (parts.contains("knowledge")) {
        new KnowledgeBenchmark(cluster, table, rounds).run();
      }
      table.value("wrong deaths in all of this", cluster.wrongDeaths(), "", 0);
      cluster.describeWrongDeaths().forEach(System.out::println);
    }
    if (parts.contains("silent")) {
      silent();
    }
    System.out.println();
    System.out.println(table);
  }

  private void say(String text) {
    System.out.println(text);
  }

  private void begin() {
    say("start of " + members + " nodes, one after the other");
    List<Double> starts = new ArrayList<>();
    long begin = System.nanoTime();
    for (int i = 0; i < members; i++) {
      starts.add(cluster.add());
    }
    double took = cluster.await(begin, LONG, node -> node.members().members().size() == members);
    say("  first start " + starts.get(0) + " s, all know all after " + took + " s");
    cluster.settle(members);
    table.times("start() of the first node in a process", starts.subList(0, 1));
    table.times("start() of a further node", starts.subList(1, starts.size()));
    table.times("all members started at once know all", List.of(took));
  }

  private void changes() {
    List<Double> newcomers = new ArrayList<>();
    List<Double> changes = new ArrayList<>();
    List<Double> leaves = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      GossipNode node = cluster.newNode();
      long begin = System.nanoTime();
      node.start();
      cluster.admit(node);
      newcomers.add(
          cluster.await(
              begin,
              SHORT,
              other ->
                  Cluster.has(other, node.id())
                      && other.members().members().size() == members + 1));
      cluster.settle(members + 1);
      changes.add(change(round));
      cluster.settle(members + 1);
      leaves.add(leave(node));
      cluster.settle(members);
      say("newcomer " + newcomers + " s, change " + changes + " s, leave " + leaves + " s");
    }
    table.times("newcomer known to all", newcomers, 0.015);
    table.times("metadata change known to all", changes, 0.015);
    table.times("graceful leave known to all", leaves, 0.1);
  }

  private void messages() {
    Map<NodeId, String> latest = new ConcurrentHashMap<>();
    cluster
        .nodes()
        .forEach(
            node -> node.messages().subscribe(message -> latest.put(node.id(), message.name())));
    Set<GossipNode> publishers = new HashSet<>();
    List<Double> firsts = new ArrayList<>();
    List<Double> times = new ArrayList<>();
    for (int round = 0; times.size() < rounds; round++) {
      String name = "round-" + round;
      GossipNode publisher = cluster.nodes().get(round * 7 % members);
      long begin = System.nanoTime();
      publisher.messages().publish(name, new byte[240]);
      double took = cluster.await(begin, SHORT, node -> name.equals(latest.get(node.id())));
      (publishers.add(publisher) ? firsts : times).add(took);
      Cluster.pause(200);
    }
    say("message " + times + " s");
    table.times("first message of a publisher at the listeners of all", firsts);
    table.times("further message at the listeners of all", times, 0.015);
  }

  private double change(int round) {
    GossipNode changing = cluster.nodes().get(round * 7 % members);
    String value = "round " + round;
    long begin = System.nanoTime();
    changing.put("weight", value);
    return cluster.await(begin, SHORT, other -> Cluster.has(other, changing.id(), "weight", value));
  }

  private double leave(GossipNode node) {
    cluster.release(node);
    cluster.expectDeath(node.id());
    long begin = System.nanoTime();
    node.leave();
    double took = cluster.await(begin, SHORT, other -> !Cluster.has(other, node.id()));
    node.close();
    return took;
  }

  /** Measures nodes in this process whose sockets close although they have not left. */
  private void stopped() {
    List<Double> times = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      GossipNode node = cluster.newNode();
      node.start();
      cluster.admit(node);
      cluster.settle(members + 1);
      Cluster.pause(3_000);
      cluster.release(node);
      cluster.expectDeath(node.id());
      long begin = System.nanoTime();
      node.stop();
      times.add(cluster.await(begin, LONG, other -> !Cluster.has(other, node.id())));
      say("stopped node: " + times + " s, " + cluster.describeDetection(node.id(), begin));
      cluster.settle(members);
    }
    table.times("stopped node (sockets closed) removed by all", times, 0.5);
  }

  /** Measures nodes in separate processes that the kernel kills. */
  private void killed() {
    List<Double> times = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      try (ChildNode child = newChild("killed-" + round)) {
        cluster.settle(members + 1);
        cluster.expectDeath(child.id());
        long begin = System.nanoTime();
        child.kill();
        times.add(cluster.await(begin, LONG, other -> !Cluster.has(other, child.id())));
        say(
            "killed process: "
                + times.get(round)
                + " s, "
                + cluster.describeDetection(child.id(), begin));
      }
    }
    cluster.settle(members);
    table.times("killed process (kill -9) removed by all", times, 0.075);
  }

  private void paused(int seconds) {
    int before = cluster.wrongDeaths();
    try (ChildNode child = newChild("paused-" + seconds)) {
      cluster.settle(members + 1);
      Cluster.pause(3_000);
      child.signal("STOP");
      long begin = System.nanoTime();
      Cluster.pause(seconds * 1_000L);
      child.signal("CONT");
      Cluster.pause(10_000);
      say("paused for " + seconds + " s: " + cluster.describeDetection(child.id(), begin));
      int deaths = cluster.wrongDeaths() - before + child.deaths();
      table.value("wrong deaths, a process stopped for " + seconds + " s", deaths, "", 0);
      cluster.expectDeath(child.id());
    }
    cluster.await(System.nanoTime(), LONG, other -> other.members().members().size() == members);
    cluster.settle(members);
  }

  private ChildNode newChild(String name) {
    return new ChildNode(
        name, InetAddress.getLoopbackAddress().getHostAddress(), cluster.seeds(), List.of());
  }

  /** Measures traffic, CPU and threads for a minute without changes. */
  private void rest() {
    // Until listeners' threads have ended and the compiler has little left to do.
    Cluster.pause(15_000);
    OperatingSystemMXBean system =
        (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    Map<Counter, Long> before = counters();
    long cpuBefore = system.getProcessCpuTime();
    long begin = System.nanoTime();
    Cluster.pause(REST_SECONDS * 1_000L);
    double took = Cluster.seconds(begin, System.nanoTime());
    double cpu = (system.getProcessCpuTime() - cpuBefore) / 1e9;
    Map<Counter, Long> after = counters();
    after.replaceAll((counter, count) -> count - before.get(counter));
    double share = took * members;
    say("at rest, for each member and second:");
    after.forEach((counter, count) -> {
      if (count != 0) {
        System.out.printf("  %s %.3f%n", counter, count / share);
      }
    });
    double bytes = after.get(Counter.DATAGRAM_BYTES_SENT) + after.get(Counter.FRAME_BYTES_SENT);
    double packets = after.get(Counter.DATAGRAMS_SENT) + after.get(Counter.FRAMES_SENT);
    int threads = ManagementFactory.getThreadMXBean().getThreadCount() - threadsBefore;
    table.value("at rest, sent per member", bytes / share, "B/s", 150);
    table.value("at rest, sent per member", packets / share, "packets/s");
    table.value("CPU per member, of one core", 100 * cpu / share, "%", 0.05);
    table.value("threads per member", (double) threads / members, "", 3);
  }

  private Map<Counter, Long> counters() {
    Map<Counter, Long> sums = new EnumMap<>(Counter.class);
    for (Counter counter : Counter.values()) {
      long sum = 0;
      for (GossipNode node : cluster.nodes()) {
        sum += node.stats().count(counter);
      }
      sums.put(counter, sum);
    }
    return sums;
  }

  private void silent() {
    String what = "silent host (all its packets dropped) removed by all";
    String problem = TwoHosts.problem();
    if (problem != null) {
      table.skipped(what, problem, "≤ 6 s");
      return;
    }
    say("silent host, in network namespaces");
    table.times(what, SilentHost.measure(members, rounds), 6);
  }
}
