package io.gossip.spring.support.guest;

import io.gossip.membership.OneLine;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Lets an application start although one of its lazy beans cannot be created yet, such as the pool
 * for a database that is away. Actuator creates such beans for its health checks and meters, which
 * would stop the start. These checks are unknown instead, and the meters are missing. It is
 * registered before {@link OwnDataSource}, which creates all data sources.
 */
final class OwnLazyBeans implements ApplicationContextInitializer<ConfigurableApplicationContext> {

  private static final Logger log = LoggerFactory.getLogger(OwnLazyBeans.class);

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    context.addBeanFactoryPostProcessor(
        beans -> beans.addBeanPostProcessor(new Replacement(beans, new ConcurrentHashMap<>())));
  }

  private record Replacement(ConfigurableListableBeanFactory beans, Map<String, Boolean> hasFailed)
      implements InstantiationAwareBeanPostProcessor {

    @Override
    public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String name) {
      if (!StandIns.existFor(type)) {
        return null;
      }
      for (Class<?> observed : observedTypes(name)) {
        for (String bean : beans.getBeanNamesForType(observed, false, false)) {
          if (isLazy(bean) && fails(bean)) {
            return StandIns.of(type, "The lazy bean '" + bean + "' could not be created");
          }
        }
      }
      return null;
    }

    /** Spring Boot declares a check or meters on the condition that their subject is a bean. */
    private List<Class<?>> observedTypes(String name) {
      Method factory =
          beans.containsBeanDefinition(name)
                  && beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition
              ? definition.getResolvedFactoryMethod()
              : null;
      if (factory == null
          || !factory.getDeclaringClass().getName().startsWith("org.springframework.boot.")) {
        return List.of();
      }
      return Stream.<Class<?>>iterate(
              factory.getDeclaringClass(), Objects::nonNull, Class::getEnclosingClass)
          .map(configuration -> configuration.getAnnotation(ConditionalOnBean.class))
          .filter(Objects::nonNull)
          .flatMap(condition -> Stream.of(condition.value()))
          .filter(each -> !each.getName().startsWith("io.micrometer."))
          .toList();
    }

    private boolean isLazy(String bean) {
      return beans.containsBeanDefinition(bean)
          && beans.getBeanDefinition(bean).isLazyInit()
          && !beans.containsSingleton(bean);
    }

    /** Tries each bean once, because an attempt may take as long as a timeout. */
    private boolean fails(String bean) {
      if (hasFailed.putIfAbsent(bean, false) == null) {
        try {
          beans.getBean(bean);
        } catch (BeanCreationException e) {
          if (!e.contains(BeanCurrentlyInCreationException.class)) {
            hasFailed.put(bean, true);
            log.warn(
                "Actuator has asked for the lazy bean '{}', which cannot be created now ({}). Beans"
                    + " of its type get no health check and no meters until the next start",
                bean,
                OneLine.of(e.getMostSpecificCause().toString()));
          }
        }
      }
      return hasFailed.getOrDefault(bean, false);
    }
  }
}
