package io.gossip.spring.settings;

import io.gossip.spring.binding.SettingKeys;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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
    EmptySource source = new EmptySource(hasKeys(environment));
    environment.getPropertySources().addFirst(source);
    context.addBeanFactoryPostProcessor(
        factory -> {
          environment.getPropertySources().remove(NAME);
          if (hasKeys(environment) && !factory.containsSingleton(NAME)) {
            factory.registerSingleton(
                NAME,
                new Found(
                    source.asked.stream().map(SettingKeys::parse).collect(Collectors.toSet())));
          }
          source.asked.clear();
        });
  }

  private static boolean hasKeys(ConfigurableEnvironment environment) {
    return environment.containsProperty("gossip.settings.keys")
        || environment.containsProperty("gossip.settings.keys[0]");
  }

  /** Is asked for each property first, until the configuration classes have been read. */
  private static final class EmptySource extends EnumerablePropertySource<Object> {
    private final Set<String> asked = ConcurrentHashMap.newKeySet();
    private final boolean areKeysKnown;

    EmptySource(boolean areKeysKnown) {
      super(NAME);
      this.areKeysKnown = areKeysKnown;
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
      // The keys may still come from a @PropertySource. Most applications have none, and must not
      // pay for a look at the stack, so the name has to tell.
      if (areKeysKnown ? isAskedByCondition() : !name.startsWith("spring.")) {
        asked.add(name);
      }
      return null;
    }

    private static boolean isAskedByCondition() {
      Optional<String> condition =
          StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
              .walk(
                  frames ->
                      frames
                          .map(StackWalker.StackFrame::getDeclaringClass)
                          .filter(Condition.class::isAssignableFrom)
                          .map(Class::getName)
                          .findFirst());
      return condition.filter(DEPENDS_ON_VALUE.asMatchPredicate()).isPresent();
    }
  }
}
