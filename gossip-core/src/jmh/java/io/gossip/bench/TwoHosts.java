package io.gossip.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Two network namespaces at a bridge, which can drop all packets between them without an error.
 * Nothing outside of these namespaces is touched. Needs root and the program {@code ip}.
 *
 * @param name what the names of the namespaces begin with
 */
record TwoHosts(String name) implements AutoCloseable {
  static final String LEFT = "10.99.0.1";
  static final String RIGHT = "10.99.0.2";

  TwoHosts() {
    this("gossip-" + ProcessHandle.current().pid());
  }

  /** Returns why the hosts cannot be created here; {@code null} if it can. */
  static @Nullable String problem() {
    if (!"root".equals(System.getProperty("user.name"))) {
      return "network namespaces need root";
    }
    boolean found =
        List.of("/usr/sbin/ip", "/sbin/ip", "/usr/bin/ip", "/bin/ip").stream()
            .anyMatch(program -> Files.isExecutable(Path.of(program)));
    return found ? null : "the program ip was not found";
  }

  /** Returns what a command begins with that runs on the left host. */
  List<String> onLeft() {
    return List.of("ip", "netns", "exec", name + "-left");
  }

  List<String> onRight() {
    return List.of("ip", "netns", "exec", name + "-right");
  }

  void open() {
    ip("netns add " + name + "-switch");
    ip("-n " + name + "-switch link add bridge type bridge");
    ip("-n " + name + "-switch link set bridge up");
    host("left", LEFT, "02:00:00:00:00:01");
    host("right", RIGHT, "02:00:00:00:00:02");
    // As behind a router: the kernel reports no error if the neighbour does not answer.
    ip(
        "-n "
            + name
            + "-left neigh replace "
            + RIGHT
            + " lladdr 02:00:00:00:00:02 dev eth0 nud permanent");
  }

  private void host(String side, String address, String hardware) {
    String namespace = name + "-" + side;
    ip("netns add " + namespace);
    ip("-n " + namespace + " link set lo up");
    ip("-n " + name + "-switch link add " + side + " type veth peer name eth0 netns " + namespace);
    ip("-n " + name + "-switch link set " + side + " master bridge up");
    ip("-n " + namespace + " link set eth0 address " + hardware);
    ip("-n " + namespace + " addr add " + address + "/24 dev eth0");
    ip("-n " + namespace + " link set eth0 up");
  }

  @Override
  public void close() {
    for (String side : List.of("left", "right", "switch")) {
      if (Files.exists(Path.of("/run/netns", name + "-" + side))) {
        ip("netns del " + name + "-" + side); // its interfaces go with it
      }
    }
  }

  void isolate(boolean on) {
    for (String side : List.of("left", "right")) {
      ip(
          "-n "
              + name
              + "-switch link set "
              + side
              + " type bridge_slave isolated "
              + (on ? "on" : "off"));
    }
  }

  private static void ip(String arguments) {
    List<String> command = new ArrayList<>(List.of("ip"));
    command.addAll(List.of(arguments.split(" ", -1)));
    ChildNode.run(command);
  }
}
