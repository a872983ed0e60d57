package io.gossip.spring.settings.store;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.io.JsonStringEncoder;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/** A JSON object whose fields can be replaced while all other text stays, comments included. */
final class JsonText {

  /**
   * One field as it was read.
   *
   * @param text the content of a string; other values as they are written
   * @param line where the value begins
   */
  record Field(JsonToken type, String text, int line) {}

  /** The text of a field: what stands before it, its name with the colon, and its value. */
  private record Span(String gap, String name, String value) {}

  private static final JsonFactory JSON =
      JsonFactory.builder()
          .enable(
              JsonReadFeature.ALLOW_JAVA_COMMENTS,
              JsonReadFeature.ALLOW_YAML_COMMENTS,
              JsonReadFeature.ALLOW_TRAILING_COMMA)
          .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES) // no key repeats often
          .build();
  private static final Pattern COMMENT_OR_COMMA =
      Pattern.compile("(//[^\n]*|#[^\n]*|/\\*.*?\\*/)|,", Pattern.DOTALL);
  private static final String INDENT = "  ";

  private final Map<String, Field> fields = new LinkedHashMap<>();
  private final Map<String, Span> spans = new LinkedHashMap<>();
  private final int firstLine;
  private final String newLine;
  private String head = "";
  private String lastGap = "";
  private String tail = "";

  /** A comma after the last field stays, because a comment below it may become a field again. */
  private boolean endsWithComma;

  /**
   * Reads an object.
   *
   * @param depth by how many steps its closing brace is indented
   */
  JsonText(String text, int firstLine, int depth) throws DamagedFileException {
    this.firstLine = firstLine;
    this.newLine = "\n" + INDENT.repeat(depth);
    try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), text.toCharArray())) {
      try {
        read(in, text);
      } catch (JacksonException e) {
        // The rest of Jackson's message is about its own options.
        String reason =
            e.getOriginalMessage()
                .replaceFirst("(?s) \\((start marker|for |consider).*|: enable .*", "");
        throw new DamagedFileException(
            firstLine - 1 + in.currentLocation().getLineNr(), "this is not JSON: " + reason);
      }
    }
  }

  static String quote(@Nullable String value) {
    if (value == null) {
      return "null";
    }
    StringBuilder out = new StringBuilder("\"");
    JsonStringEncoder.getInstance().quoteAsString(value, out);
    return out.append('"').toString();
  }

  Map<String, Field> fields() {
    return fields;
  }

  /** Returns a field that must be there, with one of the types that {@code what} describes. */
  Field required(String name, String what, JsonToken... types) throws DamagedFileException {
    Field field = fields.get(name);
    if (field == null) {
      throw new DamagedFileException(firstLine, quote(name) + " is missing; it must be " + what);
    }
    if (!List.of(types).contains(field.type)) {
      throw new DamagedFileException(field.line, quote(name) + " must be " + what);
    }
    return field;
  }

  /** Replaces the value of a field, or adds the field at the end. */
  void put(String name, String json) {
    Span old = spans.get(name);
    if (old != null) {
      spans.put(name, new Span(old.gap, old.name, json));
      return;
    }
    spans.put(name, new Span(lastGap.stripTrailing() + newLine + INDENT, quote(name) + ": ", json));
    lastGap = newLine;
  }

  /** Removes a field, but not the comments around it. */
  void remove(String name) {
    spans.computeIfPresent(name, (key, old) -> new Span(old.gap, old.name, ""));
  }

  /** Returns whether this comment stands directly before a field, in the same line. */
  boolean hasMark(String name, String comment) {
    Span span = spans.get(name);
    return span != null && StringUtils.trimTrailingCharacter(span.gap, ' ').endsWith(comment);
  }

  void addMark(String name, String comment) {
    if (!hasMark(name, comment)) {
      spans.computeIfPresent(
          name, (key, old) -> new Span(old.gap + comment + " ", old.name, old.value));
    }
  }

  void removeMark(String name, String comment) {
    if (hasMark(name, comment)) {
      spans.computeIfPresent(
          name,
          (key, old) ->
              new Span(old.gap.substring(0, old.gap.lastIndexOf(comment)), old.name, old.value));
    }
  }

  @Override
  public String toString() {
    StringBuilder out = new StringBuilder(head);
    long left = spans.values().stream().filter(span -> !span.value.isEmpty()).count();
    String gap = "";
    for (Span span : spans.values()) {
      gap = join(gap, span.gap);
      if (!span.value.isEmpty()) {
        out.append(gap)
            .append(span.name)
            .append(span.value)
            .append(--left > 0 || endsWithComma ? "," : "");
        gap = "";
      }
    }
    return out.append(join(gap, lastGap)).append(tail).toString();
  }

  private void read(JsonParser in, String text) throws DamagedFileException {
    if (in.nextToken() != JsonToken.START_OBJECT) {
      throw new DamagedFileException(
          line(in), text.isBlank() ? "the file is empty" : "the text must begin with {");
    }
    int end = offset(in) + 1;
    head = text.substring(0, end);
    while (in.nextToken() == JsonToken.PROPERTY_NAME) {
      FileLimits.check(fields.size() + 1L, FileLimits.MAX_FIELDS, "keys", line(in));
      String name = in.currentName();
      int nameStart = offset(in);
      String gap = withoutComma(text.substring(end, nameStart));
      JsonToken type = in.nextToken();
      int start = offset(in);
      int line = line(in);
      in.skipChildren().finishToken();
      end =
          type.isStructStart() || type == JsonToken.VALUE_STRING
              ? (int) in.currentLocation().getCharOffset()
              : start + in.getStringLength();
      String json = text.substring(start, end);
      Field first =
          fields.put(
              name, new Field(type, type == JsonToken.VALUE_STRING ? in.getString() : json, line));
      if (first != null) {
        throw new DamagedFileException(
            line, quote(name) + " is in line " + first.line + " too: keep one");
      }
      spans.put(name, new Span(gap, text.substring(nameStart, start), json));
    }
    int close = (int) in.currentLocation().getCharOffset() - 1;
    lastGap = withoutComma(text.substring(end, close));
    endsWithComma = lastGap.length() < close - end;
    tail = text.substring(close);
    if (in.nextToken() != null) {
      throw new DamagedFileException(line(in), "there is text after the last }");
    }
  }

  private int line(JsonParser in) {
    return firstLine - 1 + Math.max(1, in.currentTokenLocation().getLineNr());
  }

  private static int offset(JsonParser in) {
    return (int) in.currentTokenLocation().getCharOffset();
  }

  private static String withoutComma(String gap) {
    return COMMENT_OR_COMMA.matcher(gap).replaceAll("$1");
  }

  /** Leaves no empty line where a field was. */
  private static String join(String before, String after) {
    return (after.startsWith("\n") ? before.stripTrailing() : before) + after;
  }
}
