package io.gossip.spring.fleet.eureka;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParserFactory;
import org.xml.sax.Attributes;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Reads a registration in JSON or XML into texts by path. Both formats give the same paths, such as
 * {@code port} and {@code port.@enabled}.
 */
final class RegistrationBody {
  private static final int MAX_DEPTH = 16;
  private static final int MAX_PATH = 300;
  private static final String ROOT = ".instance.";
  private static final JsonFactory JSON = new JsonFactory();

  private final Map<String, String> fields = new TreeMap<>();

  private RegistrationBody() {}

  /**
   * Returns the fields of the instance, or throws an {@link IllegalArgumentException} with a
   * sentence for the client.
   */
  static Map<String, String> read(byte[] body) {
    RegistrationBody read = new RegistrationBody();
    try {
      if (isXml(body)) {
        read.xml(body);
      } else {
        read.json(body);
      }
    } catch (JacksonException | SAXException | IOException e) {
      throw new IllegalArgumentException(
          "A registration must be JSON, or XML without a DTD: " + e.getMessage(), e);
    }
    return read.fields;
  }

  /** Scripts often send no type, or a wrong one. */
  private static boolean isXml(byte[] body) {
    for (byte each : body) {
      if (each == '<' || each == '{') {
        return each == '<';
      }
    }
    return false;
  }

  private void json(byte[] body) {
    try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), body)) {
      if (in.nextToken() != null) {
        value(in, "", 0);
      }
    }
  }

  private void value(JsonParser in, String path, int depth) {
    checkLimits(path, depth);
    if (in.isExpectedStartObjectToken()) {
      for (String name = in.nextName(); name != null; name = in.nextName()) {
        in.nextToken();
        value(
            in,
            name.equals("$") && !path.contains("metadata") ? path : path + "." + name,
            depth + 1);
      }
    } else if (in.isExpectedStartArrayToken()) {
      for (int i = 0; in.nextToken() != JsonToken.END_ARRAY; i++) {
        value(in, path + "." + i, depth + 1);
      }
    } else if (in.currentToken() != JsonToken.VALUE_NULL) {
      put(path, in.getString());
    }
  }

  private void xml(byte[] body) throws SAXException, IOException {
    try {
      SAXParserFactory parsers = SAXParserFactory.newDefaultInstance();
      parsers.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
      parsers.newSAXParser().parse(new ByteArrayInputStream(body), new Elements());
    } catch (ParserConfigurationException e) {
      throw new IllegalStateException(e);
    }
  }

  private void put(String path, String text) {
    if (path.startsWith(ROOT)) {
      fields.put(path.substring(ROOT.length()), text);
    }
  }

  private static void checkLimits(String path, int depth) {
    if (depth > MAX_DEPTH || path.length() > MAX_PATH) {
      throw new IllegalArgumentException(
          "A registration may have "
              + MAX_DEPTH
              + " levels, and "
              + MAX_PATH
              + " characters in the names that lead to a value");
    }
  }

  private final class Elements extends DefaultHandler {
    private final Deque<String> paths = new ArrayDeque<>(List.of(""));
    private final StringBuilder text = new StringBuilder();
    private boolean isLeaf;

    @Override
    public void startElement(String uri, String localName, String name, Attributes attributes) {
      String path = paths.element() + "." + XmlNames.unescape(name);
      checkLimits(path, paths.size());
      paths.push(path);
      text.setLength(0);
      isLeaf = true;
      String enabled = attributes.getValue("enabled");
      if (enabled != null) {
        put(path + ".@enabled", enabled);
      }
    }

    @Override
    public void characters(char[] characters, int start, int length) {
      text.append(characters, start, length);
    }

    @Override
    public void endElement(String uri, String localName, String name) {
      String path = paths.pop();
      if (isLeaf) {
        put(path, text.toString());
      }
      isLeaf = false;
    }
  }
}
