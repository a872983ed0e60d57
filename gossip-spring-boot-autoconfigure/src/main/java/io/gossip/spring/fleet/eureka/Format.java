package io.gossip.spring.fleet.eureka;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** The form in which a client wants a document. */
record Format(boolean isJson, boolean isCompressed) {

  private static final Pattern GZIP = Pattern.compile("gzip(?! *; *q=0(\\.0*)? *(,|$))");

  /** Prometheus and Python's client name no type, and read only XML. */
  static Format askedIn(HttpHeaders headers) {
    return new Format(
        all(headers, HttpHeaderNames.ACCEPT).contains("json"),
        GZIP.matcher(all(headers, HttpHeaderNames.ACCEPT_ENCODING)).find());
  }

  private static String all(HttpHeaders headers, CharSequence name) {
    return String.join(",", headers.getAll(name)).toLowerCase(Locale.ROOT);
  }

  Body write(Consumer<DocumentWriter> document) {
    try {
      Body.Output bytes = new Body.Output(isCompressed);
      try (Writer text = new BufferedWriter(new OutputStreamWriter(bytes, StandardCharsets.UTF_8));
          DocumentWriter out =
              isJson ? new JsonDocumentWriter(text) : new XmlDocumentWriter(text)) {
        document.accept(out);
      }
      return bytes.body(isCompressed);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
