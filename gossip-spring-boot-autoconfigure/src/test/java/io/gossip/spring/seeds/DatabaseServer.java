package io.gossip.spring.seeds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** A real database on loopback. If its program is missing, the calling test is skipped. */
record DatabaseServer(Process process, String url) implements AutoCloseable {

  private static final String USER = System.getProperty("user.name");

  static DatabaseServer postgres(Path folder) throws IOException {
    Path programs = find("initdb").toRealPath().getParent();
    int port = freePort();
    List<String> command = new ArrayList<>();
    if (USER.equals("root")) { // PostgreSQL refuses to run as root
      Files.setOwner(
          folder,
          folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
      command.addAll(List.of(find("setpriv").toString(), "--reuid=nobody"));
    }
    String script =
        "\"$0/initdb\" -N -A trust -U test data && exec \"$0/postgres\" -F -D data -k '' -h 127.0.0.1 -p "
            + port;
    command.addAll(List.of("sh", "-c", script, String.valueOf(programs)));
    return start(folder, command, "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=test");
  }

  static DatabaseServer mariaDb(Path folder) throws IOException {
    int port = freePort();
    return start(
        folder,
        List.of(
            find("mariadbd").toString(),
            "--no-defaults",
            "--skip-grant-tables",
            "--user=" + USER,
            "--datadir=" + folder,
            "--socket=" + folder.resolve("socket"),
            "--bind-address=127.0.0.1",
            "--port=" + port),
        "jdbc:mariadb://127.0.0.1:"
            + port
            + "/shop?createDatabaseIfNotExist=true&useAffectedRows=true");
  }

  private static DatabaseServer start(Path folder, List<String> command, String url)
      throws IOException {
    Path log = folder.resolve("output.log");
    Process process =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptionsInstanceOf(SQLException.class)
        .untilAsserted(() -> {
          assertThat(process.isAlive()).as(Files.readString(log)).isTrue();
          DriverManager.getConnection(url).close();
        });
    return new DatabaseServer(process, url);
  }

  private static Path find(String program) {
    List<String> folders =
        new ArrayList<>(List.of(System.getenv("PATH").split(File.pathSeparator)));
    folders.add("/usr/sbin");
    Stream.ofNullable(new File("/usr/lib/postgresql").listFiles())
        .flatMap(Stream::of)
        .forEach(version -> folders.add(version + "/bin"));
    return folders.stream()
        .map(folder -> Path.of(folder, program))
        .filter(Files::isExecutable)
        .findFirst()
        .orElseGet(() -> Assumptions.abort(program + " is not installed"));
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  @Override
  public void close() {
    process.destroy();
    process.onExit().orTimeout(1, TimeUnit.MINUTES).join();
  }
}
