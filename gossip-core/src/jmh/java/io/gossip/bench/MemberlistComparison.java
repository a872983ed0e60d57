package io.gossip.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Measures this engine and HashiCorp's memberlist in turn, each with its default settings for a
 * LAN. 63 members share a new process, and one more is on a host that can vanish.
 */
public final class MemberlistComparison {
  private static final int MEMBERS = 63;
  private static final String GO_LIBRARIES = "/usr/share/gocode";
  private static final int REST_SECONDS = 40;
  private static final int WARMING_STARTS = 20;

  private final int rounds;
  private final boolean isEncrypted;
  private final TwoHosts hosts;
  private final Table table = new Table();
  private final Map<String, List<String>> programs = new LinkedHashMap<>();

  private MemberlistComparison(int rounds, boolean isEncrypted, TwoHosts hosts, Path memberlist) {
    this.rounds = rounds;
    this.isEncrypted = isEncrypted;
    this.hosts = hosts;
    programs.put("gossip", ChildNode.java(MemberProcess.class));
    programs.put("memberlist", List.of(memberlist.toString()));
  }

  /** The arguments are the number of rounds, and whether members encrypt. */
  public static void main(String[] args) throws IOException, InterruptedException {
    Path memberlist = Path.of("target", "memberlist").toAbsolutePath();
    String problem =
        build(memberlist)
            ? TwoHosts.problem()
            : "it needs Debian's golang-go and golang-github-hashicorp-memberlist-dev";
    if (problem != null) {
      System.out.println("The comparison with memberlist is skipped: " + problem);
      return;
    }
    try (TwoHosts hosts = new TwoHosts()) {
      hosts.open();
      MemberlistComparison comparison =
          new MemberlistComparison(
              Integer.parseInt(args[0]), Boolean.parseBoolean(args[1]), hosts, memberlist);
      comparison.measureStarts();
      comparison.measureRunningClusters();
      System.out.println(comparison.table);
    }
  }

  private static boolean build(Path program) throws InterruptedException {
    ProcessBuilder go =
        new ProcessBuilder("go", "build", "-o", program.toString(), "src/jmh/go/members.go")
            .inheritIO();
    go.environment().putAll(Map.of("GO111MODULE", "off", "GOPATH", GO_LIBRARIES));
    try {
      return go.start().waitFor() == 0;
    } catch (IOException e) {
      System.out.println(e.getMessage());
      return false;
    }
  }

  private void measureStarts() throws IOException {
    for (String product : programs.keySet()) {
      List<Double> times = new ArrayList<>();
      for (int round = 0; round < rounds; round++) {
        try (Members members = startCluster(product)) {
          times.add(members.awaitSize(MEMBERS));
        }
      }
      System.out.println(product + " starts: " + times);
      table.times(product + ": all start at one seed in a new process, until all know all", times);
      try (Members members = startCluster(product)) {
        measureWarmStarts(members);
      }
    }
  }

  /** A process with a compiler is warmed first. Traffic is measured while no other cluster runs. */
  private void measureWarmStarts(Members members) throws IOException {
    int warming = members.product.equals("gossip") ? WARMING_STARTS : 0;
    List<Double> times = new ArrayList<>();
    for (int round = 0; round < warming + rounds; round++) {
      members.ask("again");
      times.add(members.awaitSize(MEMBERS));
    }
    System.out.println(members.product + " starts again: " + times);
    table.times(
        members.product + ": the same in a warm process", times.subList(warming, times.size()));

    Cluster.pause(REST_SECONDS * 1_000L);
    long before = members.bytesOnLoopback();
    Cluster.pause(REST_SECONDS * 1_000L);
    double sent = members.bytesOnLoopback() - before;
    table.value(
        members.product + ": sent by each member at rest", sent / REST_SECONDS / MEMBERS, "B/s");
    table.value(
        members.product + ": live heap of each member",
        Long.parseLong(members.ask("heap")) / 1e6,
        "MB");
  }

  /**
   * Both clusters run at the same time, so that a change in the speed of the machine affects both.
   */
  private void measureRunningClusters() throws IOException {
    long began = System.nanoTime();
    try (Members ours = startCluster("gossip");
        Members theirs = startCluster("memberlist")) {
      List<Members> both = List.of(ours, theirs);
      measureRest(both, began, 30);
      measureRest(both, began, 300);
      measureVanishing(both);
    }
  }

  private void measureRest(List<Members> clusters, long began, int fromSecond) {
    Cluster.pause(fromSecond * 1_000L - (System.nanoTime() - began) / 1_000_000);
    List<Double> before = clusters.stream().map(Members::cpuSeconds).toList();
    Cluster.pause(REST_SECONDS * 1_000L);
    for (int i = 0; i < clusters.size(); i++) {
      double used = clusters.get(i).cpuSeconds() - before.get(i);
      table.value(
          clusters.get(i).product + ": CPU of each member from second " + fromSecond + " on",
          100 * used / REST_SECONDS / MEMBERS,
          "%");
    }
  }

  private void measureVanishing(List<Members> clusters) throws IOException {
    for (Members cluster : clusters) {
      List<Double> times = new ArrayList<>();
      for (int round = 0; round < rounds; round++) {
        List<String> arguments =
            List.of("vanishing" + round, TwoHosts.RIGHT, "1", "" + isEncrypted, cluster.seed);
        try (Members victim = start(cluster.product, hosts.onRight(), arguments)) {
          victim.awaitSize(MEMBERS + 1);
          cluster.awaitSize(MEMBERS + 1);
          Cluster.pause(ThreadLocalRandom.current().nextLong(2_000, 3_000));
          hosts.isolate(true);
          long since = System.nanoTime();
          cluster.awaitSize(MEMBERS);
          times.add(Cluster.seconds(since, System.nanoTime()));
        }
        hosts.isolate(false);
      }
      System.out.println(cluster.product + " removes: " + times);
      table.times(cluster.product + ": a vanished host is removed by all", times);
    }
  }

  private Members startCluster(String product) throws IOException {
    return start(
        product, hosts.onLeft(), List.of("member", TwoHosts.LEFT, "" + MEMBERS, "" + isEncrypted));
  }

  private Members start(String product, List<String> host, List<String> arguments)
      throws IOException {
    return new Members(
        product, Stream.of(host, programs.get(product), arguments).flatMap(List::stream).toList());
  }

  /** A running {@link MemberProcess}, or its counterpart in Go. */
  private static final class Members implements AutoCloseable {
    private static final int LONGEST_WAIT_MINUTES = 3;

    final String product;
    final String seed;
    private final Process process;

    Members(String product, List<String> command) throws IOException {
      this.product = product;
      this.process =
          new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
      this.seed = nextLine();
    }

    /** Waits until all views have this size, and returns the seconds since the start. */
    double awaitSize(int size) throws IOException {
      return Double.parseDouble(ask(String.valueOf(size)));
    }

    String ask(String line) throws IOException {
      process.outputWriter(UTF_8).append(line + "\n").flush();
      return nextLine();
    }

    /** Returns the bytes that the members of its host have sent each other, with IP headers. */
    long bytesOnLoopback() throws IOException {
      for (String line : Files.readAllLines(Path.of("/proc", "" + process.pid(), "net", "dev"))) {
        String[] columns = line.strip().split("[:\\s]+", -1);
        if (columns[0].equals("lo")) {
          return Long.parseLong(columns[1]);
        }
      }
      throw new IllegalStateException("the host of " + product + " has no loopback interface");
    }

    double cpuSeconds() {
      return process.info().totalCpuDuration().orElseThrow().toNanos() / 1e9;
    }

    private String nextLine() {
      return CompletableFuture.supplyAsync(() -> process.inputReader(UTF_8).lines().findFirst())
          .orTimeout(LONGEST_WAIT_MINUTES, TimeUnit.MINUTES)
          .join()
          .orElseThrow(() -> new IllegalStateException("the process of " + product + " has ended"));
    }

    @Override
    public void close() {
      process.destroyForcibly().onExit().join();
    }
  }
}
