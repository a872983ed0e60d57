package io.gossip.spring.settings;

import io.gossip.spring.settings.binding.SettingsSource;
import java.util.Set;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.cloud.logging.LoggingRebinder;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.event.GenericApplicationListenerAdapter;

/**
 * The events of Spring Cloud Context for a change of the settings. Two of its own listeners do not
 * get them: one would reset all log levels, and the other would take the instance out of Eureka for
 * a moment.
 */
final class CloudEvents {
  private static final String EUREKA_REFRESHER = "$EurekaClientConfigurationRefresher";

  /** A wave that has left Eureka's beans alone. */
  private static final class Wave extends RefreshScopeRefreshedEvent {
    private static final long serialVersionUID = 1L;
  }

  private CloudEvents() {}

  /**
   * With the context as the source, Spring Cloud would reset and bind all beans of the application.
   */
  static ApplicationEvent changed(Set<String> keys) {
    return new EnvironmentChangeEvent(SettingsSource.NAME, keys);
  }

  static ApplicationEvent refreshed(Set<String> beans) {
    return beans.stream().anyMatch(name -> name.startsWith("scopedTarget.eureka"))
        ? new RefreshScopeRefreshedEvent()
        : new Wave();
  }

  static boolean isWave(RefreshScopeRefreshedEvent event) {
    return event instanceof Wave;
  }

  static void exemptListeners(
      ConfigurableApplicationContext context, ApplicationEventMulticaster multicaster) {
    for (String name : context.getBeanNamesForType(ApplicationListener.class, false, false)) {
      if (name.endsWith(EUREKA_REFRESHER) || context.isTypeMatch(name, LoggingRebinder.class)) {
        ApplicationListener<?> listener = (ApplicationListener<?>) context.getBean(name);
        multicaster.removeApplicationListenerBean(name);
        multicaster.removeApplicationListener(listener);
        multicaster.addApplicationListener(
            new GenericApplicationListenerAdapter(listener) {
              @Override
              public void onApplicationEvent(ApplicationEvent event) {
                if (!(event instanceof Wave) && !SettingsSource.NAME.equals(event.getSource())) {
                  super.onApplicationEvent(event);
                }
              }
            });
      }
    }
  }
}
