package io.gossip.spring.actuate.dashboard;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.MimeType;
import org.springframework.web.util.HtmlUtils;

/** The files of the dashboard page. They are read once. */
final class Assets {

  static final String PAGE = "index.html";

  private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");
  private static final MimeType CSS = new MimeType("text", "css", StandardCharsets.UTF_8);
  private static final MimeType SCRIPT = new MimeType("text", "javascript", StandardCharsets.UTF_8);

  /** Names of the files that the page loads. */
  static final List<String> NAMES =
      List.of(
          "dashboard.css",
          "main.js",
          "api.js",
          "commands.js",
          "dom.js",
          "history.js",
          "map.js",
          "member.js",
          "members.js",
          "node.js",
          "route.js",
          "services.js",
          "settings.js",
          "verdict.js",
          "widgets.js",
          "words.js");

  private final Map<String, byte[]> files = new LinkedHashMap<>();
  private final String page;

  Assets() {
    NAMES.forEach(name -> files.put(name, read(name)));
    page = new String(read(PAGE), StandardCharsets.UTF_8);
  }

  private static byte[] read(String name) {
    try (InputStream in = Assets.class.getResourceAsStream(name)) {
      if (in == null) {
        throw new IllegalStateException("file of the dashboard not found: " + name);
      }
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns the page, with the paths of its files and of the endpoints filled in. They are
   * relative, so that they hold below any prefix.
   *
   * @param hasSlash whether the path of the request ends with a slash
   */
  byte[] page(Paths paths, boolean hasSlash) {
    String up = hasSlash ? "../" : "";
    return PLACEHOLDER
        .matcher(page)
        .replaceAll(found -> {
          String name = found.group(1);
          String text =
              switch (name) {
                case "assets" -> up + paths.assets();
                case "exposed" -> String.join(" ", paths.exposed());
                default -> up + paths.relativePath(name);
              };
          return Matcher.quoteReplacement(HtmlUtils.htmlEscape(text));
        })
        .getBytes(StandardCharsets.UTF_8);
  }

  /** Returns one of the files; {@code null} if there is none with this name. */
  byte @Nullable [] file(String name) {
    return files.get(name);
  }

  static MimeType type(String name) {
    return name.endsWith(".css") ? CSS : SCRIPT;
  }
}
