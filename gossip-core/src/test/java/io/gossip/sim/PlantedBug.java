package io.gossip.sim;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;

/**
 * A mistake that a developer could make in the engine, as a change of one source file.
 *
 * @param name what the engine does then
 * @param file below {@code io/gossip}
 * @param old text that is in the file once, however it is indented or wrapped there
 * @param planted the text that replaces it
 */
record PlantedBug(String name, String file, String old, String planted) {
  static final Path SOURCES = Path.of("src", "main", "java", "io", "gossip");

  private static final String RESOURCE = "/planted-bugs.txt";
  private static final String HEADING = "== ";
  private static final Pattern TOKEN = Pattern.compile("\\w+|\\S");

  /** Returns all bugs. */
  static List<PlantedBug> all() throws IOException {
    try (InputStream text = PlantedBug.class.getResourceAsStream(RESOURCE)) {
      if (text == null) {
        throw new IllegalStateException(RESOURCE + " is missing");
      }
      return parse(new String(text.readAllBytes(), StandardCharsets.UTF_8).lines().toList());
    }
  }

  private static List<PlantedBug> parse(List<String> lines) {
    List<PlantedBug> bugs = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).startsWith(HEADING)) {
        int end = i + 2;
        while (end < lines.size() && !lines.get(end).startsWith(HEADING)) {
          end++;
        }
        List<String> change = lines.subList(i + 2, end);
        bugs.add(
            new PlantedBug(
                lines.get(i).substring(HEADING.length()),
                lines.get(i + 1),
                text(change, '-'),
                text(change, '+')));
      }
    }
    return bugs;
  }

  private static String text(List<String> change, char sign) {
    List<String> text = new ArrayList<>();
    for (String line : change) {
      if (!line.isEmpty() && line.charAt(0) == sign) {
        text.add(line.substring(1));
      }
    }
    return String.join("\n", text);
  }

  /** Returns how often the old text is in a source. */
  int occurrences(String source) {
    return (int) matcher(source).results().count();
  }

  /** Returns the source with the bug in it. */
  String plantIn(String source) {
    return matcher(source).replaceAll(Matcher.quoteReplacement(planted));
  }

  private Matcher matcher(String source) {
    String tokens =
        TOKEN
            .matcher(old)
            .results()
            .map(token -> Pattern.quote(token.group()))
            .collect(Collectors.joining("\\s*"));
    return Pattern.compile(tokens).matcher(source);
  }

  /** Compiles the file with the bug. The folder then goes before the engine on a class path. */
  void compileInto(Path folder) throws IOException {
    Path original = SOURCES.resolve(file);
    String source = Files.readString(original);
    if (occurrences(source) != 1) {
      throw new IllegalStateException(
          "'" + name + "' cannot be planted, because " + file + " has changed");
    }
    Path copy =
        Files.writeString(
            Files.createDirectories(folder).resolve(original.getFileName()), plantIn(source));
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int code =
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                errors,
                errors,
                "-nowarn",
                "-proc:none",
                "-encoding",
                "UTF-8",
                "-d",
                folder.toString(),
                "-cp",
                System.getProperty("java.class.path"),
                copy.toString());
    if (code != 0) {
      throw new IllegalStateException(
          "'" + name + "' does not compile: " + errors.toString(StandardCharsets.UTF_8));
    }
  }
}
