package io.gossip.spring.actuate.admin;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/**
 * Gives the {@link AdminDiscoveryClient} to the bean with which Spring Boot Admin finds instances,
 * unless the application declares that bean itself. No other bean can get that client.
 */
public final class AdminWiring implements BeanFactoryPostProcessor {

  /** Admin's configuration that declares the bean. */
  public static final String CONFIGURATION =
      "de.codecentric.boot.admin.server.cloud.config.AdminServerDiscoveryAutoConfiguration";

  private static final String LISTENER = "instanceDiscoveryListener";

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
    if (!beans.containsBeanDefinition(LISTENER)) {
      return;
    }
    BeanDefinition listener = beans.getBeanDefinition(LISTENER);
    if (CONFIGURATION.equals(listener.getFactoryBeanName())) {
      listener
          .getConstructorArgumentValues()
          .addGenericArgumentValue(
              new RootBeanDefinition(AdminDiscoveryClient.class), DiscoveryClient.class.getName());
    }
  }
}
