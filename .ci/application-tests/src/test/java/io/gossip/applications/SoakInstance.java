package io.gossip.applications;

import static org.awaitility.Awaitility.await;

import io.gossip.lab.Host;
import io.gossip.lab.HostProcess;
import io.gossip.lab.Lab;
import java.io.File;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;

/** The application of the {@link Soak} on one host, through all its restarts. */
final class SoakInstance {
  private static final Pattern FIGURE = Pattern.compile("([^{ ]+)=(-?\\d+)");
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  private final Host host;
  private final List<String> command = new ArrayList<>();
  private final Queue<String> reports = new ConcurrentLinkedQueue<>();
  private HostProcess process;
  private boolean isReady;

  SoakInstance(Application application, Host host, String zone, String seeds) {
    this.host = host;
    command.add(Application.JAVA);
    command.addAll(application.jvmOptions());
    // A full collection then leaves nothing but what the application still needs.
    command.addAll(List.of("-XX:MarkSweepDeadRatio=0", "-XX:SoftRefLRUPolicyMSPerMB=0"));
    command.addAll(
        List.of(
            "-cp",
            application.classes() + File.pathSeparator + application.classPath(),
            application.mainClass(),
            "--host=" + host.name(),
            "--spring.application.name=soaked",
            "--spring.http.clients.connect-timeout=1s",
            "--spring.http.clients.read-timeout=2s",
            "--gossip.cluster-name=soak",
            "--gossip.seeds=" + seeds,
            "--gossip.instance.zone=" + zone,
            "--gossip.encryption.keys=" + Lab.KEY,
            "--gossip.settings.keys=soak.*"));
    this.process = launch();
  }

  private HostProcess launch() {
    return host.start(
        host.name(),
        command,
        Map.of(),
        line -> {
          if (line.startsWith("#")) {
            reports.add(line);
          }
        });
  }

  boolean isReady() {
    isReady = isReady || reports.poll() != null;
    return isReady;
  }

  void signal(String signal) {
    process.signal(signal);
  }

  /** Ends a process that is ready with this signal, and starts another one. */
  void replace(String signal) {
    signal(signal);
    await(host + " ends").atMost(PATIENCE).until(() -> !process.isAlive());
    isReady = false;
    process = launch();
  }

  void askForFigures() {
    await(host + " is ready").atMost(PATIENCE).until(this::isReady);
    process.tell("");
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
}
