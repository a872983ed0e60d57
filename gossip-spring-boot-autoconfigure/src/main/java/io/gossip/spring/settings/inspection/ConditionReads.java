package io.gossip.spring.settings.inspection;

import io.gossip.spring.settings.binding.SettingKeys;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Condition;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Notes the properties that conditions read. Spring evaluates them before there are any settings.
 */
public final class ConditionReads
    implements ApplicationContextInitializer<ConfigurableApplicationContext> {

  private static final String NAME = "gossipConditionReads";

  /**
   * Spring's other conditions mostly ask whether there is a value, such as the URL of a database.
   */
  private static final Pattern DEPENDS_ON_VALUE =
      Pattern.compile(
          "(?!org\\.springframework\\.).*|.*\\.On(Property|Expression|Resource)Condition");

  private record Found(Set<ConfigurationPropertyName> names) {}

  /** Returns the properties, once the configuration classes have been read. */
  static Set<ConfigurationPropertyName> of(ConfigurableApplicationContext context) {
    if (context.getBeanFactory().getSingleton(NAME) instanceof Found found) {
      return found.names;
    }
    // The keys have come from a @PropertySource, when the conditions were under way.
    return ReportedConditions.readsIn(context);
  }

  static boolean dependsOnValue(String conditionClass) {
    return DEPENDS_ON_VALUE.matcher(conditionClass).matches();
  }

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    ConfigurableEnvironment environment = context.getEnvironment();
    if (!SettingKeys.areIn(environment) || !CodeInspection.isOn(environment)) {
      return;
    }
    NotingSource source = new NotingSource(environment, ConditionReads::isAskedByCondition);
    context.addBeanFactoryPostProcessor(factory -> {
      Found found = new Found(source.remove());
      if (!factory.containsSingleton(NAME)) {
        factory.registerSingleton(NAME, found);
      }
    });
  }

  private static boolean isAskedByCondition() {
    Optional<String> condition =
        StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
            .walk(frames ->
                frames
                    .map(StackWalker.StackFrame::getDeclaringClass)
                    .filter(Condition.class::isAssignableFrom)
                    .map(Class::getName)
                    .findFirst());
    return condition.filter(ConditionReads::dependsOnValue).isPresent();
  }
}
