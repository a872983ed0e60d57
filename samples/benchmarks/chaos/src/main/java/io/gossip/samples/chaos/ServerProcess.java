package io.gossip.samples.chaos;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.springframework.util.FileSystemUtils;

/** The process of a server, with a temporary directory. Both end when this JVM ends. */
final class ServerProcess implements AutoCloseable {

  private final Path directory;
  private final Process process;

  /** Starts the command, and waits until its output contains the text {@code ready}. */
  ServerProcess(Path directory, List<String> command, String ready) throws IOException {
    this.directory = directory;
    Path log = directory.resolve("server.log");
    process =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    Wait.atMost(60, () -> !process.isAlive() || read(log).contains(ready));
    if (!read(log).contains(ready)) {
      throw new IOException(command + " has not started:\n" + read(log));
    }
  }

  private static String read(Path log) {
    try {
      return Files.readString(log, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    process.destroy();
    if (!Wait.atMost(5, () -> !process.isAlive())) {
      process.destroyForcibly();
    }
    FileSystemUtils.deleteRecursively(directory.toFile());
  }
}
