package io.gossip.spring.properties;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.core.env.Environment;

/**
 * Warns at the start about properties in {@code gossip.*} that do not exist, and names the ones
 * that were probably meant. The start goes on, because an application may keep its own values
 * there. Environment variables and system properties are not checked, as everywhere in Spring Boot.
 */
public final class UnknownProperties {

  private static final ConfigurationPropertyName GOSSIP = ConfigurationPropertyName.of("gossip");

  /** They are read before the application has beans. */
  private static final Set<ConfigurationPropertyName> WITHOUT_RECORD =
      Set.of(
          ConfigurationPropertyName.of("gossip.guest.enabled"),
          ConfigurationPropertyName.of("gossip.test.isolated"));

  private static final ConfigurationPropertyName NUMBERS =
      ConfigurationPropertyName.of(PropertyRecords.NUMBERS);

  private static final UnboundElementsSourceFilter CHECKED_SOURCES =
      new UnboundElementsSourceFilter();

  /** Greatest number of warnings. */
  private static final int MAX_WARNINGS = 10;

  private static final Logger log = LoggerFactory.getLogger(UnknownProperties.class);

  private final Environment environment;

  /** Reads this environment. */
  public UnknownProperties(Environment environment) {
    this.environment = environment;
  }

  /** Does its work on another thread, so that the start does not wait. */
  public void warn() {
    CompletableFuture.runAsync(() -> find().stream().limit(MAX_WARNINGS).forEach(log::warn));
  }

  /** Returns one sentence for each unknown property, ordered by name. */
  List<String> find() {
    KnownProperties known = new KnownProperties(PropertyRecords.BY_PREFIX);
    Map<ConfigurationPropertyName, ConfigurationProperty> unknown = new TreeMap<>();
    for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
      if (source instanceof IterableConfigurationPropertySource names
          && CHECKED_SOURCES.apply(source)) {
        for (ConfigurationPropertyName name : names) {
          ConfigurationProperty property =
              GOSSIP.isAncestorOf(name)
                      && !WITHOUT_RECORD.contains(name)
                      && !NUMBERS.isAncestorOf(name)
                      && !known.contains(name)
                  ? source.getConfigurationProperty(name)
                  : null;
          if (property != null) {
            unknown.putIfAbsent(name, property);
          }
        }
      }
    }
    return unknown.values().stream().map(property -> sentence(property, known)).toList();
  }

  private static String sentence(ConfigurationProperty property, KnownProperties known) {
    String name = property.getName().toString();
    String meant = known.closest(name);
    String where = property.getOrigin() == null ? "" : " (" + property.getOrigin() + ")";
    return "Property "
        + name
        + where
        + " does not exist and has no effect"
        + (meant == null ? "" : "; did you mean " + meant + "?");
  }
}
