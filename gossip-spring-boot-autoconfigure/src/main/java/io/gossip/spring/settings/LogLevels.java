package io.gossip.spring.settings;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggingSystem;

/**
 * The log levels that settings have replaced. Spring Cloud sets levels, but never resets one. Not
 * thread-safe.
 */
final class LogLevels {

  private static final String PREFIX = "logging.level.";

  private final Map<String, Optional<LogLevel>> replaced = new HashMap<>();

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
