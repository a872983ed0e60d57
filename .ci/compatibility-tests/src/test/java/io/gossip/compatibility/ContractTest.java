package io.gossip.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares what operators of an application rely on, in a running application of each version:
 * configuration, endpoints, meters, events, and the answers to callers that are no members.
 */
@Tag("slow")
@Tag("gate")
class ContractTest {

  /**
   * Lines of a {@link Contract} that differ on purpose. Everything written for the released version
   * still works: the new type accepts more values, or the new default is better.
   */
  private static final Set<String> DIFFERENT_ON_PURPOSE =
      Set.of(
          "property gossip.advertise.ignored-interfaces: java.util.List<java.lang.String>, default"
              + " \"[docker.*, veth.*, br-.*, virbr.*, vboxnet.*, utun.*]\"");

  @TempDir static Path folder;

  /** The contract of each run, so that this version runs once for all releases. */
  private static final Map<Run, Future<List<String>>> contracts = new HashMap<>();

  @AutoClose("shutdown")
  private static final ExecutorService threads = Executors.newCachedThreadPool();

  private record Run(Version version, Class<?> program) {}

  @BeforeAll
  static void assumeReleased() {
    Version.assumeReleased();
  }

  @ParameterizedTest
  @MethodSource(Version.RELEASES)
  void applicationWithDiscoveryAloneKeepsAllThatOperatorsUse(Version release) throws Exception {
    assertKept(release, DiscoveryContractProgram.class, "property", "endpoint", "meter", "event");
  }

  @ParameterizedTest
  @EnumSource(names = {"C31D57B", "BF90D0F8"})
  void applicationWithAllAddOnsKeepsAllThatOperatorsUse(Version release) throws Exception {
    assertKept(release, AddOnContractProgram.class, "endpoint", "meter", "event");
  }

  @Test
  void answersToEurekasClientsDnsQueriesAndPrometheusKeepTheirFieldsAndValues() throws Exception {
    assertKept(
        Version.BF90D0F8,
        RoutesContractProgram.class,
        "eureka",
        "dns",
        "targets",
        "endpoint",
        "meter",
        "event");
  }

  private static void assertKept(Version release, Class<?> program, String... kinds)
      throws Exception {
    Future<List<String>> released = contract(new Run(release, program)); // both run at once
    List<String> present = contract(new Run(Version.PRESENT, program)).get();
    List<String> missing = new ArrayList<>(released.get());
    assertThat(missing.stream().map(line -> line.substring(0, line.indexOf(' '))))
        .as("what the released version has")
        .contains(kinds);
    missing.removeAll(present);
    missing.removeAll(DIFFERENT_ON_PURPOSE);
    assertThat(missing)
        .withFailMessage(() ->
            "An application of the released version has these, one of this version does not:\n"
                + "- "
                + String.join(
                    "\n- ", missing.stream().map(line -> withSuccessor(line, present)).toList())
                + "\nKeep what was there beside what is new. DIFFERENT_ON_PURPOSE has what is"
                + " different and works as before.")
        .isEmpty();
  }

  private static Future<List<String>> contract(Run run) {
    return contracts.computeIfAbsent(
        run,
        absent ->
            threads.submit(() ->
                output(run)
                    .lines()
                    .filter(line -> line.startsWith(Contract.PREFIX))
                    .map(line -> line.substring(Contract.PREFIX.length()))
                    .toList()));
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
