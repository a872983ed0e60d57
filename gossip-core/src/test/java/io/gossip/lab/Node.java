package io.gossip.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A node in a separate process on a host. Its settings must be made before it starts. */
public final class Node {

  /** Lines of its log that a failure's message quotes. */
  private static final int QUOTED = 6;

  /** Limits how many processes start at the same time: with more, each would only take longer. */
  private static final Semaphore STARTS = new Semaphore(4);

  private final Lab lab;
  private final Host host;
  private final Map<String, String> settings = new TreeMap<>();
  private final Map<String, String> environment = new TreeMap<>();
  private final List<String> events = new CopyOnWriteArrayList<>();
  private final List<String> log = new CopyOnWriteArrayList<>();
  private volatile String id;
  private volatile List<MemberView> view = List.of();
  private volatile CompletableFuture<Void> started = new CompletableFuture<>();
  private volatile boolean linked;
  private volatile String phase = "";
  private volatile @Nullable String knowledge;
  private volatile @Nullable HostProcess process;

  Node(Lab lab, Host host, String id) {
    this.lab = lab;
    this.host = host;
    this.id = id;
    settings.put("id", id);
  }

  /** Its id. */
  public String id() {
    return id;
  }

  Lab lab() {
    return lab;
  }

  /** The machine it runs on. */
  public Host host() {
    return host;
  }

  /** Uses these nodes as seeds, at the first address that their hosts have now. */
  public Node seeds(Node... seeds) {
    return seeds(Arrays.stream(seeds).map(seed -> seed.host.address()).toArray(String[]::new));
  }

  /** Uses these seeds. */
  public Node seeds(String... seeds) {
    return set("seeds", String.join(",", seeds));
  }

  /** Sets the name of its cluster, which is "shop" if not set. */
  public Node clusterName(String name) {
    return set("cluster", name);
  }

  /** Runs in this zone. */
  public Node zone(String zone) {
    return set("zone", zone);
  }

  /** Encrypts with this key, in Base64. */
  public Node key(String key) {
    return set("key", key);
  }

  /** Opens and accepts only streams with TLS, under the certificate that all nodes share. */
  public Node tls() {
    return set("certificate", lab.certificate().toString());
  }

  /** Signs its own records, and refuses members that do not. */
  public Node signs() {
    return set("signs", "");
  }

  /** Announces this address. */
  public Node advertise(String address) {
    return set("advertise", address);
  }

  /** Announces this address and port. */
  public Node advertise(String address, int port) {
    return advertise(address).set("advertise-port", Integer.toString(port));
  }

  /** Talks only to addresses in these networks. */
  public Node allowedNetworks(String... networks) {
    return set("allowed", String.join(",", networks));
  }

  /** Limits the members in its view, departed ones included. */
  public Node maxMembers(int count) {
    return set("max-members", Integer.toString(count));
  }

  /** Trusts the authority for revocations, and perhaps has its private key. */
  public Node authority(boolean canSign) {
    return set("authority", Boolean.toString(canSign));
  }

  /** Uses this clock. */
  public Node clock(WrongClock clock) {
    environment.putAll(clock.environment());
    return this;
  }

  private Node set(String name, String value) {
    settings.put(name, value);
    return this;
  }

  /** Starts its process, and waits until the node runs. */
  public Node start() {
    return begin().awaitStart();
  }

  /** Starts its process. */
  Node begin() {
    view = List.of();
    List<String> arguments = new ArrayList<>();
    settings.forEach((name, value) -> arguments.add(name + "=" + value));
    STARTS.acquireUninterruptibly();
    CompletableFuture<Void> up = new CompletableFuture<>();
    started = up;
    HostProcess begun =
        host.java(id, List.of(), environment, NodeMain.class, arguments, this::read);
    CompletableFuture.anyOf(up, begun.onExit()).thenRun(STARTS::release);
    process = begun;
    return this;
  }

  Node awaitStart() {
    await(id + " starts")
        .atMost(Lab.FORMING)
        .failFast(() -> !running().isAlive())
        .until(() -> !view.isEmpty());
    return this;
  }

  /** Waits until it has a watch link to each node that it should watch. */
  void awaitLinks() {
    await(id + " has its links")
        .pollInterval(Duration.ofMillis(300))
        .atMost(Lab.FORMING)
        .until(() -> {
          running().tell("links");
          return linked;
        });
  }

  /** Waits until it is in that phase, such as {@code ALONE}. */
  public void awaitPhase(String wanted) {
    await(id + " is " + wanted)
        .pollInterval(Duration.ofMillis(300))
        .atMost(Lab.FORMING)
        .until(() -> {
          running().tell("phase");
          return phase.equals(wanted);
        });
  }

  /** Lets it execute a command of {@link NodeMain}, such as {@code set limit 5}. */
  public void does(String command) {
    running().tell(command);
  }

  /** Waits until its settings, sums and revocations are exactly these. */
  void awaitKnowledge(String wanted, Duration time) {
    knowledge = null;
    await(id)
        .atMost(time)
        .untilAsserted(() -> {
          does("knows");
          assertThat(knowledge).isEqualTo(wanted);
        });
  }

  /** Kills the process. Its kernel closes all open sockets. */
  public void crash() {
    running().kill();
  }

  /** Makes the node leave the cluster, and ends its process. */
  public void leave() {
    running().tell("leave");
    awaitLog("CLOSED");
    running().kill();
  }

  /** Makes the node leave the cluster and return with another id, in the same process. */
  public void leaveAndReturnAs(String other) {
    view = List.of();
    id = other;
    running().tell("become " + other);
    awaitStart();
  }

  /** Stops the process for a while, as a debugger or a busy hypervisor does. */
  public void pause(Duration time) {
    running().signal("STOP");
    lab.pass(time);
    running().signal("CONT");
  }

  /** Returns an expectation that this node must meet within that time. */
  public Expectation within(Duration time) {
    return new Cluster(List.of(this)).within(time);
  }

  /** Checks that no other node has ever declared it dead more often than this. */
  public void hasFailedAtMost(int times) {
    Cluster.of(this).hasFailedAtMost(times);
  }

  /** Checks that it has suspected another node no more often than this. */
  public void hasSuspectedAtMost(int times, Node other) {
    long suspicions = count("Suspected", other.id);
    if (suspicions > times) {
      throw new AssertionError(
          "%s suspected %s %d times, at most %d expected".formatted(id, other, suspicions, times));
    }
  }

  /** Counts the events of that kind about a member at this node. */
  long count(String event, String member) {
    return events.stream().filter((event + " " + member)::equals).count();
  }

  /** Waits until its log has a line that contains all these words. */
  public void awaitLog(String... words) {
    Predicate<String> wanted = line -> Arrays.stream(words).allMatch(line::contains);
    await(id + " logs " + List.of(words))
        .atMost(Lab.FORMING)
        .until(() -> log.stream().anyMatch(wanted));
  }

  /** The members that it sees, departed ones included. */
  List<MemberView> view() {
    return view;
  }

  private HostProcess running() {
    HostProcess running = process;
    if (running == null) {
      throw new IllegalStateException(id + " has not been started");
    }
    return running;
  }

  private void read(String line) {
    String[] words = line.split(" ", -1);
    switch (words[0]) {
      case "VIEW" -> view = Stream.of(words).skip(1).map(MemberView::parse).toList();
      case "EVENT" -> {
        String member = MemberView.parse(words[2]).id();
        events.add(words[1] + " " + member);
        Stream.of(words).skip(3).forEach(step -> events.add(step + " " + member));
      }
      case "STARTED" -> started.complete(null);
      case "KNOWS" -> knowledge = line.substring("KNOWS ".length());
      case "PHASE" -> phase = words[1];
      case "LINKS" -> linked = words[1].matches("(\\d+)/\\1");
      default -> log.add(line);
    }
  }

  /** The last warnings of its log. */
  List<String> warnings() {
    List<String> warnings =
        log.stream().filter(line -> line.contains(" WARN ") || line.contains(" ERROR ")).toList();
    return warnings.subList(Math.max(0, warnings.size() - QUOTED), warnings.size());
  }

  @Override
  public String toString() {
    return id;
  }
}
