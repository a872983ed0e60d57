package io.gossip.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares what operators of an application rely on, in a running application of each version:
 * configuration, endpoints, meters and events.
 */
@Tag("slow")
@Tag("once")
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
  private static final Map<Run, List<String>> contracts = new HashMap<>();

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

  @Test
  void applicationWithAllAddOnsKeepsAllThatOperatorsUse() throws Exception {
    assertKept(Version.C31D57B, AddOnContractProgram.class, "endpoint", "meter", "event");
  }

  private static void assertKept(Version release, Class<?> program, String... kinds)
      throws Exception {
    List<String> missing = new ArrayList<>(contract(new Run(release, program)));
    List<String> present = contract(new Run(Version.PRESENT, program));
    assertThat(missing.stream().map(line -> line.substring(0, line.indexOf(' '))))
        .as("what the released version has")
        .contains(kinds);
    missing.removeAll(present);
    missing.removeAll(DIFFERENT_ON_PURPOSE);
    assertThat(missing)
        .withFailMessage(
            () ->
                "An application of the released version has these, one of this version does not:\n"
                    + "- "
                    + String.join(
                        "\n- ", missing.stream().map(line -> withSuccessor(line, present)).toList())
                    + "\nKeep what was there beside what is new. DIFFERENT_ON_PURPOSE has what is"
                    + " different and works as before.")
        .isEmpty();
  }

  private static List<String> contract(Run run) throws Exception {
    if (!contracts.containsKey(run)) {
      contracts.put(
          run,
          output(run)
              .lines()
              .filter(line -> line.startsWith(Contract.PREFIX))
              .map(line -> line.substring(Contract.PREFIX.length()))
              .toList());
    }
    return Objects.requireNonNull(contracts.get(run));
  }

  private static String output(Run run) throws Exception {
    Path own = Files.createTempDirectory(folder, run.version().name());
    Path file = own.resolve("output.txt");
    List<String> command = run.version().java(run.program(), "-Xmx256m");
    command.add(own.toString());
    Process program =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(file.toFile()).start();
    boolean ended = program.waitFor(2, TimeUnit.MINUTES);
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
