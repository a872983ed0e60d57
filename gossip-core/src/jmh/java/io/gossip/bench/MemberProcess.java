package io.gossip.bench;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.gossip.GossipNode;
import io.gossip.membership.AddressText;
import io.gossip.swim.Seed;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;

/**
 * A process with members, for {@link MemberlistComparison}. The arguments are a name, an address,
 * the number of members, whether they encrypt, and perhaps a seed for the first member. The first
 * member is the seed of the others, and the process prints its address.
 *
 * <p>It answers each line of its input with one line:
 *
 * <ul>
 *   <li>a number: when all views have that size, the seconds since the cluster began
 *   <li>{@code again}: stops all members, begins a new cluster, and prints its seed
 *   <li>{@code heap}: the live bytes of the heap that one member takes; this stops all members
 * </ul>
 */
final class MemberProcess {

  private final String[] args;
  private final InetAddress host;
  private final List<GossipNode> members = new ArrayList<>();
  private long began;

  private MemberProcess(String[] args) {
    this.args = args;
    this.host = InetAddress.ofLiteral(args[1]);
  }

  public static void main(String[] args) throws IOException {
    ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.OFF);
    System.setProperty(ChildNode.ENCRYPTED, args[3]);
    MemberProcess process = new MemberProcess(args);
    System.out.println(process.beginCluster());

    BufferedReader lines =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      System.out.println(
          switch (line) {
            case "again" -> process.beginCluster();
            case "heap" -> process.heapOfOneMember();
            default -> process.awaitSize(Integer.parseInt(line));
          });
    }
  }

  private String beginCluster() {
    stopAll();
    began = System.nanoTime();
    members.add(start(0, List.of(args).subList(4, args.length)));
    String seed = AddressText.of(members.getFirst().members().self().address());
    members.addAll(
        IntStream.range(1, Integer.parseInt(args[2]))
            .parallel()
            .mapToObj(i -> start(i, List.of(seed)))
            .toList());
    return seed;
  }

  private double awaitSize(int size) {
    for (GossipNode member : members) {
      while (member.members().members().size() != size) {
        Cluster.pause(1);
      }
    }
    return Cluster.seconds(began, System.nanoTime());
  }

  private long heapOfOneMember() {
    int count = members.size();
    long running = liveHeap();
    stopAll();
    return (running - liveHeap()) / count;
  }

  private static long liveHeap() {
    for (int i = 0; i < 3; i++) { // cleaners free their objects in a later collection
      System.gc();
      Cluster.pause(100);
    }
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP)
        .mapToLong(pool -> pool.getCollectionUsage().getUsed())
        .sum();
  }

  /** The pause lets the last packets of the old cluster pass. */
  private void stopAll() {
    if (!members.isEmpty()) {
      members.forEach(GossipNode::stop);
      members.clear();
      Cluster.pause(500);
    }
  }

  private GossipNode start(int index, List<String> seeds) {
    GossipNode node =
        GossipNode.builder()
            .id(args[0] + "-" + index)
            .cluster(ChildNode.CLUSTER)
            .bindHost(host)
            .bindPort(0)
            .insecure()
            .encryption(ChildNode.encryption())
            .seeds(seeds.stream().map(seed -> Seed.parse(seed, GossipNode.DEFAULT_PORT)).toList())
            .build();
    node.start();
    return node;
  }
}
