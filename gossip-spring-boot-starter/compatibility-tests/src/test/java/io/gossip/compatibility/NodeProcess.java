package io.gossip.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/**
 * A program, such as {@link NodeProgram}, that runs in a process of its own, with the jars of one
 * version.
 */
final class NodeProcess implements AutoCloseable {

  private final String name;
  private final Version version;
  private final Process process;
  private final PrintStream input;
  private final List<String> printed = new CopyOnWriteArrayList<>();

  /** Starts a program whose first argument is the name. */
  NodeProcess(String name, Version version, Class<?> program, List<String> arguments) {
    this.name = name;
    this.version = version;
    List<String> command = version.java(program, "-Xmx128m");
    command.add(name);
    command.addAll(arguments);
    try {
      process = new ProcessBuilder(command).redirectErrorStream(true).start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    input = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
    Thread reader = new Thread(this::read, name + "-output");
    reader.setDaemon(true);
    reader.start();
  }

  private void read() {
    try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
      lines.lines().forEach(printed::add);
    } catch (IOException | UncheckedIOException e) {
      printed.add("output ended: " + e.getMessage());
    }
  }

  String name() {
    return name;
  }

  /** Returns the address of the node, as soon as it has started. */
  String address() {
    return "127.0.0.1:" + awaitLine("started ").substring("started ".length());
  }

  /** Sends a command to the program. */
  void tell(String command) {
    input.println(command);
  }

  /** Waits for a line that begins with this text, and returns the first one. */
  String awaitLine(String beginning) {
    await()
        .untilAsserted(() ->
            assertThat(printed)
                .as("output of %s", this)
                .anyMatch(line -> line.startsWith(beginning), "begins with " + beginning));
    return printed.stream().filter(line -> line.startsWith(beginning)).findFirst().orElseThrow();
  }

  /** Waits until the view of the node has exactly these members. */
  void awaitMembers(List<String> names) {
    await()
        .untilAsserted(() ->
            assertThat(last("members "))
                .as("members in the view of %s; it printed\n%s", this, output())
                .isEqualTo(names.toString()));
  }

  /** Waits until the node has a connection to each member that it should watch. */
  void awaitWatching() {
    await()
        .untilAsserted(() -> {
          tell("report");
          assertThat(last("watches "))
              .as("connections by which %s watches others; it printed\n%s", this, output())
              .matches("([1-9]\\d*) of \\1");
        });
  }

  /** Asks for reports until the line with this subject has this value. */
  void awaitReport(String subject, String value) {
    await()
        .untilAsserted(() -> {
          tell("report");
          assertThat(last(subject + " "))
              .as("%s of %s; it printed\n%s", subject, this, output())
              .isEqualTo(value);
        });
  }

  /** Returns the rest of the last line that begins with this text. */
  String last(String beginning) {
    return printed.stream()
        .filter(line -> line.startsWith(beginning))
        .reduce((first, second) -> second)
        .map(line -> line.substring(beginning.length()))
        .orElse("");
  }

  private String output() {
    return printed.stream().distinct().collect(Collectors.joining("\n"));
  }

  /** Returns the lines that the node has printed so far. */
  List<String> printed() {
    return List.copyOf(printed);
  }

  /** Kills the process, as {@code kill -9} does. */
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }

  @Override
  public String toString() {
    return "node %s (%s)".formatted(name, version);
  }
}
