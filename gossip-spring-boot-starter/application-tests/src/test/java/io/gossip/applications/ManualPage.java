package io.gossip.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;

/** A page of the manual, from which tests take the examples as they are written. */
record ManualPage(String path, String text) {

  /** A field of JSON with a text or a number as its value. */
  private static final Pattern FIELD = Pattern.compile("\"\\w+\": (\"[^\"]*\"|\\d+)");

  /** Reads the page with this path in the repository. */
  static ManualPage read(String path) {
    try {
      return new ManualPage(path, Files.readString(Build.MODULE.resolve("../../" + path)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns all blocks of code in this language, of which there is at least one. */
  List<String> examples(String language) {
    List<String> blocks =
        Pattern.compile("^```" + language + "$\\R(.*?)^```$", Pattern.DOTALL | Pattern.MULTILINE)
            .matcher(text)
            .results()
            .map(block -> block.group(1))
            .toList();
    assertThat(blocks).as("examples in %s on the page %s", language, path).isNotEmpty();
    return blocks;
  }

  /** Returns the page from this heading on. */
  ManualPage from(String heading) {
    assertThat(text.lines()).as("headings of the page %s", path).contains(heading);
    return new ManualPage(path, text.substring(text.indexOf(heading)));
  }

  String firstExample(String language) {
    return examples(language).get(0);
  }

  /** Returns the fields of the first example in JSON, as an application writes them. */
  List<String> jsonFields() {
    return FIELD
        .matcher(firstExample("json"))
        .results()
        .map(field -> field.group().replace("\": ", "\":"))
        .toList();
  }
}
