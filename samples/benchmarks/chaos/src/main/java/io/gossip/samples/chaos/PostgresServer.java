package io.gossip.samples.chaos;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A real PostgreSQL, from Debian's package, on a free port of loopback. Its commits do not wait for
 * the disk, so the disk does not limit the rate of writes.
 */
final class PostgresServer implements AutoCloseable {

  private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));

  private final int port = FreePorts.find(1).get(0);
  private final ServerProcess process;

  PostgresServer() throws IOException, InterruptedException {
    List<String> initdb =
        command(
            "initdb", "-D", "data", "--username=shop", "--auth=trust", "--no-locale", "--no-sync");
    Path directory = Files.createTempDirectory("postgres");
    if (IS_ROOT) {
      Files.setOwner(
          directory,
          directory
              .getFileSystem()
              .getUserPrincipalLookupService()
              .lookupPrincipalByName("postgres"));
    }
    Process creation =
        new ProcessBuilder(initdb)
            .directory(directory.toFile())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    if (creation.waitFor() != 0) {
      throw new IOException(initdb + " failed");
    }
    process =
        new ServerProcess(
            directory,
            command(
                "postgres",
                "-D",
                "data",
                "--listen_addresses=127.0.0.1",
                "--port=" + port,
                "--unix_socket_directories=",
                "--fsync=off"),
            "ready to accept connections");
  }

  String url() {
    return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=shop";
  }

  private static List<String> command(String program, String... args) throws IOException {
    List<String> command = new ArrayList<>();
    if (IS_ROOT) { // PostgreSQL does not run as root
      command.addAll(List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"));
    }
    try (Stream<Path> versions = Files.list(Path.of("/usr/lib/postgresql"))) {
      command.add(
          versions
              .map(version -> version.resolve("bin").resolve(program))
              .filter(Files::isExecutable)
              .max(Comparator.naturalOrder())
              .orElseThrow(() -> new IOException("This needs the package postgresql"))
              .toString());
    }
    command.addAll(List.of(args));
    return command;
  }

  @Override
  public void close() {
    process.close();
  }
}
