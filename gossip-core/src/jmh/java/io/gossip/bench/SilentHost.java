package io.gossip.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Measures how long a cluster keeps a member whose host has vanished. The cluster runs on the left
 * one of {@link TwoHosts}, in a process that runs {@link #main}.
 */
final class SilentHost {

  private static final String RESULT = "silent ";

  private SilentHost() {}

  /**
   * Returns the seconds from the cut until no member had the silent one in its view, once for each
   * round.
   */
  static List<Double> measure(int members, int rounds) {
    List<Double> seconds = new ArrayList<>();
    try (TwoHosts namespaces = new TwoHosts()) {
      namespaces.open();
      List<String> command = new ArrayList<>(namespaces.onLeft());
      command.addAll(ChildNode.java(SilentHost.class));
      command.addAll(List.of(String.valueOf(members), String.valueOf(rounds), namespaces.name()));
      Process process =
          new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
      try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
          if (line.startsWith(RESULT)) {
            seconds.add(Double.parseDouble(line.substring(RESULT.length())));
          } else {
            System.out.println(line);
          }
        }
        if (!process.waitFor(10, TimeUnit.SECONDS) || process.exitValue() != 0) {
          throw new IllegalStateException("the cluster in the namespace must end well");
        }
      } finally {
        process.destroyForcibly();
      }
    } catch (IOException e) {
      throw new IllegalStateException("the namespaces must be usable", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return seconds;
  }

  /** Runs the cluster. The arguments are members, rounds and the name of the namespaces. */
  public static void main(String[] args) throws IOException {
    ChildNode.quietStarts();
    int members = Integer.parseInt(args[0]);
    int rounds = Integer.parseInt(args[1]);
    TwoHosts hosts = new TwoHosts(args[2]);
    try (Cluster cluster = new Cluster(InetAddress.getByName(TwoHosts.LEFT))) {
      for (int i = 0; i < members; i++) {
        cluster.add();
      }
      cluster.settle(members);
      for (int round = 1; round <= rounds; round++) {
        round(cluster, members, hosts, round);
      }
      System.out.println("  wrong deaths meanwhile: " + cluster.wrongDeaths());
    }
  }

  private static void round(Cluster cluster, int members, TwoHosts hosts, int round) {
    List<String> inside = hosts.onRight();
    try (ChildNode child =
        new ChildNode("silent-" + round, TwoHosts.RIGHT, cluster.seeds(), inside)) {
      cluster.settle(members + 1);
      Cluster.pause(3_000);
      cluster.expectDeath(child.id());
      hosts.isolate(true);
      long since = System.nanoTime();
      double took =
          cluster.await(since, Duration.ofSeconds(60), node -> !Cluster.has(node, child.id()));
      System.out.println("  " + cluster.describeDetection(child.id(), since));
      System.out.println(RESULT + took);
    }
    hosts.isolate(false);
    cluster.settle(members);
  }
}
