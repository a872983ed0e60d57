package io.gossip.compatibility;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the page of the public API with the types that this version gives to programs. */
@Tag("slow") // it reads jars, which mvn test does not build
@Tag("gate")
class PublicApiPageTest {

  private static final Path PAGE = Path.of("..", "..", "docs", "reference", "API.md");

  @Test
  void pageListsEachPublicTypeAndNoOther() throws IOException {
    List<String> expected = rows();

    assertThat(Files.readAllLines(PAGE))
        .filteredOn(line -> line.startsWith("| `io.gossip"))
        .as("the table of %s, which should be%n%s%n", PAGE, String.join("\n", expected))
        .containsExactlyElementsOf(expected);
  }

  /** Returns a row for each package. A nested type is named only if its outer type is no API. */
  private static List<String> rows() {
    Map<String, Class<?>> types =
        new PublicApi(PublicApiPageTest.class.getClassLoader(), Version.PRESENT.jars()).types();
    Map<String, String> byPackage =
        types.values().stream()
            .filter(type -> !types.containsValue(type.getDeclaringClass()))
            .collect(
                groupingBy(
                    Class::getPackageName,
                    TreeMap::new,
                    mapping(PublicApiPageTest::nameInPackage, joining("`, `"))));
    return byPackage.entrySet().stream()
        .map(row -> "| `%s` | `%s` |".formatted(row.getKey(), row.getValue()))
        .toList();
  }

  private static String nameInPackage(Class<?> type) {
    return type.getName().substring(type.getPackageName().length() + 1).replace('$', '.');
  }
}
