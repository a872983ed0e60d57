package io.gossip.spring.support.guest;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.ClassUtils;

/**
 * Lets an application keep its own {@code TextEncryptor}. Spring Cloud, which the starter brings,
 * registers one, even without a key. It would be injected instead, or make conditional beans back
 * off. So unless the application uses it, it is taken away, and returns only if the application
 * declares none.
 */
final class OwnEncryptor implements ApplicationContextInitializer<ConfigurableApplicationContext> {

  private static final String NAME = "textEncryptor";

  /** Its conditions count on Spring Cloud's bean. */
  private static final String CONFIG_SERVER =
      "org.springframework.cloud.config.server.EnableConfigServer";

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    if (!ClassUtils.isPresent(CONFIG_SERVER, context.getClassLoader())) {
      context.addBeanFactoryPostProcessor(new Removal(context.getEnvironment()));
    }
  }

  /** Runs before the configuration classes are read, and again after that. */
  private static final class Removal implements BeanDefinitionRegistryPostProcessor {

    private final ConfigurableEnvironment environment;
    private @Nullable Object removed;

    Removal(ConfigurableEnvironment environment) {
      this.environment = environment;
    }

    private boolean isUnused(Object encryptor) {
      return encryptor.getClass().getSimpleName().equals("FailsafeTextEncryptor")
          || (environment.containsProperty("encrypt.key") && !CloudEncryption.isMeant(environment));
    }

    @Override
    public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
      if (registry instanceof DefaultListableBeanFactory beans) {
        Object bean = beans.getSingleton(NAME);
        if (bean != null && isUnused(bean)) {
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
      Class<?> type =
          ClassUtils.resolveClassName(
              CloudEncryption.ENCRYPTOR, removed.getClass().getClassLoader());
      if (BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type, true, false).length
          == 0) {
        beans.registerSingleton(NAME, removed);
      }
    }
  }
}
