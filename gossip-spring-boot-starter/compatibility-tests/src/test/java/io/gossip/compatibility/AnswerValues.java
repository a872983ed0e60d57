package io.gossip.compatibility;

import java.io.IOException;
import java.io.StringReader;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NamedNodeMap;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The status and the values of an answer in JSON or XML, each with its path: {@code
 * .application.instance[books-1].port.$: 8080}. Elements of lists are known by their names, because
 * their order is not promised. Plain text is for people, and is left out.
 */
final class AnswerValues {

  /** Fields that tell one element of a list from the others. */
  private static final List<String> NAMES = List.of("instanceId", "name", "targets");

  /** A time of our days, in milliseconds since 1970. */
  private static final Pattern TIME = Pattern.compile("\\b\\d{13}\\b");

  /** Fields whose numbers differ from run to run. */
  private static final Pattern VARYING = Pattern.compile("(versions__delta|status-cause)$");

  private static final Pattern DIGITS = Pattern.compile("-?\\d+");

  private final List<String> values = new ArrayList<>();

  static List<String> of(HttpResponse<String> answer) {
    AnswerValues all = new AnswerValues();
    all.add("status", String.valueOf(answer.statusCode()));
    String type = answer.headers().firstValue("Content-Type").orElse("");
    if (type.startsWith(Http.JSON)) {
      all.add("json", JsonMapper.shared().readTree(answer.body()));
    } else if (type.startsWith(Http.XML)) {
      all.add("xml", parse(answer.body()));
    }
    return all.values;
  }

  private static Element parse(String xml) {
    try {
      return DocumentBuilderFactory.newInstance()
          .newDocumentBuilder()
          .parse(new InputSource(new StringReader(xml)))
          .getDocumentElement();
    } catch (IOException | ParserConfigurationException | SAXException e) {
      throw new IllegalArgumentException(xml, e);
    }
  }

  private void add(String path, JsonNode value) {
    if (value.isObject()) {
      add(path, "an object");
      value.properties().forEach(each -> add(path + "." + each.getKey(), each.getValue()));
    } else if (value.isArray()) {
      add(path, "a list of " + value.size());
      for (JsonNode each : value) {
        List<JsonNode> names = NAMES.stream().filter(each::has).map(each::get).limit(1).toList();
        add(path + names, each);
      }
    } else {
      add(path, value.toString());
    }
  }

  private void add(String parent, Element element) {
    NodeList nodes = element.getChildNodes();
    List<Element> children =
        IntStream.range(0, nodes.getLength())
            .mapToObj(nodes::item)
            .filter(Element.class::isInstance)
            .map(Element.class::cast)
            .toList();
    List<String> names =
        children.stream()
            .filter(each -> NAMES.contains(each.getTagName()))
            .map(Node::getTextContent)
            .toList();
    String path = parent + "." + element.getTagName() + (names.isEmpty() ? "" : names);
    NamedNodeMap attributes = element.getAttributes();
    for (int i = 0; i < attributes.getLength(); i++) {
      add(path + ".@" + attributes.item(i).getNodeName(), attributes.item(i).getNodeValue());
    }
    if (children.isEmpty()) {
      add(path, element.getTextContent());
    }
    children.forEach(child -> add(path, child));
  }

  private void add(String path, String value) {
    String steady = VARYING.matcher(path).find() ? DIGITS.matcher(value).replaceAll("0") : value;
    values.add(path + ": " + TIME.matcher(steady).replaceAll("a time"));
  }
}
