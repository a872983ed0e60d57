package io.gossip.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs the shell commands of the manual. */
final class Commands {

  private Commands() {}

  /** Skips the calling test if one of these programs is missing. */
  static void assumeInstalled(String... tools) {
    for (String tool : tools) {
      assumeTrue(
          Stream.of(System.getenv("PATH").split(File.pathSeparator))
              .anyMatch(folder -> Files.isExecutable(Path.of(folder, tool))),
          tool + " is not installed");
    }
  }

  /** Runs commands against this application, and returns each answer with its status behind it. */
  static String curl(ApplicationProcess shop, String options, String commands) {
    assertThat(commands).contains("localhost:8080");
    return shell(
        "curl() { command curl -sS --noproxy '*' -w '<%{http_code}>' "
            + options
            + " \"$@\"; }\n"
            + commands.replace("localhost:8080", shop.url("")));
  }

  static String shell(String script) {
    try (ApplicationProcess shell =
        ApplicationProcess.start("sh", Ports.free(), List.of("sh", "-ec", script))) {
      assertThat(shell.awaitExit()).as(shell::output).isZero();
      return shell.output();
    }
  }
}
