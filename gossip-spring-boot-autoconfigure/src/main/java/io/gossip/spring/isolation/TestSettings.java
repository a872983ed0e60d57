package io.gossip.spring.isolation;

import java.io.IOException;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.ResourcePropertySource;

/**
 * Tells the settings that come from a test, by its annotations or its own files, from those of the
 * application.
 */
final class TestSettings {

  /**
   * Property sources for the properties and arguments of annotations, and for
   * {@code @DynamicPropertySource}.
   */
  private static final Set<String> OF_TESTS =
      Set.of("Inlined Test Properties", "Dynamic Test Properties", "commandLineArgs");

  /** Folders in which Maven, Gradle, IntelliJ and Eclipse put the resources of tests. */
  private static final Pattern TEST_FOLDER =
      Pattern.compile("/(test-classes|resources/test|out/test|bin/test)/");

  private final ConfigurableEnvironment environment;

  TestSettings(ConfigurableEnvironment environment) {
    this.environment = environment;
  }

  /** Returns whether the value of a property, or of its first element, comes from the test. */
  boolean isSetByTest(String property) {
    ConfigurationPropertyName name = ConfigurationPropertyName.of(property);
    for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
      ConfigurationProperty value = source.getConfigurationProperty(name);
      if (value == null) {
        value = source.getConfigurationProperty(name.append("[0]"));
      }
      if (value != null
          || source.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT) {
        return isOfTest(source.getUnderlyingSource(), value == null ? null : value.getOrigin());
      }
    }
    return false;
  }

  static boolean isOfTest(@Nullable Object source, @Nullable Origin origin) {
    return source instanceof ResourcePropertySource // @TestPropertySource
        || (source instanceof PropertySource<?> named && OF_TESTS.contains(named.getName()))
        || (origin instanceof TextResourceOrigin text && isOfTest(text.getResource()));
  }

  private static boolean isOfTest(@Nullable Resource file) {
    try {
      return file != null && TEST_FOLDER.matcher(file.getURL().getPath()).find();
    } catch (IOException e) {
      return false;
    }
  }
}
