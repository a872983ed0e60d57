package io.gossip.spring.settings;

import io.gossip.spring.binding.SettingKeys;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Condition;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;

/**
 * Notes the properties that conditions read. Spring evaluates them before there are any settings.
 */
final class ConditionReads
    implements ApplicationContextInitializer<ConfigurableApplicationContext> {

  private static final String NAME = "gossipConditionReads";

  /**
   * Spring's other conditions mostly ask whether there is a value, such as the URL of a database.
   */
  private static final Pattern DEPENDS_ON_VALUE =
      Pattern.compile(
          "(?!org\\.springframework\\.).*|.*\\.On(Property|Expression|Resource)Condition");

  private record Found(Set<ConfigurationPropertyName> names) {}

  static boolean include(
      ConfigurableApplicationContext context, ConfigurationPropertyName property) {
    return context.getBeanFactory().getSingleton(NAME) instanceof Found found
        && found.names.contains(property);
  }

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    ConfigurableEnvironment environment = context.getEnvironment();
    if (environment.containsProperty("gossip.settings.keys")
        || environment.containsProperty("gossip.settings.keys[0]")) {
      EmptySource source = new EmptySource();
      environment.getPropertySources().addFirst(source);
      context.addBeanFactoryPostProcessor(
          factory -> {
            environment.getPropertySources().remove(NAME);
            if (!factory.containsSingleton(NAME)) {
              factory.registerSingleton(NAME, new Found(source.asked));
            }
          });
    }
  }

  /** Is asked for each property first, until the configuration classes have been read. */
  private static final class EmptySource extends EnumerablePropertySource<Object> {
    private final Set<ConfigurationPropertyName> asked = ConcurrentHashMap.newKeySet();

    EmptySource() {
      super(NAME);
    }

    @Override
    public String[] getPropertyNames() {
      return new String[0];
    }

    @Override
    public boolean containsProperty(String name) {
      return getProperty(name) != null;
    }

    @Override
    public @Nullable Object getProperty(String name) {
      Optional<String> condition =
          StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
              .walk(
                  frames ->
                      frames
                          .map(StackWalker.StackFrame::getDeclaringClass)
                          .filter(Condition.class::isAssignableFrom)
                          .map(Class::getName)
                          .findFirst());
      if (condition.filter(DEPENDS_ON_VALUE.asMatchPredicate()).isPresent()) {
        asked.add(SettingKeys.parse(name));
      }
      return null;
    }
  }
}
