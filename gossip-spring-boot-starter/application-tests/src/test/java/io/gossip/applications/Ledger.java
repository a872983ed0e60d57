package io.gossip.applications;

import io.gossip.lab.Host;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What has happened in a fleet: to its processes, its hosts and each request. Times are
 * milliseconds of the machine's clock, which all processes share. Its lock guards all its parts.
 */
final class Ledger {

  static final long NEVER = Long.MAX_VALUE;

  /** One process, from its start to its end. */
  static final class Life {
    final String host;
    final String address;
    final String service;

    /** When it has received requests. */
    final List<Long> received = new ArrayList<>();

    /** The node ids of the instances that it has damped. */
    private final Set<String> damped = new HashSet<>();

    private String nodeId = "";
    long readyAt = NEVER;
    boolean isCanary;
    long stoppedAt = NEVER;
    FleetFaults.@Nullable Kind stoppedBy;

    /** When a process with the same node id has started beside it. */
    long replacedAt = NEVER;

    private Life(Host host, String service) {
      this.host = host.name();
      this.address = host.address();
      this.service = service;
    }

    long receivedBetween(long from, long to) {
      return received.stream().filter(at -> at >= from && at <= to).count();
    }

    @Override
    public String toString() {
      return service + " on " + host;
    }
  }

  /** One call of an application, with all its attempts. */
  static final class Request {
    final String id;
    final List<Life> receivers = new ArrayList<>(1);
    final List<Life> bookers = new ArrayList<>(1);
    @Nullable Life caller;
    FleetPlan.@Nullable Work work;
    boolean isPost;
    boolean isGet;
    long beganAt = NEVER;

    /** When an instance has handed its whole answer to its operating system. */
    long sentAt = NEVER;

    long endedAt = NEVER;
    @Nullable String failure;

    private Request(String id) {
      this.id = id;
    }

    @Override
    public String toString() {
      return work + " " + id + (failure == null ? "" : " (" + failure + ")");
    }
  }

  /** A fault of a host or its process, which lasts until the next process there starts. */
  static final class Fault {
    final FleetFaults.Kind kind;
    final String host;
    final long from = System.currentTimeMillis();
    long to = NEVER;

    private Fault(FleetFaults.Kind kind, String host) {
      this.kind = kind;
      this.host = host;
    }

    Duration overlap(long begin, long end) {
      return Duration.ofMillis(Math.max(0, Math.min(to, end) - Math.max(from, begin)));
    }
  }

  private static final String DAMPING = "is not called because it fails again and again";
  private static final Pattern DAMPED = Pattern.compile(" (\\S+) \\(stock\\) " + DAMPING);
  private static final Pattern NODE = Pattern.compile("Gossip node (\\S+) of cluster");

  final List<Life> lives = new ArrayList<>();
  final List<Fault> faults = new ArrayList<>();

  /** What the applications have found broken of their own things. */
  final List<String> damages = new ArrayList<>();

  /** The wrong answers that a caller which is no member has got during a drain delay. */
  final List<String> refusals = new ArrayList<>();

  /** Whether a caller has logged that it damps an instance. */
  boolean hasDamping;

  private boolean isClosed;
  private final Map<String, Request> requests = new LinkedHashMap<>();

  Collection<Request> requests() {
    return requests.values();
  }

  synchronized Life started(Host host, String service) {
    lives.add(new Life(host, service));
    return lives.get(lives.size() - 1);
  }

  synchronized boolean isReady(Life life) {
    return life.readyAt != NEVER;
  }

  synchronized void stopped(Life life, FleetFaults.Kind by) {
    life.stoppedAt = System.currentTimeMillis();
    life.stoppedBy = by;
  }

  synchronized void replaced(Life life) {
    life.replacedAt = System.currentTimeMillis();
  }

  synchronized void refusedOutsider(List<String> answers) {
    refusals.addAll(answers);
  }

  synchronized double shareOfFailedCalls(String callersHost) {
    return requests.values().stream()
        .filter(each -> each.caller != null && each.caller.host.equals(callersHost))
        .mapToInt(each -> each.failure == null ? 0 : 1)
        .average()
        .orElseThrow();
  }

  /** Notes a fault for the time that this takes. */
  void during(FleetFaults.Kind kind, String host, Runnable fault) {
    Fault noted = new Fault(kind, host);
    synchronized (this) {
      faults.add(noted);
    }
    fault.run();
    synchronized (this) {
      noted.to = System.currentTimeMillis();
    }
  }

  /** Returns the addresses of the running instances that a member has damped. */
  synchronized List<String> dampedBy(Life member) {
    return lives.stream()
        .filter(life -> life.service.equals(Fleet.STOCK) && life.stoppedBy == null)
        .filter(life -> member.damped.contains(life.nodeId))
        .map(life -> life.address)
        .toList();
  }

  /** Ignores what follows, such as the calls that fail when the fleet is taken down. */
  synchronized void close() {
    isClosed = true;
  }

  /** Reads a line of a process's output. The applications' class Ledger writes them. */
  synchronized void read(Life from, String line) {
    NODE.matcher(line).results().forEach(node -> from.nodeId = node.group(1));
    hasDamping |= line.contains(DAMPING);
    DAMPED.matcher(line).results().forEach(node -> from.damped.add(node.group(1)));
    String[] words = line.split(" ", 5);
    if (isClosed || words.length < 5 || !words[0].equals("#ledger")) {
      return;
    }
    long at = Long.parseLong(words[1]);
    switch (words[2]) {
      case "READY" -> from.readyAt = at;
      case "DAMAGED" -> damages.add(from + ": " + words[4]);
      default ->
          read(from, at, words[2], requests.computeIfAbsent(words[3], Request::new), words[4]);
    }
  }

  private static void read(Life from, long at, String event, Request request, String detail) {
    switch (event) {
      case "BEGAN" -> {
        request.caller = from;
        request.work = FleetPlan.Work.valueOf(detail);
        request.beganAt = at;
      }
      case "RECEIVED" -> {
        request.receivers.add(from);
        from.received.add(at);
      }
      case "POSTS" -> request.isPost = true;
      case "GETS" -> request.isGet = true;
      case "BOOKED" -> request.bookers.add(from);
      case "SENT" -> request.sentAt = at;
      case "SUCCEEDED", "GIVEN_UP" -> request.endedAt = at;
      case "FAILED" -> {
        request.endedAt = at;
        request.failure = detail;
      }
      default -> throw new IllegalArgumentException("no event of the ledger: " + event);
    }
  }
}
