package io.gossip.spring;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A table of the manual that is generated from the code. With {@code -Dmanual.write} it is written
 * before it is compared.
 *
 * @param page path of the page in the repository
 * @param name name of the table in the comment before it
 */
public record GeneratedTable(String page, String name) {

  /** Fails unless the page has a table with exactly these headings and rows. */
  public void assertHas(List<String> headings, List<List<String>> rows) throws IOException {
    String table =
        line(headings)
            + "|---".repeat(headings.size())
            + "|\n"
            + rows.stream().map(GeneratedTable::line).collect(joining());
    Path file = Path.of("..", page);
    String text = Files.readString(file).replace("\r\n", "\n");
    String marker = "<!-- generated: " + name + " -->\n";
    assertThat(text).contains(marker);
    int begin = text.indexOf(marker) + marker.length();
    String expected =
        text.substring(0, begin)
            + "\n"
            + table
            + "\n"
            + text.substring(text.indexOf("<!-- end -->", begin));
    if (Boolean.getBoolean("manual.write")) {
      Files.writeString(file, expected);
    }
    assertThat(file).as("%s, which -Dmanual.write generates", page).hasContent(expected);
  }

  private static String line(List<String> cells) {
    return cells.stream()
        .map(cell -> cell.isEmpty() ? " " : " " + cell + " ")
        .collect(joining("|", "|", "|\n"));
  }
}
