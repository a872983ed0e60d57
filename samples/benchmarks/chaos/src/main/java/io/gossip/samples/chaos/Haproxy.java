package io.gossip.samples.chaos;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A real HAProxy on loopback, with what its manual offers against bad servers. */
final class Haproxy implements AutoCloseable {

  private static final Optional<Path> PROGRAM =
      Stream.concat(
              Stream.of(System.getenv("PATH").split(File.pathSeparator)), Stream.of("/usr/sbin"))
          .map(folder -> Path.of(folder, "haproxy"))
          .filter(Files::isExecutable)
          .findFirst();

  private static final String SETTINGS =
      """
      global
        maxconn 2000
      listen orders
        mode http
        timeout connect 1s
        timeout server 2s
        timeout client 30s
        balance roundrobin
        retries 3
        option redispatch 1
        option allbackups
        option httpchk GET /health
        default-server check observe layer7 error-limit 3 on-error mark-down slowstart 30s
      """;

  private final Process process;

  /**
   * Starts the proxy.
   *
   * @param firstIsPreferred whether the other servers are called only while the first is down
   */
  Haproxy(int port, List<Integer> servers, boolean firstIsPreferred) {
    StringBuilder settings = new StringBuilder(SETTINGS).append("  bind 127.0.0.1:" + port + "\n");
    for (int server : servers) {
      boolean isBackup = firstIsPreferred && server != servers.get(0);
      settings.append(
          "  server s" + server + " 127.0.0.1:" + server + (isBackup ? " backup\n" : "\n"));
    }
    try {
      Path file = Files.writeString(Files.createTempFile("haproxy", ".cfg"), settings);
      file.toFile().deleteOnExit();
      process =
          new ProcessBuilder(PROGRAM.orElseThrow().toString(), "-q", "-db", "-f", file.toString())
              .inheritIO()
              .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Runtime.getRuntime().addShutdownHook(new Thread(this::close));
  }

  static boolean isInstalled() {
    return PROGRAM.isPresent();
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
