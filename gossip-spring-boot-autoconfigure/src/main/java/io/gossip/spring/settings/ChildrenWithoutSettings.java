package io.gossip.spring.settings;

import io.gossip.spring.settings.binding.BindTargets.PropertiesBean;
import io.gossip.spring.settings.binding.TrialBinding;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * The contexts below one whose beans read settings once, such as that of each Feign client and of
 * each load balancer. Thread-safe.
 */
final class ChildrenWithoutSettings implements ApplicationListener<ApplicationContextEvent> {

  private record Child(
      ConfigurableApplicationContext context,
      Map<String, String> createdWith,
      TrialBinding binding) {}

  private final Map<ConfigurableApplicationContext, Child> children = new ConcurrentHashMap<>();
  private final BoundContext parent;

  ChildrenWithoutSettings(BoundContext parent) {
    this.parent = parent;
  }

  @Override
  public void onApplicationEvent(ApplicationContextEvent event) {
    if (!(event.getApplicationContext() instanceof ConfigurableApplicationContext child)) {
      return;
    }
    if (event instanceof ContextClosedEvent) {
      children.remove(child);
    } else if (event instanceof ContextRefreshedEvent
        && child.getBeanNamesForType(SettingsStart.class, false, false).length == 0) {
      children.put(
          child,
          new Child(child, parent.values(), new TrialBinding(child, parent.inspection.of(child))));
    }
  }

  /** Returns their singletons that have read a property while its key had another value. */
  List<String> olderReaders(String key, ConfigurationPropertyName property) {
    return children.values().stream()
        .filter(child -> parent.hasChangedSince(child.createdWith, key))
        .flatMap(child ->
            readers(child, property).filter(child.context.getBeanFactory()::containsSingleton))
        .toList();
  }

  private Stream<String> readers(Child child, ConfigurationPropertyName property) {
    return Stream.of(
            child.binding.targets().injectedBeans(property).stream(),
            child.binding.targets().beans.stream()
                .filter(bean -> bean.declares(property))
                .map(PropertiesBean::name),
            parent.targets().injectedBeans(property).stream()
                .flatMap(bean ->
                    child.binding.inspection().copiers(bean, null, /* atLaunch= */ false).stream()),
            parent.targets().beans.stream()
                .filter(bean -> parent.beans.has(bean, property))
                .flatMap(bean ->
                    parent
                        .beans
                        .copiers(bean, property, child.binding.inspection(), /* atLaunch= */ false)
                        .stream()))
        .flatMap(readers -> readers);
  }
}
