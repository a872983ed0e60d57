package io.gossip.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PlantedBugTest {

  @Test
  void thereAreAtLeastTwentyFiveBugsWithDifferentNames() throws IOException {
    List<String> names = PlantedBug.all().stream().map(PlantedBug::name).toList();
    assertThat(names).hasSizeGreaterThanOrEqualTo(25).doesNotHaveDuplicates();
  }

  @Test
  void everyBugCanStillBePlanted() throws IOException {
    for (PlantedBug bug : PlantedBug.all()) {
      String source = Files.readString(PlantedBug.SOURCES.resolve(bug.file()));
      assertThat(bug.occurrences(source))
          .as("'%s': its old text in %s; the source has changed", bug.name(), bug.file())
          .isEqualTo(1);
      assertThat(bug.plantIn(source)).isNotEqualTo(source);
    }
  }

  @Tag("slow")
  @Tag("planted-bugs")
  @ParameterizedTest
  @MethodSource("bugs")
  void bugCompiles(PlantedBug bug) {
    assertThat(
            CompiledBugs.folderOf(bug)
                .resolve("io/gossip/" + bug.file().replace(".java", ".class")))
        .exists();
  }

  static Stream<Named<PlantedBug>> bugs() throws IOException {
    return PlantedBug.all().stream().map(bug -> Named.of(bug.name(), bug));
  }
}
