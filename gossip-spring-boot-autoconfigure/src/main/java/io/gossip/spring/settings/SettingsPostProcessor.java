package io.gossip.spring.settings;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.Ordered;

/** Notes the beans of an application with settings while they are created. */
public final class SettingsPostProcessor implements InstantiationAwareBeanPostProcessor, Ordered {

  private final SettingsStart start;
  private final BoundContext context;

  /** Creates the post-processor. It does nothing in a build ahead of time that gets no keys. */
  public SettingsPostProcessor(SettingsStart start) {
    this.start = start;
    this.context = start.context();
  }

  /**
   * Waits until all post-processors exist or a bean is bound, because the check of the values
   * creates converter beans.
   */
  @Override
  public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String name) {
    if (start.isDue()
        && (type.isAnnotationPresent(ConfigurationProperties.class)
            || context
                .context
                .getBeanFactory()
                .containsSingleton(AbstractApplicationContext.MESSAGE_SOURCE_BEAN_NAME))) {
      start.addSettings();
    }
    return null;
  }

  @Override
  public boolean postProcessAfterInstantiation(Object bean, String name) {
    if (start.hasKeys()) {
      context.beans.created(name, bean, start.binding().source.values().keySet());
      context.trial.undefined().note(name, bean); // one that is only autowired ends here
    }
    return true;
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (start.hasKeys()) {
      context.beforeInit(name, bean);
    }
    return bean;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (start.hasKeys()) {
      context.beans.afterInit(name);
      context.trial.undefined().note(name, bean);
    }
    return bean;
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }
}
