package io.gossip.applications;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Consul's own agent, as a server for development on loopback. */
final class RealConsul {

  static final Optional<Path> PROGRAM =
      Stream.of(System.getenv("PATH").split(File.pathSeparator))
          .map(folder -> Path.of(folder, "consul"))
          .filter(Files::isExecutable)
          .findFirst();

  private RealConsul() {}

  /** Starts an agent, and does not wait for it. */
  static ApplicationProcess start(Ports ports) {
    String settings =
        """
        bind_addr = "%1$s"
        client_addr = "%1$s"
        disable_update_check = true
        log_level = "info"
        ports { http = %2$d, serf_lan = %3$d, server = %4$d, serf_wan = -1, dns = -1, grpc = -1 }
        """
            .formatted(Ports.HOST, ports.http(), ports.gossip(), Ports.next());
    String program = PROGRAM.orElseThrow().toString();
    return ApplicationProcess.start(
        "consul", ports, List.of(program, "agent", "-dev", "-hcl", settings));
  }
}
