package io.gossip.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
@Tag("planted-bugs")
@Execution(ExecutionMode.CONCURRENT)
class PlantedBugsAreFoundTest {

  @ParameterizedTest
  @MethodSource("io.gossip.sim.PlantedBugTest#bugs")
  void simulatorFindsTheBug(PlantedBug bug) throws IOException, InterruptedException {
    assertThat(PlantedBugs.play(CompiledBugs.folderOf(bug)))
        .as("the seed that finds '%s'", bug.name())
        .matches("\\d+\t.*");
  }

  @Test
  void simulatorFindsNothingWithoutABug(@TempDir Path folder)
      throws IOException, InterruptedException {
    assertThat(PlantedBugs.play(folder)).startsWith("-\tsurvived");
  }
}
