package io.gossip.compatibility;

import io.gossip.GossipNode;
import io.gossip.swim.SwimConfig;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;

/**
 * A program that runs one node on a given port, with the jars of either version. It prints its log
 * and its members. Once it has joined, it does not ask its seeds again. Any command closes it.
 */
final class FixedPortProgram {

  private FixedPortProgram() {}

  /** The arguments are the name, the port or 0 for any, and the seeds. */
  public static void main(String[] args) throws Exception {
    GossipNode node =
        GossipNode.builder()
            .id(args[0])
            .cluster("reused-addresses")
            .swim(SwimConfig.lan().toBuilder().joinRetryMax(Duration.ofMinutes(10)).build())
            .bindHost(InetAddress.getLoopbackAddress())
            .bindPort(Integer.parseInt(args[1]))
            .seeds(Arrays.copyOfRange(args, 2, args.length))
            .build();
    node.subscribe((event, view) ->
        System.out.println(
            "members " + view.members().stream().map(m -> m.id().value()).sorted().toList()));
    node.start();
    System.out.println("started " + node.members().self().address().getPort());

    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    in.readLine();
    node.close();
    System.out.println("closed");
  }
}
