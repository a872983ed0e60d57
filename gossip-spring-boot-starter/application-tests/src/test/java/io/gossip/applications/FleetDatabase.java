package io.gossip.applications;

import static org.awaitility.Awaitility.await;

import io.gossip.lab.Host;
import io.gossip.lab.HostProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** A real PostgreSQL for the table of seeds, on a host of its own. */
final class FleetDatabase implements AutoCloseable {

  /** Its shared memory ends with it, and it refuses to run as root. */
  private static final List<String> SHELL =
      List.of("unshare", "--ipc", "setpriv", "--reuid=nobody", "sh", "-c");

  private static final String SCRIPT =
      """
      cd "$1" && rm -f data/postmaster.pid
      [ -d data ] || { "$0/initdb" -N -A trust -U test --no-locale data &&
        echo 'host all all samenet trust' >>data/pg_hba.conf; }
      exec "$0/postgres" -F -D data -k '' -h '*' -c dynamic_shared_memory_type=mmap
      """;

  private final Host host;
  private final Path programs =
      Stream.ofNullable(new File("/usr/lib/postgresql").listFiles())
          .flatMap(Stream::of)
          .map(version -> version.toPath().resolve("bin"))
          .filter(folder -> Files.isExecutable(folder.resolve("initdb")))
          .findFirst()
          .orElseGet(() -> Assumptions.abort("PostgreSQL is not installed"));
  private final Path folder = Files.createTempDirectory("fleet-database");
  private HostProcess process;

  FleetDatabase(Host host) throws IOException {
    this.host = host;
    host.run("chown", "nobody", folder.toString());
    process = start();
  }

  /** With TLS, the driver itself would end the wait for a server that is silent from the start. */
  List<String> arguments() {
    return List.of(
        "--gossip.seed-table.enabled=true",
        "--gossip.seed-table.username=test",
        "--gossip.seed-table.url=jdbc:postgresql://"
            + host.address()
            + "/postgres?sslmode=disable");
  }

  /** Accepts connections from now on, and answers no login. */
  void stall() {
    process.signal("STOP");
  }

  /** Lets another server take its address. The connections that wait never get an answer. */
  void failOver() {
    host.losePower();
    await("the database ends").until(() -> !process.isAlive());
    host.boot();
    process = start();
  }

  private HostProcess start() {
    AtomicBoolean isReady = new AtomicBoolean();
    List<String> command =
        Stream.concat(SHELL.stream(), Stream.of(SCRIPT, programs.toString(), folder.toString()))
            .toList();
    HostProcess started =
        host.start(
            host.name(),
            command,
            Map.of("LC_ALL", "C"),
            line -> isReady.compareAndSet(false, line.contains("ready to accept connections")));
    await("the database is ready")
        .atMost(Duration.ofMinutes(2))
        .failFast("the database has ended", () -> !started.isAlive())
        .untilTrue(isReady);
    return started;
  }

  @Override
  public void close() {
    host.losePower();
    host.boot();
    host.run("rm", "-rf", folder.toString());
  }
}
