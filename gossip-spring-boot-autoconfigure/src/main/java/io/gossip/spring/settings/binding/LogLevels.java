package io.gossip.spring.settings.binding;

import io.gossip.spring.support.beans.PropertyNames;
import io.gossip.spring.support.beans.PropertyView;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggerGroup;
import org.springframework.boot.logging.LoggerGroups;
import org.springframework.boot.logging.LoggingSystem;

/** The log levels that settings change. Other loggers keep theirs. Thread-safe. */
public final class LogLevels {

  public static final ConfigurationPropertyName LEVELS =
      ConfigurationPropertyName.of("logging.level");

  private final Map<String, Optional<LogLevel>> replaced = new HashMap<>();

  /** The level that each logger got last, and from which property. */
  private final Map<String, Given> given = new HashMap<>();

  private record Given(ConfigurationPropertyName property, Optional<LogLevel> level) {}

  /**
   * Returns why a key that changes these properties leaves a logger without a level, if it does.
   */
  public static @Nullable String whyRefused(
      String key, List<ConfigurationPropertyName> properties, PropertyView view) {
    try {
      properties.stream().filter(LEVELS::isAncestorOf).forEach(each -> levelIn(view, each));
      return null;
    } catch (IllegalArgumentException e) {
      return key + " needs a log level: one of " + Arrays.toString(LogLevel.values());
    }
  }

  /** Returns the logger or group that a property below {@link #LEVELS} names. */
  public static String loggerOf(ConfigurationPropertyName property) {
    String name = PropertyNames.asWritten(property, LEVELS.getNumberOfElements());
    return name.equalsIgnoreCase("root") ? LoggingSystem.ROOT_LOGGER_NAME : name;
  }

  /** Sets the level of a logger or a group, or puts back the one from before the setting. */
  public synchronized void follow(
      ConfigurationPropertyName property, PropertyView view, @Nullable LoggerGroups groups) {
    String name = loggerOf(property);
    LogLevel level = levelIn(view, property);
    LoggerGroup group = groups == null ? null : groups.get(name);
    LoggingSystem system = system();
    for (String logger : group != null && group.hasMembers() ? group.getMembers() : List.of(name)) {
      if (level != null) {
        replaced.computeIfAbsent(logger, LogLevels::levelOf);
        system.setLogLevel(logger, level);
        given.put(logger, new Given(property, levelOf(logger)));
      } else if (replaced.containsKey(logger)) {
        given.remove(logger);
        system.setLogLevel(logger, replaced.remove(logger).orElse(null));
      }
    }
  }

  /** Returns whether something else has changed a level since it was set from this property. */
  public synchronized boolean isLost(ConfigurationPropertyName property) {
    return given.entrySet().stream()
        .filter(each -> each.getValue().property.equals(property))
        .anyMatch(each -> !each.getValue().level.equals(levelOf(each.getKey())));
  }

  private static @Nullable LogLevel levelIn(PropertyView view, ConfigurationPropertyName name) {
    ConfigurationProperty property = view.find(name);
    if (property == null) {
      return null;
    }
    String level = view.resolver().resolvePlaceholders(property.getValue().toString()).strip();
    return level.equalsIgnoreCase("false") // what YAML makes of off
        ? LogLevel.OFF
        : LogLevel.valueOf(level.toUpperCase(Locale.ROOT));
  }

  private static Optional<LogLevel> levelOf(String logger) {
    return Optional.ofNullable(system().getLoggerConfiguration(logger))
        .map(LoggerConfiguration::getConfiguredLevel);
  }

  private static LoggingSystem system() {
    return LoggingSystem.get(LoggingSystem.class.getClassLoader());
  }
}
