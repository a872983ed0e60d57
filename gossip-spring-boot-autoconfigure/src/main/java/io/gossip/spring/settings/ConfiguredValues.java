package io.gossip.spring.settings;

import io.gossip.spring.settings.binding.SettingKeys;
import io.gossip.spring.settings.binding.SettingsSource;
import io.gossip.spring.support.beans.PropertyNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/**
 * The configuration of an application without the settings, and the settings that would damage it.
 */
final class ConfiguredValues {
  static final ConfigurationPropertyName FLAGS = ConfigurationPropertyName.of("feature");
  private static final boolean HAS_FLAGS =
      ClassUtils.isPresent("dev.openfeature.sdk.Client", ConfiguredValues.class.getClassLoader());

  private final Map<ConfigurationPropertyName, ConfigurationProperty> byName = new HashMap<>();
  private final Map<ConfigurationPropertyName, String> spellings = new HashMap<>();
  private final Environment environment;

  ConfiguredValues(ConfigurableEnvironment environment, SettingKeys keys) {
    this.environment = environment;
    for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
      if (source instanceof IterableConfigurationPropertySource names
          && !SettingsSource.is(source.getUnderlyingSource())) {
        for (ConfigurationPropertyName name : names) {
          ConfigurationProperty property = keys.concerns(name) ? read(source, name) : null;
          if (property != null && byName.putIfAbsent(name, property) == null) {
            spellings.put(name, PropertyNames.asWritten(name, 0));
          }
        }
      }
    }
  }

  static boolean isFlag(ConfigurationPropertyName name) {
    return HAS_FLAGS && FLAGS.isAncestorOf(name);
  }

  /** Returns the value as it is without settings. */
  @Nullable String valueOf(ConfigurationPropertyName name) {
    ConfigurationProperty configured = byName.get(name);
    return configured == null
        ? null
        : environment.resolvePlaceholders(configured.getValue().toString());
  }

  /** Returns whether there are properties below a name that are no elements of a list. */
  boolean hasFields(ConfigurationPropertyName name) {
    return byName.keySet().stream()
        .anyMatch(
            each -> name.isAncestorOf(each) && !each.isNumericIndex(name.getNumberOfElements()));
  }

  /** Returns whether a property is a list, which then may also have a single element. */
  boolean isList(ConfigurationPropertyName name) {
    String text = valueOf(name);
    return text == null
        ? byName.keySet().stream().anyMatch(name::isAncestorOf) && !hasFields(name)
        : text.isEmpty() || text.contains(",");
  }

  /** Returns the single values of a list that has a key for each element. */
  List<Object> elementsOf(ConfigurationPropertyName list) {
    List<Object> elements = new ArrayList<>();
    ConfigurationProperty next;
    while ((next = byName.get(list.append("[" + elements.size() + "]"))) != null) {
      elements.add(next.getValue());
    }
    return elements;
  }

  /** Returns the values as they are written, with their placeholders. */
  Map<ConfigurationPropertyName, String> texts() {
    return byName.entrySet().stream()
        .collect(
            Collectors.toMap(Map.Entry::getKey, each -> each.getValue().getValue().toString()));
  }

  /** Returns the key of a flag as a file spells it, and any other key as it is. */
  String flagAsConfigured(String key) {
    ConfigurationPropertyName name = SettingKeys.parse(key);
    ConfigurationProperty configured = byName.get(name);
    String spelled = spellings.getOrDefault(name, key);
    boolean isWrittenSo =
        configured != null
            && configured.getSource() != null
            && configured.getSource().getUnderlyingSource()
                instanceof EnumerablePropertySource<?> file
            && List.of(file.getPropertyNames()).contains(spelled);
    return isFlag(name) && isWrittenSo ? spelled : key;
  }

  /** Returns the reasons by key, if these values were all the settings. */
  Map<String, String> refusals(Map<String, String> values) {
    Set<ConfigurationPropertyName> all =
        values.keySet().stream().map(SettingKeys::parse).collect(Collectors.toSet());
    Map<String, String> refusals = new HashMap<>();
    values.forEach((key, value) -> {
      ConfigurationPropertyName name = SettingKeys.parse(key);
      Stream.of(
              Spellings.whyConfused(key, spellings.getOrDefault(name, key)),
              whyListIsLost(key, name, all))
          .filter(Objects::nonNull)
          .findFirst()
          .ifPresent(reason -> refusals.put(key, reason));
    });
    return refusals;
  }

  /** The application may never ask for a secret that cannot be decrypted here. */
  private static @Nullable ConfigurationProperty read(
      ConfigurationPropertySource source, ConfigurationPropertyName name) {
    try {
      return source.getConfigurationProperty(name);
    } catch (RuntimeException unreadable) {
      return null;
    }
  }

  /** Spring Boot takes a list from one source only, so a part of it hides all the rest. */
  private @Nullable String whyListIsLost(
      String key, ConfigurationPropertyName name, Set<ConfigurationPropertyName> settings) {
    int index =
        IntStream.range(1, name.getNumberOfElements())
            .filter(name::isNumericIndex)
            .findFirst()
            .orElse(-1);
    if (index < 0) {
      return null;
    }
    ConfigurationPropertyName list = name.chop(index);
    ConfigurationPropertyName first = list.append("[0]");
    List<ConfigurationPropertyName> configured =
        byName.keySet().stream().filter(list::isAncestorOf).toList();
    ConfigurationProperty commas = byName.get(list);
    boolean isList = configured.stream().anyMatch(each -> each.chop(index + 1).equals(first));
    List<ConfigurationPropertyName> hidden =
        isList ? configured.stream().filter(each -> !settings.contains(each)).toList() : List.of();
    boolean hidesOthers =
        !hidden.isEmpty() || (commas != null && commas.getValue().toString().contains(","));
    boolean isLost =
        hidden.stream().anyMatch(name.chop(index + 1)::isAncestorOf)
            || (hidesOthers && settings.stream().filter(list::isAncestorOf).count() == 1);
    return isLost
        ? key
            + " is one part of a list, and would hide the rest of the configured "
            + list
            + ": set the whole list, with commas between the elements or with all its keys in one update. If it is a map, write a dot in place of the brackets"
        : null;
  }
}
