package io.gossip.spring.loadbalancer;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Holds back Spring Cloud's warning that its cache lacks Caffeine, until a list of instances asks
 * for that cache. The starter's own list does not. The cache itself stays as it is.
 */
public final class CacheWarning implements BeanFactoryPostProcessor {

  /** A bean of Spring Cloud that does nothing but log the warning when it is created. */
  private static final String BEAN = "caffeineWarnLogger";

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
    if (beans.containsBeanDefinition(BEAN)) {
      beans.getBeanDefinition(BEAN).setLazyInit(true);
    }
  }

  /** Lets Spring Cloud log the warning, if it has one and has not logged it yet. */
  static void release(BeanFactory beans) {
    if (beans.containsBean(BEAN)) {
      beans.getBean(BEAN);
    }
  }
}
