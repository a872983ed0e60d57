package io.gossip.spring.settings;

import java.util.Set;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.scope.refresh.RefreshScope;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;

/** Spring Cloud's refresh: the one that settings cause, and those that settings must outlast. */
public final class CloudRefresh {

  /** A change of settings, which the handles have already. */
  private static final class SettingsRefresh extends EnvironmentChangeEvent {

    private static final long serialVersionUID = 1L;

    SettingsRefresh(ApplicationContext context, Set<String> keys) {
      super(context, keys);
    }
  }

  /** Runs before Spring Cloud binds the beans again. */
  public record Before(SettingsStart start)
      implements ApplicationListener<EnvironmentChangeEvent>, Ordered {

    @Override
    public void onApplicationEvent(EnvironmentChangeEvent event) {
      start.keepPlace();
      if (!(event instanceof SettingsRefresh)) {
        start.ifUsed(binding -> binding.configurationChanged(event.getKeys()));
      }
    }

    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }
  }

  /** Runs after Spring Cloud has set the configured log levels again. */
  public record AfterLevels(SettingsStart start)
      implements ApplicationListener<EnvironmentChangeEvent> {

    @Override
    public void onApplicationEvent(EnvironmentChangeEvent event) {
      SettingsBinding binding = start.binding();
      binding.restoreLogLevels(binding.source.accepted().keySet());
    }
  }

  private CloudRefresh() {}

  /**
   * Does what {@code /actuator/refresh} does after it has read the configuration again. During the
   * start the event of the scope is left out, with which other registries would register too early.
   */
  static void run(ConfigurableApplicationContext context, Set<String> keys, boolean isStarting) {
    context.publishEvent(new SettingsRefresh(context, keys));
    for (RefreshScope scope : context.getBeansOfType(RefreshScope.class, false, false).values()) {
      if (isStarting) {
        scope.destroy();
      } else {
        scope.refreshAll();
      }
    }
  }
}
