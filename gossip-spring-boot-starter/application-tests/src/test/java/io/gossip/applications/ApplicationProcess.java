package io.gossip.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.TerminalFailureException;
import org.awaitility.core.ThrowingRunnable;

/** A program that runs as a process of its own. A wait that fails shows what it has printed. */
final class ApplicationProcess implements AutoCloseable {

  /** Only a test that fails waits this long, or one on a machine that is very busy. */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** Characters of the log in a failure's message. A larger one can fill the heap of the tests. */
  private static final int MAX_SHOWN = 200_000;

  private static final Pattern WARNING = Pattern.compile("^\\S+ +(WARN|ERROR) ");

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private final String name;
  private final Ports ports;
  private final Process process;
  private final Path log;

  private ApplicationProcess(String name, Ports ports, Process process, Path log) {
    this.name = name;
    this.ports = ports;
    this.process = process;
    this.log = log;
  }

  /** Starts any program in an empty folder. It ends with this JVM at the latest. */
  static ApplicationProcess start(String name, Ports ports, List<String> command) {
    try {
      Path folder = Build.newFolder(name);
      Path log = folder.resolve("output.log");
      ProcessBuilder builder =
          new ProcessBuilder(command)
              .directory(folder.toFile())
              .redirectErrorStream(true)
              .redirectOutput(log.toFile());
      // The seeds or keys of a developer's own cluster are not meant for this process.
      builder.environment().keySet().removeIf(key -> key.matches("(GOSSIP|SPRING)_.*"));
      Process process = builder.start();
      Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
      return new ApplicationProcess(name, ports, process, log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  String name() {
    return name;
  }

  Ports ports() {
    return ports;
  }

  long pid() {
    return process.pid();
  }

  /** Returns the argument with which another application joins this one. */
  String asSeed() {
    return "--gossip.seeds=" + Ports.HOST + ":" + ports.gossip();
  }

  String url(String path) {
    return "http://" + Ports.HOST + ":" + ports.http() + path;
  }

  /** Returns what the process has printed so far, on both streams. */
  String output() {
    try {
      return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the lines of Spring Boot's log with the level WARN or ERROR. */
  List<String> warnings() {
    return output().lines().filter(WARNING.asPredicate()).toList();
  }

  /** Returns the body of the answer, which must have the status 200. */
  String get(String path) {
    return answer(path, HttpRequest.newBuilder());
  }

  /** Posts nothing, and returns the body of the answer, which must have the status 200. */
  String post(String path) {
    return answer(path, HttpRequest.newBuilder().POST(HttpRequest.BodyPublishers.noBody()));
  }

  private String answer(String path, HttpRequest.Builder request) {
    HttpResponse<String> response = send(request.uri(URI.create(url(path))));
    assertThat(response.statusCode())
        .as("status of %s at %s, with the body %s", path, name, response.body())
        .isEqualTo(200);
    return response.body();
  }

  HttpResponse<String> send(HttpRequest.Builder request) {
    try {
      return HTTP.send(request.timeout(PATIENCE).build(), HttpResponse.BodyHandlers.ofString());
    } catch (IOException e) {
      throw new AssertionError(name + " does not answer", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Writes an empty line to the standard input. */
  void pressEnter() throws IOException {
    process.getOutputStream().write('\n');
    process.getOutputStream().flush();
  }

  /** Waits until Spring Boot says that the application has started. */
  ApplicationProcess awaitStarted() {
    awaitLine("(process running for ");
    return this;
  }

  /** Waits for a line that contains this text, and returns the first one. */
  String awaitLine(String text) {
    awaitThat(() -> assertThat(output().contains(text)).as("it prints \"%s\"", text).isTrue());
    return output().lines().filter(line -> line.contains(text)).findFirst().orElseThrow();
  }

  /** Waits until the assertions hold, but not beyond the end of the process. */
  void awaitThat(ThrowingRunnable assertions) {
    try {
      await()
          .atMost(PATIENCE)
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(200))
          .pollInSameThread()
          .untilAsserted(() -> {
            boolean wasAlive = process.isAlive();
            try {
              assertions.run();
            } catch (AssertionError e) {
              if (wasAlive) {
                throw e;
              }
              throw new TerminalFailureException("the process has ended: " + e.getMessage());
            }
          });
    } catch (ConditionTimeoutException | TerminalFailureException e) {
      String all = output();
      String end = all.substring(Math.max(0, all.length() - MAX_SHOWN));
      throw new AssertionError("%s\n%s printed:\n%s".formatted(e.getMessage(), this, end), e);
    }
  }

  /** Waits until the process ends by itself, and returns its exit status. */
  int awaitExit() {
    awaitThat(() -> assertThat(process.isAlive()).as("it still runs").isFalse());
    return process.exitValue();
  }

  /** Asks the process to end, as {@code kill} does, and waits until it has. */
  void stop() {
    process.destroy();
    awaitExit();
  }

  /** Ends the process at once, as {@code kill -9} does. */
  @Override
  public void close() {
    process.destroyForcibly().onExit().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
  }

  @Override
  public String toString() {
    return name + " (" + log + ")";
  }
}
