package io.gossip.spring.flag;

import io.gossip.spring.support.beans.PropertyView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.util.StringUtils;

/**
 * The properties at and below a name, combined by the rules of Spring Boot's Binder: a map takes
 * its entries from all sources, and a list comes from one. The Binder itself needs the type of a
 * bean to tell the two apart; here the names of all sources show it.
 */
final class PropertyTree {

  /** YAML's own empty map yields no property, so it is written as a text. */
  private static final String EMPTY_MAP = "{}";

  /** A single value, and the one of the lowest source, which has the kind that readers expect. */
  record Leaf(ConfigurationPropertyName name, String text, Object configured, boolean isText) {}

  private record Part(ConfigurationPropertySource source, ConfigurationPropertyName name) {}

  private final PropertyView view;
  private final TextFields textFields;
  private final ConfigurationPropertyName name;

  /** In the order of their sources. */
  private final List<Part> parts;

  private PropertyTree(
      PropertyView view, TextFields textFields, ConfigurationPropertyName name, List<Part> parts) {
    this.view = view;
    this.textFields = textFields;
    this.name = name;
    this.parts = parts;
  }

  static PropertyTree of(PropertyView view, ConfigurationPropertyName name) {
    List<Part> parts = new ArrayList<>();
    for (ConfigurationPropertySource source : view) {
      if (source.getConfigurationProperty(name) != null) {
        parts.add(new Part(source, name));
      }
      if (source instanceof IterableConfigurationPropertySource names) {
        names.stream()
            .filter(name::isAncestorOf)
            .forEach(each -> parts.add(new Part(source, each)));
      }
    }
    TextFields textFields = new TextFields();
    parts.forEach(part -> textFields.add(part.source, part.name));
    return new PropertyTree(view, textFields, name, parts);
  }

  /** Returns a list or a map of leaves, lists and maps; {@code null} if the value is neither. */
  @Nullable Object structure() {
    Object value = value();
    if (value instanceof Leaf leaf) {
      return texts().stream().anyMatch(each -> each.isEmpty() || each.contains(","))
          ? split(leaf.text)
          : null;
    }
    return value;
  }

  private @Nullable Object value() {
    if (parts.isEmpty()) {
      return null;
    }
    Part first = parts.get(0);
    Map<String, PropertyTree> children = children();
    boolean isList = areIndexes(children.keySet());
    List<String> texts = texts();
    if (!texts.isEmpty() && !isBelow(first)) {
      String text = view.resolver().resolvePlaceholders(texts.get(0));
      if (isList) {
        return split(text);
      }
      return text.equals(EMPTY_MAP)
          ? map(children)
          : new Leaf(name, text, configured(), textFields.include(name));
    }
    if (!isList) {
      return children.isEmpty() ? null : map(children);
    }
    List<Part> ofFirst = parts.stream().filter(part -> part.source.equals(first.source)).toList();
    Map<String, PropertyTree> elements =
        new PropertyTree(view, textFields, name, ofFirst).children();
    // The Binder refuses a list with a gap. A flag cannot refuse, and keeps the other elements.
    Map<String, Object> byIndex = map(areIndexes(elements.keySet()) ? elements : children);
    return indexes(byIndex.size()).stream().filter(byIndex::containsKey).map(byIndex::get).toList();
  }

  private Object configured() {
    Object lowest = values().reduce("", (higher, lower) -> lower);
    return lowest instanceof String text ? view.resolver().resolvePlaceholders(text) : lowest;
  }

  private List<String> texts() {
    return values().map(Object::toString).toList();
  }

  /** Returns the values that the sources have for the name itself. */
  private Stream<Object> values() {
    return parts.stream()
        .filter(part -> !isBelow(part))
        .flatMap(part -> Stream.ofNullable(part.source.getConfigurationProperty(name)))
        .map(ConfigurationProperty::getValue);
  }

  /** Each spelling of a child is a key, and all of them see the same parts. */
  private Map<String, PropertyTree> children() {
    Map<ConfigurationPropertyName, List<Part>> byChild = new LinkedHashMap<>();
    Map<String, PropertyTree> children = new LinkedHashMap<>();
    for (Part part : parts) {
      if (isBelow(part)) {
        ConfigurationPropertyName child = part.name.chop(name.getNumberOfElements() + 1);
        List<Part> below = byChild.computeIfAbsent(child, any -> new ArrayList<>());
        below.add(part);
        children.putIfAbsent(
            child.getLastElement(Form.ORIGINAL), new PropertyTree(view, textFields, child, below));
      }
    }
    return children;
  }

  private boolean isBelow(Part part) {
    return part.name.getNumberOfElements() > name.getNumberOfElements();
  }

  private static Map<String, Object> map(Map<String, PropertyTree> children) {
    Map<String, Object> values = new LinkedHashMap<>();
    children.forEach((key, child) -> {
      Object value = child.value();
      if (value != null) { // it may have been deleted while it was read
        values.put(key, value);
      }
    });
    return values;
  }

  private List<Leaf> split(String text) {
    return Arrays.stream(StringUtils.commaDelimitedListToStringArray(text))
        .map(String::trim)
        .map(each -> new Leaf(name, each, each, textFields.include(name)))
        .toList();
  }

  private static boolean areIndexes(Set<String> keys) {
    return !keys.isEmpty() && keys.containsAll(indexes(keys.size()));
  }

  private static List<String> indexes(int count) {
    return IntStream.range(0, count).mapToObj(Integer::toString).toList();
  }
}
