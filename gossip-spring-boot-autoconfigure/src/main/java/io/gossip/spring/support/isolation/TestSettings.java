package io.gossip.spring.support.isolation;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.OriginProvider;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.support.ResourcePropertySource;
import org.springframework.util.StringUtils;

/**
 * The settings of an environment at one moment, as they would be without isolation. Tells those
 * that come from a test, by its annotations or its own files, from those of the application.
 */
final class TestSettings {

  static final String SWITCH = "gossip.test.isolated";
  static final String SEEDS = "gossip.seeds";

  /**
   * Property sources for the properties and arguments of annotations, and for
   * {@code @DynamicPropertySource}.
   */
  private static final Set<String> OF_TESTS =
      Set.of("Inlined Test Properties", "Dynamic Test Properties", "commandLineArgs");

  private final Iterable<ConfigurationPropertySource> sources;
  private final Binder binder;

  TestSettings(ConfigurableEnvironment environment) {
    List<PropertySource<?>> others =
        environment.getPropertySources().stream()
            .filter(source -> !source.getName().equals(Isolation.NAME)) // it may be wrapped
            .filter(source ->
                !ConfigurationPropertySources.isAttachedConfigurationPropertySource(source))
            .toList();
    this.sources = ConfigurationPropertySources.from(others);
    this.binder = new Binder(sources, new PropertySourcesPlaceholdersResolver(others));
  }

  boolean isSwitchedOn() {
    return binder.bind(SWITCH, Boolean.class).orElse(true);
  }

  /** Returns whether the test itself names a cluster to join. */
  boolean namesSeeds() {
    return isSetByTest(SEEDS)
        && binder.bind(SEEDS, Bindable.listOf(String.class)).orElse(List.of()).stream()
            .anyMatch(StringUtils::hasText);
  }

  /** Returns whether the value of a property, or of its first element, comes from the test. */
  boolean isSetByTest(String property) {
    ConfigurationProperty value = find(property);
    return value != null
        && value.getSource() != null
        && isOfTest(value.getSource().getUnderlyingSource(), value.getOrigin());
  }

  /** Returns where the value of a property comes from; {@code null} if it has none. */
  @Nullable Origin origin(String property) {
    ConfigurationProperty value = find(property);
    return value == null ? null : value.getOrigin();
  }

  private @Nullable ConfigurationProperty find(String property) {
    ConfigurationPropertyName name = ConfigurationPropertyName.of(property);
    for (ConfigurationPropertySource source : sources) {
      ConfigurationProperty value = source.getConfigurationProperty(name);
      if (value == null) {
        value = source.getConfigurationProperty(name.append("[0]"));
      }
      if (value != null) {
        return value;
      }
    }
    return null;
  }

  static boolean isOfTest(@Nullable Object source, @Nullable Origin origin) {
    return source instanceof ResourcePropertySource // @TestPropertySource
        || (source instanceof PropertySource<?> named && OF_TESTS.contains(named.getName()))
        || isInFileOfTest(origin);
  }

  private static boolean isInFileOfTest(@Nullable Origin origin) {
    if (origin instanceof TextResourceOrigin text) {
      return text.getResource() != null && TestFolders.contain(text.getResource());
    }
    return origin instanceof OriginProvider wrapper && isInFileOfTest(wrapper.getOrigin());
  }
}
