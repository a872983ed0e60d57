package io.gossip.spring.settings;

import io.gossip.spring.settings.binding.SettingKeys;
import io.gossip.spring.settings.binding.SettingsSource;
import io.gossip.spring.support.beans.PropertyNames;
import io.gossip.spring.support.beans.PropertyView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.EnumerablePropertySource;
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
  private final ApplicationContext context;
  private final PropertyView view;

  ConfiguredValues(ApplicationContext context, PropertyView view, SettingKeys keys) {
    this.context = context;
    this.view = view;
    for (ConfigurationPropertySource source : view) {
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
        : view.resolver().resolvePlaceholders(configured.getValue().toString());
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

  /** Returns why a key must not get a value; {@code null} if it may. */
  @Nullable String whyRefused(String key, String value) {
    if (context.containsBean("lazyEncryptablePropertyDetector")) {
      String mark =
          context.getEnvironment().getProperty("jasypt.encryptor.property.prefix", "ENC(");
      if (value.strip().startsWith(mark)) {
        return "the value of "
            + key
            + " begins with "
            + mark
            + ", which Jasypt would decrypt: keep secrets in the configuration";
      }
    }
    return Spellings.whyConfused(key, spellings.getOrDefault(SettingKeys.parse(key), key));
  }

  /** Returns the outermost list of which a property is a part. */
  static @Nullable ConfigurationPropertyName listOf(ConfigurationPropertyName name) {
    return IntStream.range(1, name.getNumberOfElements())
        .filter(name::isNumericIndex)
        .mapToObj(name::chop)
        .findFirst()
        .orElse(null);
  }

  /** Returns the reasons for those changed keys after which these values would hide a list. */
  Map<String, String> whyListsAreLost(Set<String> changed, Map<String, String> values) {
    Map<ConfigurationPropertyName, Boolean> lost = new HashMap<>();
    Map<String, String> reasons = new HashMap<>();
    for (String key : changed) {
      ConfigurationPropertyName list = listOf(SettingKeys.parse(key));
      if (list != null && lost.computeIfAbsent(list, same -> isLost(list, values))) {
        reasons.put(
            key,
            key
                + " is one part of a list, and would hide the rest of the configured "
                + list
                + ": set the whole list, with commas between the elements or with all its keys in one update. If it is a map, write a dot in place of the brackets");
      }
    }
    return reasons;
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
  private boolean isLost(ConfigurationPropertyName list, Map<String, String> values) {
    int element = list.getNumberOfElements() + 1;
    Set<ConfigurationPropertyName> set =
        values.keySet().stream()
            .map(SettingKeys::parse)
            .filter(list::isAncestorOf)
            .collect(Collectors.toSet());
    Set<ConfigurationPropertyName> setElements =
        set.stream().map(each -> each.chop(element)).collect(Collectors.toSet());
    List<ConfigurationPropertyName> configured =
        byName.keySet().stream().filter(list::isAncestorOf).toList();
    boolean isList =
        configured.stream().anyMatch(each -> each.chop(element).equals(list.append("[0]")));
    List<ConfigurationPropertyName> hidden =
        isList ? configured.stream().filter(each -> !set.contains(each)).toList() : List.of();
    ConfigurationProperty commas = byName.get(list);
    boolean hidesOthers =
        !hidden.isEmpty() || (commas != null && commas.getValue().toString().contains(","));
    return hidden.stream().anyMatch(each -> setElements.contains(each.chop(element)))
        || (hidesOthers && set.size() == 1);
  }
}
