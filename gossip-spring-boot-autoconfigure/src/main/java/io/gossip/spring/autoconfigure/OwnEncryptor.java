package io.gossip.spring.autoconfigure;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Lets an application keep its own {@code TextEncryptor}. Spring Cloud, which the starter brings,
 * registers one that has no key and only throws. It would be injected instead, or make conditional
 * beans back off. So it is taken away, and returns only if the application declares none.
 */
final class OwnEncryptor implements ApplicationContextInitializer<ConfigurableApplicationContext> {

  private static final String NAME = "textEncryptor";
  private static final String TYPE = "org.springframework.security.crypto.encrypt.TextEncryptor";

  /** Its conditions count on Spring Cloud's bean. */
  private static final String CONFIG_SERVER =
      "org.springframework.cloud.config.server.EnableConfigServer";

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    if (!ClassUtils.isPresent(CONFIG_SERVER, context.getClassLoader())) {
      context.addBeanFactoryPostProcessor(new Removal());
    }
  }

  /** Runs before the configuration classes are read, and again after that. */
  private static final class Removal implements BeanDefinitionRegistryPostProcessor {

    private @Nullable Object removed;

    @Override
    public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
      if (registry instanceof DefaultListableBeanFactory beans) {
        Object bean = beans.getSingleton(NAME);
        if (bean != null && bean.getClass().getSimpleName().equals("FailsafeTextEncryptor")) {
          beans.destroySingleton(NAME);
          removed = bean;
        }
      }
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
      if (removed == null || beans.containsBean(NAME)) {
        return;
      }
      Class<?> type = ClassUtils.resolveClassName(TYPE, removed.getClass().getClassLoader());
      if (BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type, true, false).length
          == 0) {
        beans.registerSingleton(NAME, removed);
      }
    }
  }
}
