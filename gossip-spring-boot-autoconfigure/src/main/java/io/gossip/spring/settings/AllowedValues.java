package io.gossip.spring.settings;

import io.gossip.Settings;
import io.gossip.setting.Setting;
import io.gossip.spring.settings.binding.SettingKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** The values of a table that an application allows. */
final class AllowedValues {

  private AllowedValues() {}

  /** Returns the values of the allowed keys. Of two spellings, the newer one counts. */
  static Map<String, String> of(SettingKeys keys, List<Setting> entries) {
    Map<ConfigurationPropertyName, Setting> newest = new HashMap<>();
    Set<ConfigurationPropertyName> deleted =
        entries.stream()
            .filter(entry -> entry.value() == null)
            .map(entry -> SettingKeys.parse(entry.key()))
            .collect(Collectors.toSet());
    for (Setting entry : entries) {
      if (entry.value() != null
          && keys.isAllowed(entry.key())
          && !(Settings.isFill(entry) && deleted.contains(SettingKeys.parse(entry.key())))) {
        newest.merge(SettingKeys.parse(entry.key()), entry, (a, b) -> a.winsAgainst(b) ? a : b);
      }
    }
    Map<String, String> values = new TreeMap<>();
    newest
        .values()
        .forEach(entry -> values.put(entry.key(), Objects.requireNonNull(entry.value())));
    return values;
  }
}
