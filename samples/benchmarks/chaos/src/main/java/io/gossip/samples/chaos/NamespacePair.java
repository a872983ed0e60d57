package io.gossip.samples.chaos;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Two network namespaces that are connected by a virtual cable: one for a single host, and one for
 * all others. When the connection is cut, packets are lost in both directions without an error,
 * because each side keeps the link-layer address of the other. Needs root and the program {@code
 * ip}, and changes nothing else.
 */
final class NamespacePair implements AutoCloseable {

  static final String NEAR_HOST = "10.98.76.1";
  static final String FAR_HOST = "10.98.76.2";
  private static final String NEAR_MAC = "02:00:00:00:98:01";
  private static final String FAR_MAC = "02:00:00:00:98:02";
  private static final String NO_MAC = "02:00:00:00:98:ff";

  private final String near = "chaos-" + ProcessHandle.current().pid() + "-near";
  private final String far = "chaos-" + ProcessHandle.current().pid() + "-far";

  NamespacePair() {
    ip("netns", "add", near);
    ip("netns", "add", far);
    ip(
        "-n", near, "link", "add", "eth0", "address", NEAR_MAC, "type", "veth", "peer", "name",
        "eth0", "address", FAR_MAC, "netns", far);
    connect(near, NEAR_HOST, FAR_HOST, FAR_MAC);
    connect(far, FAR_HOST, NEAR_HOST, NEAR_MAC);
  }

  private static void connect(String namespace, String own, String other, String otherMac) {
    ip("-n", namespace, "link", "set", "lo", "up");
    ip("-n", namespace, "addr", "add", own + "/24", "dev", "eth0");
    ip("-n", namespace, "link", "set", "eth0", "up");
    ip(
        "-n",
        namespace,
        "neigh",
        "replace",
        other,
        "lladdr",
        otherMac,
        "dev",
        "eth0",
        "nud",
        "permanent");
  }

  /** Returns whether this user can create the namespaces on this machine. */
  static boolean isPossible() {
    try {
      return run(List.of("ip", "netns", "list")) == 0
          && "root".equals(System.getProperty("user.name"));
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Returns the beginning of a command line that runs in one of the namespaces.
   *
   * @param alone whether it runs on the single host
   */
  List<String> prefix(boolean alone) {
    return List.of("ip", "netns", "exec", alone ? far : near);
  }

  /** Cuts the connection: packets are lost from now on. */
  void cutConnection() {
    // The link stays up, but packets no longer find their address and are dropped silently.
    ip("-n", far, "addr", "flush", "dev", "eth0");
  }

  /** Loses all packets in both directions, or no longer. Both sides keep their addresses. */
  void losePackets(boolean lose) {
    ip("-n", near, "neigh", "replace", FAR_HOST, "lladdr", lose ? NO_MAC : FAR_MAC, "dev", "eth0");
    ip("-n", far, "neigh", "replace", NEAR_HOST, "lladdr", lose ? NO_MAC : NEAR_MAC, "dev", "eth0");
  }

  private static void ip(String... args) {
    List<String> command = new ArrayList<>(List.of("ip"));
    command.addAll(List.of(args));
    try {
      if (run(command) != 0) {
        throw new IllegalStateException(String.join(" ", command) + " failed");
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static int run(List<String> command) throws IOException {
    try {
      return new ProcessBuilder(command)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .redirectErrorStream(true)
          .start()
          .waitFor();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    ip("netns", "del", near); // also deletes the interfaces
    ip("netns", "del", far);
  }
}
