package io.gossip.bench;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.gossip.GossipNode;
import io.gossip.membership.AddressText;
import io.gossip.swim.Seed;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * A process with members, for {@link MemberlistComparison}. The arguments are a name, an address,
 * the number of members, whether they encrypt, and perhaps a seed for the first member. The first
 * member is the seed of the others, and the process prints its address. Each line of the input is a
 * size. When all views have that size, the process prints the seconds since it began.
 */
final class MemberProcess {
  private MemberProcess() {}

  public static void main(String[] args) throws IOException {
    ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.OFF);
    System.setProperty(ChildNode.ENCRYPTED, args[3]);
    long began = System.nanoTime();
    List<GossipNode> members = new ArrayList<>();
    members.add(start(args, 0, List.of(args).subList(4, args.length)));
    String seed = AddressText.of(members.get(0).members().self().address());
    System.out.println(seed);
    for (int i = 1; i < Integer.parseInt(args[2]); i++) {
      members.add(start(args, i, List.of(seed)));
    }
    BufferedReader lines =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      int size = Integer.parseInt(line);
      for (GossipNode member : members) {
        while (member.members().members().size() != size) {
          Cluster.pause(1);
        }
      }
      System.out.println(Cluster.seconds(began, System.nanoTime()));
    }
  }

  private static GossipNode start(String[] args, int index, List<String> seeds) throws IOException {
    GossipNode node =
        GossipNode.builder()
            .id(args[0] + "-" + index)
            .cluster(ChildNode.CLUSTER)
            .bindHost(InetAddress.getByName(args[1]))
            .bindPort(0)
            .insecure()
            .encryption(ChildNode.encryption())
            .seeds(seeds.stream().map(seed -> Seed.parse(seed, GossipNode.DEFAULT_PORT)).toList())
            .build();
    node.start();
    return node;
  }
}
