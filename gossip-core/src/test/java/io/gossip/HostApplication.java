package io.gossip;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossip.netty.TransportType;
import io.netty.channel.epoll.Epoll;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;

/** A process that runs {@link HostMain}. */
final class HostApplication implements AutoCloseable {

  static final Duration PATIENCE = Duration.ofSeconds(60);

  private final Process process;
  private final PrintStream commands;
  private final Path output;

  /**
   * Starts the process.
   *
   * @param shell a command that prepares the process, such as {@code ulimit -n 200}
   */
  HostApplication(Path folder, TransportType transport, String shell, String... options)
      throws IOException {
    assumeTrue(Files.isExecutable(Path.of("/bin/sh")));
    assumeTrue(transport != TransportType.EPOLL || Epoll.isAvailable());
    List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", shell + "; exec \"$@\"", "sh"));
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of(options));
    command.addAll(List.of("-cp", classPath(folder), HostMain.class.getName(), transport.name()));
    output = Files.createTempFile(folder, "host", ".log");
    process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    commands = new PrintStream(process.getOutputStream(), true, UTF_8);
  }

  /** Classes come from jars, as in production: a class in a folder needs a free descriptor. */
  private static String classPath(Path folder) throws IOException {
    List<String> entries = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      boolean isProduct = Files.exists(Path.of(entry, "io/gossip/GossipNode.class"));
      entries.add(isProduct ? jar(Path.of(entry), folder).toString() : entry);
    }
    return String.join(File.pathSeparator, entries);
  }

  private static Path jar(Path classes, Path folder) throws IOException {
    Path jar = Files.createTempFile(folder, "core", ".jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
        Stream<Path> files = Files.walk(classes)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        out.putNextEntry(new JarEntry(classes.relativize(file).toString()));
        Files.copy(file, out);
      }
    }
    return jar;
  }

  /** Runs a command, and returns what the process has printed meanwhile. */
  String run(String command) {
    int before = output().length();
    commands.println(command);
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(20))
        .untilAsserted(() -> assertThat(output().substring(before)).contains("done " + command));
    return output().substring(before);
  }

  /** Waits until the process has printed all of this. */
  void awaitOutput(String... texts) {
    await().atMost(PATIENCE).untilAsserted(() -> assertThat(output()).contains(texts));
  }

  String output() {
    try {
      return new String(Files.readAllBytes(output), UTF_8);
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
