package io.gossip.spring.settings;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.Ordered;

/** Takes the stored settings before the first bean that could read them is created. */
public record SettingsPostProcessor(SettingsStart start, ConfigurableListableBeanFactory beans)
    implements InstantiationAwareBeanPostProcessor, Ordered {

  /**
   * Waits until all post-processors exist or a bean is bound, because the check of the values
   * creates converter beans.
   */
  @Override
  public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String name) {
    if (start.isDue()
        && (type.isAnnotationPresent(ConfigurationProperties.class)
            || beans.containsSingleton(AbstractApplicationContext.MESSAGE_SOURCE_BEAN_NAME))) {
      start.takeStoredValues();
    }
    return null;
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }
}
