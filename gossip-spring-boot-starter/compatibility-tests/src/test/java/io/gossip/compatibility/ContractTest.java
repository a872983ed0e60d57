package io.gossip.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares what operators of an application rely on, in a running application of each version:
 * configuration, endpoints, meters, events, and the answers to callers that are no members.
 */
@Tag("slow")
@Tag("gate")
class ContractTest {

  @TempDir static Path folder;

  @AutoClose("shutdown")
  private static final ExecutorService threads = Executors.newCachedThreadPool();

  private record Run(Version version, Class<?> program) {}

  @BeforeAll
  static void assumeReleased() {
    Version.assumeReleased();
  }

  @Test
  void applicationWithDiscoveryAloneKeepsAllThatOperatorsUse() throws Exception {
    assertKept(DiscoveryContractProgram.class, "property", "endpoint", "meter", "event");
  }

  @Test
  void applicationWithAllAddOnsKeepsAllThatOperatorsUse() throws Exception {
    assertKept(AddOnContractProgram.class, "endpoint", "meter", "event");
  }

  @Test
  void answersToEurekasClientsDnsQueriesAndPrometheusKeepTheirFieldsAndValues() throws Exception {
    assertKept(
        RoutesContractProgram.class, "eureka", "dns", "targets", "endpoint", "meter", "event");
  }

  private static void assertKept(Class<?> program, String... kinds) throws Exception {
    Future<List<String>> released =
        contract(new Run(Version.RELEASED, program)); // both run at once
    List<String> present = contract(new Run(Version.PRESENT, program)).get();
    List<String> missing = new ArrayList<>(released.get());
    assertThat(missing.stream().map(line -> line.substring(0, line.indexOf(' '))))
        .as("what the released version has")
        .contains(kinds);
    missing.removeAll(present);
    List<String> breaks = DeliberateBreak.notAmong(missing);
    assertThat(breaks)
        .withFailMessage(() ->
            "An application of the released version has these, one of this version does not:\n"
                + "- "
                + String.join(
                    "\n- ", breaks.stream().map(line -> withSuccessor(line, present)).toList())
                + "\nKeep them. What users gain by goes into DeliberateBreak.")
        .isEmpty();
  }

  private static Future<List<String>> contract(Run run) {
    return threads.submit(() ->
        output(run)
            .lines()
            .filter(line -> line.startsWith(Contract.PREFIX))
            .map(line -> line.substring(Contract.PREFIX.length()))
            .toList());
  }

  private static String output(Run run) throws Exception {
    Path own = Files.createTempDirectory(folder, run.version().name());
    Path file = own.resolve("output.txt");
    List<String> command = run.version().java(run.program(), "-Xmx256m");
    command.add(own.toString());
    Process program =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(file.toFile()).start();
    boolean ended = program.waitFor(4, TimeUnit.MINUTES);
    program.destroyForcibly().waitFor();
    String output = Files.readString(file);
    assertThat(ended && program.exitValue() == 0)
        .withFailMessage("%s failed. It printed\n%s", run, output)
        .isTrue();
    return output;
  }

  /** Adds the present line with the same name, if there is one. */
  private static String withSuccessor(String missing, List<String> present) {
    String name = missing.substring(0, missing.lastIndexOf(':') + 1);
    return present.stream()
        .filter(line -> !name.isEmpty() && line.startsWith(name))
        .findFirst()
        .map(line -> missing + " (is now " + line.substring(name.length()).strip() + ")")
        .orElse(missing);
  }
}
