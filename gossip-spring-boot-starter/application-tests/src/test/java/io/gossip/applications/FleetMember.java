package io.gossip.applications;

import static org.awaitility.Awaitility.await;

import io.gossip.applications.FleetFaults.Kind;
import io.gossip.lab.Host;
import io.gossip.lab.HostProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;

/** The application of a {@link Fleet} on one host, through all its restarts. */
final class FleetMember {

  private static final Pattern FIGURE = Pattern.compile("([^{ ]+)=(-?\\d+)");
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  final Host host;
  private final Ledger ledger;
  private final List<String> command;
  private final Queue<String> reports = new ConcurrentLinkedQueue<>();
  private Ledger.Life life;
  private HostProcess process;

  /** Starts the first process, and does not wait for it. */
  FleetMember(Host host, Ledger ledger, String service, List<String> command) {
    this.host = host;
    this.ledger = ledger;
    this.command = command;
    life = ledger.started(host, service);
    process = launch(life);
  }

  /** Starts the same application on another host, and does not wait for it. */
  FleetMember copyOn(Host other) {
    return new FleetMember(other, ledger, life.service, command);
  }

  Ledger.Life life() {
    return life;
  }

  String service() {
    return life.service;
  }

  boolean isRunning() {
    return life.stoppedBy == null;
  }

  boolean answersOutsiders() {
    return command.containsAll(FleetOutsider.PORTS);
  }

  boolean isReady() {
    return ledger.isReady(life);
  }

  void awaitReady() {
    await(host + " is ready")
        .atMost(PATIENCE)
        .failFast(host + " has ended", () -> !process.isAlive())
        .until(this::isReady);
  }

  void signal(String signal) {
    process.signal(signal);
  }

  /** Lets a caller begin its calls, or asks an application of the soak for its figures. */
  void pressEnter() {
    awaitReady();
    process.tell("");
  }

  /** Lets the application read its configuration again, and waits until it has. */
  void refresh() {
    process.tell("refresh");
    awaitReport();
  }

  /** Lets the job end for which a stopping caller waits. */
  void endJob() {
    process.tell("end of job");
  }

  /** Begins to end the process in this way. */
  void beginStop(Kind kind) {
    ledger.stopped(life, kind);
    switch (kind) {
      case DEPLOYMENT -> signal("TERM");
      case KILL -> signal("KILL");
      default -> host.losePower();
    }
  }

  void awaitEnd() {
    await(host + " ends").atMost(PATIENCE).until(() -> !process.isAlive());
  }

  /** Starts another process, and does not wait for it. */
  void start(String service) {
    life = ledger.started(host, service);
    process = launch(life);
  }

  void kill() {
    process.kill();
  }

  Map<String, Long> awaitFigures() {
    String report = awaitReport();
    Map<String, Long> figures = new LinkedHashMap<>();
    FIGURE
        .matcher(report)
        .results()
        .forEach(each -> figures.put(each.group(1), Long.valueOf(each.group(2))));
    return figures;
  }

  private String awaitReport() {
    return await(host + " reports").atMost(PATIENCE).until(reports::poll, Objects::nonNull);
  }

  private HostProcess launch(Ledger.Life next) {
    next.isCanary = command.contains("--gossip.instance.version=2");
    List<String> named = new ArrayList<>(command);
    named.add("--host=" + host.name());
    boolean isStaging = next.service.equals(Fleet.STAGING);
    boolean isInLane = next.service.equals(Fleet.LANE);
    named.add("--spring.application.name=" + (isStaging || isInLane ? Fleet.STOCK : next.service));
    if (isInLane) {
      named.add("--gossip.instance.lane=ada");
    }
    named.add("--gossip.cluster-name=" + (isStaging ? Fleet.STAGING : "fleet"));
    return host.start(
        host.name(),
        named,
        Map.of(),
        line -> {
          if (line.startsWith("#figures") || line.equals("#refreshed")) {
            reports.add(line);
          } else {
            ledger.read(next, line);
          }
        });
  }
}
