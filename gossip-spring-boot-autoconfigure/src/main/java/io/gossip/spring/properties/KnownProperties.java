package io.gossip.spring.properties;

import java.lang.reflect.Parameter;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * The names of all properties that exist. Finds unknown names, and the name that was probably
 * meant.
 */
final class KnownProperties {

  private final Set<String> names = new TreeSet<>();

  /** Those of the node itself. They are more likely to be meant than one of an add-on. */
  private final Set<String> mainNames = new TreeSet<>();

  private final Set<ConfigurationPropertyName> values = new TreeSet<>();
  private final Set<ConfigurationPropertyName> maps = new TreeSet<>();

  /**
   * Reads the names from the records that the properties are bound to.
   *
   * @param bound the records, by prefix
   */
  KnownProperties(Map<String, Class<?>> bound) {
    bound.forEach((prefix, type) -> add(prefix, type, !prefix.contains(".")));
  }

  private void add(String prefix, Class<?> type, boolean isMain) {
    for (Parameter parameter : type.getDeclaredConstructors()[0].getParameters()) {
      String name = prefix + "." + DataObjectPropertyName.toDashedForm(parameter.getName());
      if (parameter.getType().isRecord()) {
        add(name, parameter.getType(), isMain);
      } else {
        names.add(name);
        if (isMain) {
          mainNames.add(name);
        }
        boolean isMap = Map.class.isAssignableFrom(parameter.getType());
        (isMap ? maps : values).add(ConfigurationPropertyName.of(name));
      }
    }
  }

  /**
   * Returns whether the property exists, in any notation, or is an element of a list or a map that
   * exists.
   */
  boolean contains(ConfigurationPropertyName name) {
    ConfigurationPropertyName whole = name;
    while (whole.isLastElementIndexed()) {
      whole = whole.getParent();
    }
    return values.contains(whole)
        || maps.contains(whole)
        || maps.stream().anyMatch(map -> map.isAncestorOf(name));
  }

  /**
   * Returns the most similar name. It has the same last part, or begins with the wrong name, or
   * differs in at most a quarter of the letters.
   *
   * @return {@code null} if there is none
   */
  @Nullable String closest(String wrong) {
    String end = wrong.substring(wrong.lastIndexOf('.'));
    String closest = null;
    int least = Integer.MAX_VALUE;
    for (String name : names) {
      int distance = distance(wrong, name);
      boolean close =
          name.endsWith(end) || name.startsWith(wrong) || distance * 4 <= wrong.length();
      int rank = mainNames.contains(name) ? distance : distance + 1;
      if (close && rank < least) {
        closest = name;
        least = rank;
      }
    }
    return closest;
  }

  /**
   * Returns how many letters must be inserted, removed or replaced to turn one text into the other
   * (Levenshtein).
   */
  static int distance(String from, String to) {
    int[] row = new int[to.length() + 1];
    for (int j = 0; j <= to.length(); j++) {
      row[j] = j;
    }
    for (int i = 1; i <= from.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j <= to.length(); j++) {
        int exchanged = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(exchanged, Math.min(row[j], row[j - 1]) + 1);
      }
    }
    return row[to.length()];
  }
}
