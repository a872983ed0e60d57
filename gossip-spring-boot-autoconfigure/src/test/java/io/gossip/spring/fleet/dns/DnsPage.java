package io.gossip.spring.fleet.dns;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The examples of the manual's page on DNS. */
final class DnsPage {

  private DnsPage() {}

  static String example(String language, int index) throws IOException {
    return Pattern.compile("```" + language + "\\R(.*?)```", Pattern.DOTALL)
        .matcher(Files.readString(Path.of("..", "docs", "how-to", "DNS.md")))
        .results()
        .toList()
        .get(index)
        .group(1);
  }

  /** Returns an example in YAML, whose lines must not be nested, as properties. */
  static String[] properties(int index) throws IOException {
    return example("yaml", index)
        .lines()
        .map(line -> line.replaceFirst(" *#.*", "").replace(": ", "="))
        .toArray(String[]::new);
  }
}
