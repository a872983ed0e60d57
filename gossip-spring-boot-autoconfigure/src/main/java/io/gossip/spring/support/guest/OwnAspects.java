package io.gossip.spring.support.guest;

import java.lang.reflect.Modifier;
import org.springframework.aop.framework.AopConfigException;
import org.springframework.aop.framework.autoproxy.AbstractAutoProxyCreator;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Lets an application keep pointcuts that match classes of the starter by chance, such as {@code
 * execution(* *..service..*(..))} or {@code bean(*Service)}. A final class cannot have a proxy, so
 * the start would stop. Such a bean stays as it is.
 */
final class OwnAspects implements ApplicationContextInitializer<ConfigurableApplicationContext> {

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    context.addBeanFactoryPostProcessor(factory -> {
      if (factory instanceof DefaultListableBeanFactory beans) {
        beans.addBeanPostProcessor(new Exemption(beans));
      }
    });
  }

  private record Exemption(DefaultListableBeanFactory beans) implements BeanPostProcessor {

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
      Class<?> type = bean.getClass();
      if (type.getName().startsWith("io.gossip.")
          && Modifier.isFinal(type.getModifiers())
          && beans.containsBeanDefinition(name)
          && wouldGetProxy(type, name)
          && beans.getMergedBeanDefinition(name) instanceof AbstractBeanDefinition definition) {
        // Spring then skips the post-processors that follow the initialization. Spies of tests
        // are among them, so only the beans that a pointcut matches are marked.
        definition.setSynthetic(true);
      }
      return bean;
    }

    private boolean wouldGetProxy(Class<?> type, String name) {
      try {
        return beans.getBeanPostProcessors().stream()
            .anyMatch(each ->
                each instanceof AbstractAutoProxyCreator proxies
                    && proxies.determineBeanType(type, name) != type);
      } catch (AopConfigException e) {
        return true; // it has tried to extend the class
      }
    }
  }
}
