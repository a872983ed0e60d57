package io.gossip.spring.settings;

import io.gossip.spring.settings.binding.Placeholders;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.config.BeanDefinitionVisitor;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.PriorityOrdered;

/**
 * The properties that bean definitions refer to, as those from XML do. Spring replaces these
 * placeholders for good, before there are settings.
 */
public final class DefinitionPlaceholders implements BeanFactoryPostProcessor, PriorityOrdered {

  final Set<ConfigurationPropertyName> names = ConcurrentHashMap.newKeySet();

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory factory) {

    BeanDefinitionVisitor visitor = new BeanDefinitionVisitor(this::note);
    for (String name : factory.getBeanDefinitionNames()) {
      visitor.visitBeanDefinition(factory.getBeanDefinition(name));
    }
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  private String note(String text) {
    Placeholders.namesIn(text).forEach(names::add);
    return text;
  }
}
