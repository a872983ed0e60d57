package io.gossip.lab;

import io.gossip.GossipNode;
import io.gossip.GossipNodeBuilder;
import io.gossip.crypto.Key;
import io.gossip.crypto.Keyring;
import io.gossip.crypto.SigningKey;
import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.netty.AddressPreference;
import io.gossip.netty.Encryption;
import io.gossip.netty.Signing;
import io.gossip.netty.Tls;
import io.gossip.revocation.Revocation;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimReport;
import io.netty.util.NetUtil;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The process of a {@link Node}. Its arguments are settings, {@code name=value}. It prints each
 * event as {@code EVENT Failed ash/10.44.0.3/7946/DEAD LINK_LOST DEAD}, and the view after it as
 * {@code VIEW oak/10.44.0.1/7946/ALIVE ash/10.44.0.3/7946/DEAD}. It ends when its standard input
 * ends.
 */
final class NodeMain {
  private final Map<String, String> settings = new TreeMap<>();
  private GossipNode node;

  private NodeMain(String[] arguments) {
    for (String argument : arguments) {
      String[] setting = argument.split("=", 2);
      settings.put(setting[0], setting[1]);
    }
    node = start();
  }

  /** Starts the node, and executes the commands on standard input. */
  public static void main(String[] arguments) throws IOException {
    NodeMain main = new NodeMain(arguments);
    BufferedReader input =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      main.execute(line.split(" ", 3));
    }
    Runtime.getRuntime().halt(0); // the test is over, or was killed
  }

  private void execute(String[] words) {
    switch (words[0]) {
      case "leave" -> {
        node.close();
        say("CLOSED");
      }
      case "become" -> {
        node.close();
        settings.put("id", words[1]);
        node = start();
      }
      case "set" -> node.settings().set(words[1], words[2]);
      case "delete" -> node.settings().remove(words[1]);
      case "number" -> node.numbers().set(words[1], Double.parseDouble(words[2]));
      case "revoke" ->
          node.revocations()
              .revoke(
                  Revocation.member(words[1], Instant.now().plusSeconds(Long.parseLong(words[2]))));
      case "knows" -> say("KNOWS " + knowledge());
      case "view" -> say(text(node.members()).strip());
      case "phase" -> say("PHASE " + node.phase());
      case "links" -> {
        SwimReport report = node.report().toCompletableFuture().join().swim();
        say("LINKS " + report.watched() + "/" + report.toWatch());
      }
      default -> throw new IllegalArgumentException("no command: " + words[0]);
    }
  }

  private GossipNode start() {
    GossipNodeBuilder builder =
        GossipNode.builder().id(setting("id", "")).cluster(setting("cluster", "shop")).insecure();
    builder.zone(setting("zone", ""));
    if (settings.containsKey("seeds")) {
      builder.seeds(setting("seeds", "").split(","));
    }
    if (settings.containsKey("key")) {
      builder.encryption(Encryption.with(Keyring.of(Key.ofBase64(setting("key", "")))));
    }
    if (settings.containsKey("certificate")) {
      builder.tls(Tls.with(SharedCertificate.load(Path.of(setting("certificate", "")))));
    }
    if (settings.containsKey("signs")) {
      builder.signing(new Signing(SigningKey.generate(), false, true));
    }
    if (settings.containsKey("authority")) {
      builder.revocationAuthority(
          SharedAuthority.of(Boolean.parseBoolean(settings.get("authority"))));
    }
    if (settings.containsKey("allowed")) {
      builder.allowedNetworks(List.of(setting("allowed", "").split(",")));
    }
    if (settings.containsKey("max-members")) {
      int members = Integer.parseInt(setting("max-members", ""));
      builder.swim(SwimConfig.lan().toBuilder().maxMembers(members).build());
    }
    if (settings.containsKey("advertise")) {
      String port = settings.get("advertise-port");
      AddressPreference any = AddressPreference.automatic();
      builder.address(
          new AddressPreference(
              settings.get("advertise"),
              port == null ? null : Integer.valueOf(port),
              any.preferredNetworks(),
              any.ignoredInterfaces(),
              any.family()));
    }
    GossipNode started = builder.build();
    started.subscribe((event, view) ->
        say("EVENT " + name(event) + text(event.member()) + steps(event) + text(view)));
    started.start();
    say("STARTED" + text(started.members()));
    return started;
  }

  private String knowledge() {
    List<String> facts = new ArrayList<>();
    node.settings().values().forEach((key, value) -> facts.add(key + "=" + value));
    node.numbers()
        .names()
        .forEach(name -> facts.add("sum of " + name + " " + node.numbers().of(name).sum()));
    node.revocations().list().entries().forEach(entry -> facts.add("revoked " + entry.subject()));
    return String.join(", ", facts);
  }

  private String setting(String name, String otherwise) {
    return settings.getOrDefault(name, otherwise);
  }

  private static String name(MembershipEvent event) {
    return event.getClass().getSimpleName();
  }

  /** Returns the steps that led to a death, such as {@code LINK_LOST ACCUSED DEAD}. */
  private static String steps(MembershipEvent event) {
    StringBuilder text = new StringBuilder();
    if (event instanceof MembershipEvent.Failed failed) {
      failed.trail().forEach(entry -> text.append(" ").append(entry.step()));
    }
    return text.toString();
  }

  private static String text(Membership view) {
    StringBuilder text = new StringBuilder("\nVIEW");
    view.members().forEach(member -> text.append(text(member)));
    view.departed().forEach(member -> text.append(text(member)));
    return text.toString();
  }

  private static String text(Member member) {
    String host = NetUtil.toAddressString(member.address().getAddress());
    return " "
        + member.id()
        + "/"
        + host
        + "/"
        + member.address().getPort()
        + "/"
        + member.status();
  }

  private static void say(String text) {
    System.out.println(text); // one call, so that no line of the log comes between
  }
}
