package io.gossip.spring.settings.binding;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The classes that Spring injects values into although they have no bean definition, such as the
 * jobs of Quartz. Thread-safe.
 */
public final class UndefinedBeans {

  private static final int MOST_CLASSES = 10_000;
  private static final Logger log = LoggerFactory.getLogger(UndefinedBeans.class);

  private final Map<String, List<Injection>> byClass = new ConcurrentHashMap<>();
  private final ConfigurableListableBeanFactory factory;

  UndefinedBeans(ConfigurableListableBeanFactory factory) {
    this.factory = factory;
  }

  /**
   * Notes an object that Spring works on. A job counts from its declaration, before its first run.
   */
  public void note(String name, Object bean) {
    Class<?> type = ClassUtils.getUserClass(bean);
    if (type.getName().equals("org.quartz.impl.JobDetailImpl")) {
      Method getter = ClassUtils.getMethod(type, "getJobClass");
      if (ReflectionUtils.invokeMethod(getter, bean) instanceof Class<?> job) {
        add(job);
      }
    } else if (!factory.containsBeanDefinition(name)) {
      add(type);
    }
  }

  Stream<Injection> injections() {
    return byClass.values().stream().flatMap(List::stream);
  }

  private void add(Class<?> type) {
    if (byClass.size() < MOST_CLASSES && !byClass.containsKey(type.getName())) {
      Injections found = new Injections(factory);
      try {
        found.inspectClass(type);
      } catch (RuntimeException | LinkageError e) {
        log.debug("Settings are not checked against {}", type, e);
      }
      byClass.put(type.getName(), found.atCreation);
    }
  }
}
