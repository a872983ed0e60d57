package io.gossip.spring.settings;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggingSystem;

/**
 * The log levels that settings have replaced. Spring Cloud sets levels, but never resets one. Not
 * thread-safe.
 */
final class LogLevels {

  private static final String PREFIX = "logging.level.";
  private static final ConfigurationPropertyName LEVELS =
      ConfigurationPropertyName.of("logging.level");

  private final Map<String, Optional<LogLevel>> replaced = new HashMap<>();

  /** Returns why a value is no level; {@code null} if it is one, or if the key needs none. */
  static @Nullable String whyRefused(String key, String value) {
    ConfigurationPropertyName name = SettingKeys.parse(key);
    String level = value.trim();
    boolean isLevel =
        level.equalsIgnoreCase("false") // what YAML makes of off
            || Arrays.stream(LogLevel.values())
                .anyMatch(each -> each.name().equalsIgnoreCase(level));
    return isLevel || !LEVELS.isAncestorOf(name)
        ? null
        : key + " needs a log level: one of " + Arrays.toString(LogLevel.values());
  }

  /** Notes levels before Spring Cloud changes them, and puts back those of deleted keys. */
  void follow(Set<String> before, Set<String> after) {
    before.stream().filter(key -> !after.contains(key)).forEach(key -> follow(key, false));
    after.stream().filter(key -> !before.contains(key)).forEach(key -> follow(key, true));
  }

  private void follow(String key, boolean isSet) {
    if (!key.startsWith(PREFIX)) {
      return;
    }
    LoggingSystem system = LoggingSystem.get(LoggingSystem.class.getClassLoader());
    String name =
        key.equalsIgnoreCase(PREFIX + "root")
            ? LoggingSystem.ROOT_LOGGER_NAME
            : key.substring(PREFIX.length());
    if (isSet) {
      replaced.computeIfAbsent(
          name,
          any ->
              Optional.ofNullable(system.getLoggerConfiguration(name))
                  .map(LoggerConfiguration::getConfiguredLevel));
    } else if (replaced.containsKey(name)) {
      system.setLogLevel(name, replaced.remove(name).orElse(null));
    }
  }
}
