package io.gossip.spring.fleet.dns;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Assumptions;

/** Runs the counterparts of the DNS server. */
final class Programs {

  private Programs() {}

  /** Returns the output with single spaces. Skips the test if the program is missing. */
  static String run(String command) {
    try {
      Process process = new ProcessBuilder(command.split(" ")).redirectErrorStream(true).start();
      return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
          .replaceAll("[ \t]+", " ")
          .strip();
    } catch (IOException e) {
      return Assumptions.abort(e.toString());
    }
  }

  static void assumeInstalled(String program) {
    run(program + " -v");
  }

  static String dig(int port, String arguments) {
    return run("dig @127.0.0.1 -p " + port + " " + arguments);
  }
}
