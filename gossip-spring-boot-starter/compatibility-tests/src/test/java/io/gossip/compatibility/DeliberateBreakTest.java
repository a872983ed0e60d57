package io.gossip.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the deliberate breaks with the first section "What can break" of the changelog. */
class DeliberateBreakTest {

  private static final Path CHANGELOG = Path.of("..", "..", "CHANGELOG.md");

  @Test
  void changelogListsEachBreakAndNoOther() throws IOException {
    assertThat(entries())
        .map(entry -> entry.replaceFirst("(?s)^\\*\\*(.*?)\\*\\*.*", "$1"))
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(DeliberateBreak.values()).map(DeliberateBreak::title).toList());
  }

  @Test
  void eachBreakHasItsUpgradeStep() throws IOException {
    assertThat(entries())
        .isNotEmpty()
        .allSatisfy(entry -> assertThat(entry).containsPattern("To upgrade, \\S+"));
  }

  private static List<String> entries() throws IOException {
    String section =
        Files.readString(CHANGELOG).split("(?m)^### What can break$", -1)[1].split("(?m)^#", -1)[0];
    return Stream.of(section.split("(?m)^- ", -1)).skip(1).toList();
  }
}
