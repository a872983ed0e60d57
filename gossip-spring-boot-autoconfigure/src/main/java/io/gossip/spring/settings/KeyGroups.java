package io.gossip.spring.settings;

import io.gossip.spring.settings.binding.BindTarget;
import io.gossip.spring.settings.binding.SettingKeys;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/**
 * Some keys, and the objects and lists that they go into. Keys that share one of these are taken or
 * refused together.
 */
final class KeyGroups {

  /** The properties that change with each key, for each class that has any. */
  private final Map<BindTarget, Map<String, List<ConfigurationPropertyName>>> byTarget =
      new LinkedHashMap<>();

  private final Map<Object, String> firstKeys = new HashMap<>();
  private final Map<String, Set<String>> groups = new TreeMap<>();

  KeyGroups(Collection<String> keys) {
    keys.forEach(key -> groups.put(key, new TreeSet<>(Set.of(key))));
    for (String key : keys) {
      ConfigurationPropertyName list = ConfiguredValues.listOf(SettingKeys.parse(key));
      if (list != null) {
        link(key, list);
      }
    }
  }

  /** Notes that a key changes a property of a class. */
  void add(String key, ConfigurationPropertyName property, BindTarget target) {
    byTarget
        .computeIfAbsent(target, any -> new TreeMap<>())
        .computeIfAbsent(key, any -> new ArrayList<>())
        .add(property);
    link(key, target);
  }

  Map<BindTarget, Map<String, List<ConfigurationPropertyName>>> byTarget() {
    return byTarget;
  }

  /** Returns the keys of the groups in which any of these keys is, one set for each group. */
  List<Set<String>> of(Collection<String> keys) {
    Map<String, Set<String>> found = new LinkedHashMap<>();
    for (String key : keys) {
      Set<String> group = groups.get(key);
      if (group != null) {
        found.putIfAbsent(group.iterator().next(), group);
      }
    }
    return List.copyOf(found.values());
  }

  private void link(String key, Object shared) {
    Set<String> own = Objects.requireNonNull(groups.get(key));
    Set<String> other =
        Objects.requireNonNull(groups.get(firstKeys.computeIfAbsent(shared, any -> key)));
    if (!other.contains(key)) {
      other.addAll(own);
      own.forEach(each -> groups.put(each, other));
    }
  }
}
