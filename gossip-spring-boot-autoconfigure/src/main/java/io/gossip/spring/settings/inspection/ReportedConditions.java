package io.gossip.spring.settings.inspection;

import java.io.IOException;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ResourceLoader;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.classreading.SimpleMetadataReaderFactory;

/** Asks the conditions in Spring Boot's report again, to learn which properties they read. */
record ReportedConditions(ConfigurableApplicationContext context) implements ConditionContext {

  private static final Logger log = LoggerFactory.getLogger(ReportedConditions.class);

  static Set<ConfigurationPropertyName> readsIn(ConfigurableApplicationContext context) {
    NotingSource source = new NotingSource(context.getEnvironment(), () -> true);
    ConditionEvaluationReport.get(context.getBeanFactory())
        .getConditionAndOutcomesBySource()
        .forEach((place, outcomes) ->
            outcomes.forEach(each -> {
              if (!place.startsWith("org.springframework.")
                  && each.getCondition() instanceof SpringBootCondition condition
                  && ConditionReads.dependsOnValue(condition.getClass().getName())) {
                new ReportedConditions(context).ask(condition, place);
              }
            }));
    return source.remove();
  }

  /** The place is the name of a class, and may go on with # and that of a method. */
  private void ask(SpringBootCondition condition, String place) {
    String[] names = place.split("#", -1);
    try {
      AnnotationMetadata type =
          new SimpleMetadataReaderFactory(context)
              .getMetadataReader(names[0])
              .getAnnotationMetadata();
      Stream<? extends AnnotatedTypeMetadata> annotated =
          names.length == 1
              ? Stream.of(type)
              : type.getDeclaredMethods().stream()
                  .filter(method -> method.getMethodName().equals(names[1]));
      annotated.forEach(each -> condition.getMatchOutcome(this, each));
    } catch (IOException | RuntimeException e) {
      log.debug("The condition of {} cannot be asked again", place, e);
    }
  }

  @Override
  public BeanDefinitionRegistry getRegistry() {
    return (BeanDefinitionRegistry) context.getBeanFactory();
  }

  @Override
  public ConfigurableListableBeanFactory getBeanFactory() {
    return context.getBeanFactory();
  }

  @Override
  public Environment getEnvironment() {
    return context.getEnvironment();
  }

  @Override
  public ResourceLoader getResourceLoader() {
    return context;
  }

  @Override
  public @Nullable ClassLoader getClassLoader() {
    return context.getClassLoader();
  }
}
