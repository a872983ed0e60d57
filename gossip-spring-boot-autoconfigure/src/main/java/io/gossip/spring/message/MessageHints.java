package io.gossip.spring.message;

import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Keeps the records of messages in a native image, with the class files that a scan reads. */
final class MessageHints implements BeanFactoryInitializationAotProcessor {

  private static final Logger log = LoggerFactory.getLogger(MessageHints.class);

  @Override
  public BeanFactoryInitializationAotContribution processAheadOfTime(
      ConfigurableListableBeanFactory beans) {
    return (generation, code) -> register(beans, generation.getRuntimeHints());
  }

  static void register(ConfigurableListableBeanFactory beans, RuntimeHints hints) {
    TypeSearch search = new TypeSearch(beans);
    for (String name : beans.getBeanNamesForType(Object.class, true, false)) {
      Class<?> bean = Objects.requireNonNullElse(beans.getType(name, false), Object.class);
      try {
        ReflectionUtils.doWithMethods(bean, search::addListener);
      } catch (IllegalStateException e) { // Spring finds no listeners in such a bean either
        log.debug("The methods of bean {} name a missing class", name, e);
      }
    }
    Set<Class<?>> types = new LinkedHashSet<>(search.listenedTo());
    types.addAll(search.scan());
    for (Class<?> type : types) {
      new BindingReflectionHintsRegistrar().registerReflectionHints(hints.reflection(), type);
      hints.resources().registerType(type);
      ClassUtils.getAllInterfacesForClassAsSet(type).forEach(hints.reflection()::registerType);
    }
  }
}
