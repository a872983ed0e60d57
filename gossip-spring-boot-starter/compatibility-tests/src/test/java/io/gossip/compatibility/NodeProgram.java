package io.gossip.compatibility;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.gossip.GossipNode;
import io.gossip.GossipNodeBuilder;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.swim.SwimReport;
import io.gossip.swim.SwimStats;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * A program that runs one node, with the jars of either version. It prints what the node sees, line
 * by line, and executes the commands that it reads, until its input ends.
 */
final class NodeProgram {

  private NodeProgram() {}

  /**
   * The arguments are the name, the {@link Protection}, the file with the certificate, and the
   * seeds.
   */
  public static void main(String[] args) throws Exception {
    ((Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME)).setLevel(Level.WARN);
    GossipNodeBuilder builder =
        GossipNode.builder()
            .id(args[0])
            .cluster("compatibility")
            .bindHost(InetAddress.getLoopbackAddress())
            .bindPort(0)
            .seeds(Arrays.copyOfRange(args, 3, args.length));
    Protection.valueOf(args[1]).apply(builder, Path.of(args[2]));
    GossipNode node = builder.build();
    node.subscribe((event, view) -> print(event, view));
    node.start();
    System.out.println("started " + node.members().self().address().getPort());

    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      String[] words = line.split(" ", 3);
      switch (words[0]) {
        case "put" -> node.put(words[1], words[2]);
        case "report" -> {
          System.out.println("refused " + refused(node));
          print(node.report().toCompletableFuture().get().swim());
        }
        case "listen" -> listen(node);
        case "share" -> share(node);
        case "shared" -> printShared(node);
        case "close" -> node.close();
        default -> throw new IllegalArgumentException(line);
      }
    }
    System.exit(0);
  }

  private static void print(MembershipEvent event, Membership view) {
    System.out.println(
        event instanceof MembershipEvent.Failed failed
            ? failed.member().id() + " Failed after " + steps(failed)
            : event.member().id()
                + " "
                + event.getClass().getSimpleName()
                + " "
                + event.member().state());
    List<String> members = view.members().stream().map(m -> m.id().value()).sorted().toList();
    System.out.println("members " + members);
  }

  /**
   * Returns the steps that led to a death. {@code LINK_LOST} is the end of a connection, {@code
   * REFUSED} is a proof.
   */
  private static List<String> steps(MembershipEvent.Failed failed) {
    return failed.trail().stream()
        .map(each -> each.evidence() == null ? each.step().name() : each.evidence().name())
        .toList();
  }

  /**
   * Returns the reasons why the node refused packets: they were not valid in its protocol, or came
   * from outside the cluster.
   */
  private static List<String> refused(GossipNode node) {
    List<String> refused = new ArrayList<>();
    node.protection().refusals().recent().forEach(each -> refused.add(each.toString()));
    for (SwimStats.Drop drop : SwimStats.Drop.values()) {
      if (drop.wholePacket() && node.stats().dropped(drop) > 0) {
        refused.add(drop.name());
      }
    }
    return refused;
  }

  private static void print(SwimReport report) {
    System.out.println("watches " + report.watched() + " of " + report.toWatch());
  }

  private static void listen(GossipNode node) {
    node.messages().subscribe(message -> {});
    System.out.println("listening");
  }

  private static void share(GossipNode node) {
    node.messages().publish("hello", "");
    node.settings().set("limit", "5");
    node.numbers().set("queue", 7);
  }

  private static void printShared(GossipNode node) {
    System.out.println(
        "shared "
            + List.of(
                node.messages().stats().delivered(),
                node.settings().values(),
                node.numbers().of("queue").sum()));
  }
}
