package io.gossip.lab;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** The hosts of one scenario, and the switches between them, which lead to no other network. */
public final class Lab implements AutoCloseable {

  /** The network of hosts that are given no other one. */
  public static final String LAN = "lan";

  /** A key, for nodes that encrypt. */
  public static final String KEY = "Z29zc2lwLWxhYm9yYXRvcnkta2V5LW9mLTMyLWJ5dGU=";

  /** Longest time for a cluster to form on a busy machine, before a scenario begins. */
  static final Duration FORMING = Duration.ofSeconds(150);

  private static final AtomicInteger LABS = new AtomicInteger();

  private final String prefix = Namespaces.prefix() + LABS.incrementAndGet() + "-";
  private final String switches = prefix + "switches";
  private final Path output;
  private final Map<String, Host> hosts = new LinkedHashMap<>();
  private final Set<String> networks = new LinkedHashSet<>();

  /** A card keeps its address when its host boots again, so neighbours need not ask anew. */
  private final Map<String, String> hardwareAddresses = new HashMap<>();

  private final List<Node> nodes = new CopyOnWriteArrayList<>();
  private String subnet = "10.44.0.";
  private int firewalls;
  private boolean keepOutput;
  private boolean closed;

  /**
   * Creates a laboratory without hosts.
   *
   * @param output the folder for the output of its processes
   */
  Lab(Path output) {
    this.output = output;
    Namespaces.deleteFolder(output);
    try {
      Files.createDirectories(output);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Namespaces.create(switches);
  }

  /** Gives hosts IPv6 addresses only from now on: fd44::1, fd44::2 and so on. */
  public Lab ipv6Only() {
    subnet = "fd44::";
    return this;
  }

  /** Creates a host in the {@link #LAN} at 10.44.0.1, the next one at 10.44.0.2 and so on. */
  public Host host(String name) {
    return host(name, subnet + (hosts.size() + 1));
  }

  /** Creates a host in the {@link #LAN}, with these addresses on its first card. */
  public Host host(String name, String... addresses) {
    return bareHost(name).connect(LAN, addresses);
  }

  /** Creates a host without a network; see {@link Host#connect}. */
  public synchronized Host bareHost(String name) {
    if (hosts.containsKey(name)) {
      throw new IllegalArgumentException("there is a host " + name + " already");
    }
    Host host = new Host(this, name, prefix + name);
    hosts.put(name, host);
    return host;
  }

  /** Creates a node on a new host, and does not start it. */
  public Node node(String name) {
    return host(name).node();
  }

  /**
   * Starts nodes on new hosts, and waits until they see each other. The first one is the seed of
   * all.
   */
  public Cluster cluster(String... names) {
    return cluster(node -> {}, names);
  }

  /** Does the same, with these settings for each node. */
  public Cluster cluster(Consumer<Node> settings, String... names) {
    Cluster cluster = nodes(names);
    Node seed = cluster.nodes().get(0);
    cluster.nodes().forEach(node -> settings.accept(node.seeds(seed)));
    cluster.start();
    return cluster.forms();
  }

  /** Creates nodes on new hosts, and does not start them. */
  public Cluster nodes(String... names) {
    List<Node> made = new ArrayList<>();
    for (String name : names) {
      made.add(node(name));
    }
    return new Cluster(made);
  }

  /** Creates a firewall between two groups of hosts. It is open at first. */
  public Firewall firewall(Cluster one, Cluster other) {
    return firewall(one.hosts(), other.hosts());
  }

  /** Does the same for hosts without nodes. */
  public Firewall firewall(List<Host> one, List<Host> other) {
    return new Firewall("firewall" + ++firewalls, one, other);
  }

  /** Creates a name server in the {@link #LAN}. Hosts use it after {@link Host#asks}. */
  public NameServer nameServer() {
    return new NameServer(host("names"));
  }

  /** Creates a virtual address in the {@link #LAN} for a group of nodes. */
  public VirtualAddress virtualAddress() {
    return new VirtualAddress(host("balancer"));
  }

  /** Creates a router between the {@link #LAN} and a network behind it, 10.55.0.0/24. */
  public Router router() {
    return new Router(this, host("router"));
  }

  /** Returns the file with the certificate that all nodes share. */
  synchronized Path certificate() {
    Path file = output.resolve("certificate").toAbsolutePath();
    if (!Files.exists(file)) {
      SharedCertificate.create(file);
    }
    return file;
  }

  /** Creates a clock that starts at that time, such as {@code 1970-01-01 00:01:00}. */
  public WrongClock clock(String time) {
    return new WrongClock(output.resolve("clock"), time);
  }

  /** Waits for this time, in which something must continue or must not happen. */
  public void pass(Duration time) {
    await().pollDelay(time).timeout(time.plusSeconds(60)).until(() -> true);
  }

  /** Returns all nodes that were created. */
  List<Node> nodes() {
    return nodes;
  }

  Node add(Node node) {
    nodes.add(node);
    return node;
  }

  /** Returns the file for the output of a process. */
  Path output(String process) {
    return output.resolve(process + ".log");
  }

  /** Connects a host's card to the switch of a network. */
  synchronized void plug(String network, String port, String namespace, String card) {
    if (networks.add(network)) {
      Command.run("ip", "-n", switches, "link", "add", network, "type", "bridge");
      Command.run("ip", "-n", switches, "link", "set", network, "up");
    }
    Command.run(
        ("ip -n " + switches + " link add " + port + " type veth peer name " + card + " netns ")
            .concat(namespace)
            .split(" "));
    String hardware = hardwareAddresses.computeIfAbsent(port, any -> nextHardwareAddress());
    Command.run("ip", "-n", namespace, "link", "set", card, "address", hardware);
    setPort(port, "master", network, "up");
  }

  private String nextHardwareAddress() {
    return "02:00:"
        + HexFormat.ofDelimiter(":")
            .formatHex(ByteBuffer.allocate(4).putInt(hardwareAddresses.size() + 1).array());
  }

  /** Changes a port of a switch, with arguments of {@code ip link set}. */
  void setPort(String port, String... settings) {
    List<String> command = new ArrayList<>(List.of("ip", "-n", switches, "link", "set", port));
    command.addAll(List.of(settings));
    Command.run(command.toArray(new String[0]));
  }

  /**
   * Keeps the output of the processes, and returns the last views and warnings for a failure's
   * message.
   */
  String failureDetails() {
    keepOutput = true;
    Map<String, List<Node>> views = new LinkedHashMap<>();
    nodes.forEach(
        node -> views.computeIfAbsent(node.view().toString(), v -> new ArrayList<>()).add(node));
    StringBuilder text = new StringBuilder();
    views.forEach((view, observers) ->
        text.append("\n").append(observers).append(" saw at last ").append(view));
    for (Node node : nodes) {
      node.warnings().forEach(line -> text.append("\n").append(node).append(": ").append(line));
    }
    return text.append("\nAll output: ").append(output.toAbsolutePath()).toString();
  }

  /** Ends all processes and removes all hosts. */
  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    hosts.keySet().forEach(name -> Namespaces.remove(prefix + name));
    Namespaces.remove(switches);
    if (!keepOutput) {
      Namespaces.deleteFolder(output);
    }
  }
}
