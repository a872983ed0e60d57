package io.gossip.spring.settings;

import io.gossip.Settings;
import io.gossip.setting.Setting;
import io.gossip.setting.SettingRefusedException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The values that were in force before one that members refuse. They are settings themselves, under
 * {@code gossip.last-good.<key>}, so that a member still has them after its restart. Thread-safe.
 */
final class LastGoodValues {
  private static final String PREFIX = "gossip.last-good.";
  private static final Logger log = LoggerFactory.getLogger(LastGoodValues.class);

  private volatile Map<String, Setting> held = Map.of();

  static boolean isRecord(String key) {
    return key.startsWith(PREFIX);
  }

  static String recordOf(String key) {
    return PREFIX + key;
  }

  /** Takes the records among the entries of a table, and returns whether they have changed. */
  boolean read(List<Setting> entries) {
    Map<String, Setting> before = held;
    held =
        entries.stream()
            .filter(entry -> isRecord(entry.key()))
            .collect(Collectors.toMap(Setting::key, entry -> entry, (one, other) -> other));
    return !held.equals(before);
  }

  @Nullable String find(String key) {
    Setting kept = held.get(recordOf(key));
    return kept == null ? null : kept.value();
  }

  /**
   * Writes the record for members without the private key, unless the previous value was refused
   * too.
   */
  void keepForOthers(Settings table, Setting previous) {
    Setting kept = held.get(recordOf(previous.key()));
    String value =
        kept != null && kept.value() != null && kept.stamp() >= previous.stamp()
            ? kept.value()
            : previous.value();
    if (value != null) {
      write(table, previous.key(), value);
    }
  }

  /**
   * Writes the record for a refused write, unless another member has done so, or this one may not.
   */
  void keep(Settings table, Setting refused, @Nullable String value) {
    Setting kept = held.get(recordOf(refused.key()));
    if (value == null
        || table.whyReadOnly().isPresent()
        || (kept != null
            && (value.equals(kept.value())
                || (kept.value() != null && kept.stamp() >= refused.stamp())))) {
      return;
    }
    write(table, refused.key(), value);
  }

  private static void write(Settings table, String key, String value) {
    try {
      table.set(recordOf(key), value);
    } catch (SettingRefusedException e) {
      log.warn(
          "The last good value of {} will not survive a restart ({}): set a valid one",
          key,
          e.getMessage());
    }
  }
}
