package io.gossip.lab;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Assumptions;

/** A machine: a network namespace with cards, addresses, a firewall and files of its own. */
public final class Host {
  private final Lab lab;
  private final String name;
  private final String namespace;
  private final Path files;

  /** The card of each address, in the order in which they were added. */
  private final Map<String, String> addresses = new LinkedHashMap<>();

  /** The network of each card. */
  private final List<String> networks = new ArrayList<>();

  /** Creates a host without a network. */
  Host(Lab lab, String name, String namespace) {
    this.lab = lab;
    this.name = name;
    this.namespace = namespace;
    this.files = Namespaces.create(namespace);
    setUp();
  }

  private void setUp() {
    ip("link", "set", "lo", "up");
    write("resolv.conf", "");
    write("hosts", "127.0.0.1 localhost\n::1 localhost\n");
  }

  /** Its name. */
  public String name() {
    return name;
  }

  /** The first of the addresses that it has now. */
  public String address() {
    return addresses.keySet().iterator().next();
  }

  /** All addresses that it has now, the oldest first. */
  public List<String> addresses() {
    return List.copyOf(addresses.keySet());
  }

  /**
   * Adds a card, with a cable to the switch of that network: {@code eth0}, then {@code eth1} and so
   * on.
   */
  public Host connect(String network, String... withAddresses) {
    String card = "eth" + networks.size();
    networks.add(network);
    lab.plug(network, name + "-" + card, namespace, card);
    ip("link", "set", card, "up");
    for (String address : withAddresses) {
      add(address, card);
    }
    return this;
  }

  /** Adds an address to its first card, beside those that it has. */
  public Host addAddress(String address) {
    return add(address, "eth0");
  }

  private Host add(String address, String card) {
    boolean six = address.contains(":");
    if (six) { // skips the seconds in which the kernel looks for a duplicate
      ip("addr", "add", address + "/64", "dev", card, "nodad");
    } else {
      ip("addr", "add", address + "/24", "dev", card);
    }
    addresses.put(address, card);
    return this;
  }

  /** Removes an address. */
  public Host removeAddress(String address) {
    String card = addresses.remove(address);
    if (card == null) {
      throw new IllegalArgumentException(name + " has " + addresses() + ", and not " + address);
    }
    ip("addr", "del", address + (address.contains(":") ? "/64" : "/24"), "dev", card);
    return this;
  }

  /** Replaces its first address by another one, as a new lease or another Wi-Fi does. */
  public Host changeAddress(String to) {
    String from = address();
    String card = addresses.get(from);
    removeAddress(from);
    return add(to, String.valueOf(card));
  }

  /** Sends packets for other networks to this address. */
  public Host gateway(String address) {
    ip(address.contains(":") ? "-6" : "-4", "route", "replace", "default", "via", address);
    return this;
  }

  /** Disconnects its first card: the machine disappears without closing its connections. */
  public Host unplug() {
    ip("link", "set", "eth0", "down");
    return this;
  }

  /** Pulls the cable of its first card out of the switch. The card does not notice that. */
  public void pullCable() {
    lab.setPort(name + "-eth0", "nomaster");
  }

  /** Puts that cable back. */
  public void restoreCable() {
    lab.setPort(name + "-eth0", "master", networks.get(0));
  }

  /** Ends its processes, and forgets its connections without closing them. It has one card. */
  public void losePower() {
    ip("link", "del", "eth0");
    Namespaces.remove(namespace);
  }

  /** Starts again after {@link #losePower}, with the same addresses and without any process. */
  public void boot() {
    Namespaces.create(namespace);
    setUp();
    connect(networks.remove(0), addresses().toArray(new String[0]));
  }

  /** Resolves a name from now on without a name server, as in /etc/hosts. */
  public Host knows(String hostName, String address) {
    write("hosts", address + " " + hostName + "\n");
    return this;
  }

  /** Asks this name server from now on. */
  public Host asks(NameServer server) {
    write("resolv.conf", "nameserver " + server.address() + "\noptions timeout:1 attempts:1\n");
    return this;
  }

  /** Adds firewall rules, in the syntax of {@code nft -f}. Other tables keep theirs. */
  public Host rules(String rules) {
    run("nft", rules);
    return this;
  }

  /**
   * Drops incoming packets of this protocol, {@code tcp} or {@code udp}, to and from the gossip
   * port.
   */
  public Host blocks(String protocol) {
    return rules(
        """
        table inet blocked {
          chain in {
            type filter hook input priority 0
            %1$s dport 7946 drop
            %1$s sport 7946 drop
          }
        }
        """
            .formatted(protocol));
  }

  /**
   * Adds a firewall that accepts new connections, and drops packets of connections that it does not
   * know. It forgets connections that are idle for this time. Clouds forget after 350 s and more.
   */
  public Host forgetsFlowsAfter(Duration idle) {
    kernel("net.netfilter.nf_conntrack_tcp_loose=0");
    kernel("net.netfilter.nf_conntrack_tcp_timeout_established=" + idle.toSeconds());
    return rules(
        """
        table inet stateful {
          chain in {
            type filter hook input priority 0; policy drop
            iifname lo accept
            ct state established,related accept
            udp dport 7946 accept
            tcp dport 7946 ct state new tcp flags & (fin|syn|rst|ack) == syn accept
          }
        }
        """);
  }

  /** Makes its firewall forget all connections now. */
  public Host forgetsFlows() {
    Assumptions.assumeTrue(
        Command.attempt("conntrack", "--version").status() == 0,
        "no flow can be forgotten at once without Debian's conntrack");
    run("conntrack", "-F");
    return this;
  }

  /** Sets a variable of the kernel, such as {@code net.ipv4.ip_forward=1}. */
  public Host kernel(String assignment) {
    run("sysctl", "-qw", assignment);
    return this;
  }

  /** Runs a short command on this host, and returns its output. */
  public String run(String... command) {
    List<String> all = netnsCommand();
    all.addAll(List.of(command));
    return Command.run(all.toArray(new String[0]));
  }

  /** Creates a node on this host, with the host's name as its id, and does not start it. */
  public Node node() {
    return node(name);
  }

  /** Creates a node with that id on this host, and does not start it. */
  public Node node(String id) {
    return lab.add(new Node(lab, this, id));
  }

  /**
   * Starts a Java program of the test's class path.
   *
   * @param process name of the process and its output file
   * @param options of the JVM
   * @param listener receives each line of its output
   */
  public HostProcess java(
      String process,
      List<String> options,
      Map<String, String> environment,
      Class<?> main,
      List<String> arguments,
      Consumer<String> listener) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    // Many small processes start at once: these options make the start cheap, not long runs fast.
    command.addAll(List.of("-Xmx64m", "-Xss512k", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.add("-Dlogback.configurationFile=lab/logback.xml");
    command.addAll(options);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(arguments);
    return start(process, command, environment, listener);
  }

  /** Starts any program; the other parameters are those of {@link #java}. */
  public HostProcess start(
      String process,
      List<String> command,
      Map<String, String> environment,
      Consumer<String> listener) {
    List<String> all = netnsCommand();
    all.addAll(command);
    return new HostProcess(process, all, environment, lab.output(process), listener);
  }

  private List<String> netnsCommand() {
    return new ArrayList<>(List.of("ip", "netns", "exec", namespace));
  }

  private void ip(String... arguments) {
    List<String> command = new ArrayList<>(List.of("ip", "-n", namespace));
    command.addAll(List.of(arguments));
    Command.run(command.toArray(new String[0]));
  }

  /** Appends to a file and does not replace it: running processes have the old file mounted. */
  private void write(String file, String text) {
    try {
      Files.writeString(files.resolve(file), text, CREATE, APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
