package io.gossip.spring.support.guest;

import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Lets an application ask for its {@code RequestMappingHandlerMapping} by type. Actuator adds a
 * second one, which is marked as a fallback here.
 */
final class OwnHandlerMapping
    implements ApplicationContextInitializer<ConfigurableApplicationContext> {

  private static final String OF_ACTUATOR = "controllerEndpointHandlerMapping";

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    context.addBeanFactoryPostProcessor(beans -> {
      if (beans.containsBeanDefinition(OF_ACTUATOR)) {
        beans.getBeanDefinition(OF_ACTUATOR).setFallback(true);
      }
    });
  }
}
