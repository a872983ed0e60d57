package io.gossip.spring.actuate.dashboard;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.util.MimeType;
import org.springframework.web.util.HtmlUtils;

/** The files of the dashboard page. They are read once. */
final class Assets {

  static final String PAGE = "index.html";

  private static final MimeType CSS = new MimeType("text", "css", StandardCharsets.UTF_8);
  private static final MimeType SCRIPT = new MimeType("text", "javascript", StandardCharsets.UTF_8);

  /** Names of the files that the page loads. */
  static final List<String> NAMES =
      List.of(
          "dashboard.css",
          "main.js",
          "api.js",
          "charts.js",
          "dom.js",
          "lists.js",
          "map.js",
          "member.js",
          "shared.js",
          "timeline.js",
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

  /** Returns the page, with the paths of its files and of the endpoints filled in. */
  byte[] page(Paths paths) {
    return page.replace("{assets}", HtmlUtils.htmlEscape(paths.assets()))
        .replace("{gossip}", HtmlUtils.htmlEscape(paths.relativePath("gossip")))
        .replace("{events}", HtmlUtils.htmlEscape(paths.relativePath("gossipevents")))
        .replace("{numbers}", HtmlUtils.htmlEscape(paths.ifExposed("gossipnumbers")))
        .replace("{settings}", HtmlUtils.htmlEscape(paths.ifExposed("gossipsettings")))
        .replace("{revocations}", HtmlUtils.htmlEscape(paths.ifExposed("gossiprevocations")))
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
