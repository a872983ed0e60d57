package io.gossip.spring.autoconfigure;

import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.type.MethodMetadata;

/**
 * Marks each bean of this starter as a fallback. Many implement interfaces of Spring, such as
 * {@code WebFilter} or {@code LoadBalancerLifecycle}. An application that injects its only bean of
 * such a type must still get that one.
 */
final class StarterFallbacks implements BeanFactoryPostProcessor {

  private static final String CONFIGURATIONS = StarterFallbacks.class.getPackageName() + ".";

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
    for (String name : beans.getBeanDefinitionNames()) {
      if (name.startsWith("gossip")
          && beans.getBeanDefinition(name) instanceof AnnotatedBeanDefinition definition
          && isOfStarter(definition)) {
        definition.setFallback(true);
      }
    }
  }

  private static boolean isOfStarter(AnnotatedBeanDefinition definition) {
    MethodMetadata method = definition.getFactoryMethodMetadata();
    return method != null && method.getDeclaringClassName().startsWith(CONFIGURATIONS);
  }
}
