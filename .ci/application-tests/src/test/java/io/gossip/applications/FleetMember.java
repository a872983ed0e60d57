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
    life = ledger.started(host.name(), service);
    process = launch(life);
  }

  String service() {
    return life.service;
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

  /** Ends the process in this way, and waits until it is gone. */
  void stop(Kind kind) {
    ledger.stopped(life, kind);
    switch (kind) {
      case DEPLOYMENT -> signal("TERM");
      case KILL -> signal("KILL");
      default -> host.losePower();
    }
    await(host + " ends").atMost(PATIENCE).until(() -> !process.isAlive());
  }

  /** Starts another process, and does not wait for it. */
  void start(String service) {
    life = ledger.started(host.name(), service);
    process = launch(life);
  }

  void kill() {
    process.kill();
  }

  Map<String, Long> awaitFigures() {
    String report =
        await(host + " reports").atMost(PATIENCE).until(reports::poll, Objects::nonNull);
    Map<String, Long> figures = new LinkedHashMap<>();
    FIGURE
        .matcher(report)
        .results()
        .forEach(each -> figures.put(each.group(1), Long.valueOf(each.group(2))));
    return figures;
  }

  private HostProcess launch(Ledger.Life next) {
    List<String> named = new ArrayList<>(command);
    named.add("--spring.application.name=" + next.service);
    return host.start(
        host.name(),
        named,
        Map.of(),
        line -> {
          if (line.startsWith("#figures")) {
            reports.add(line);
          } else {
            ledger.read(next, line);
          }
        });
  }
}
