package io.gossip.spring.bus;

import java.util.function.Supplier;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.bus.ServiceMatcher;
import org.springframework.cloud.bus.event.EnvironmentChangeListener;
import org.springframework.cloud.bus.event.EnvironmentChangeRemoteApplicationEvent;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Lets the bus set properties only if the event is allowed and addressed to this application. Bus
 * 5.0 sets them at the sender whatever the destination is.
 */
public final class EnvironmentGuard implements BeanPostProcessor {

  private final ConfigurableEnvironment environment;
  private final Supplier<ServiceMatcher> matcher;
  private final Supplier<BusRules> rules;

  /** Creates a guard that asks for its beans at each event. */
  public EnvironmentGuard(
      ConfigurableEnvironment environment,
      Supplier<ServiceMatcher> matcher,
      Supplier<BusRules> rules) {
    this.environment = environment;
    this.matcher = matcher;
    this.rules = rules;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (bean.getClass() != EnvironmentChangeListener.class) {
      return bean;
    }
    return new EnvironmentChangeListener() {
      @Override
      public void onApplicationEvent(EnvironmentChangeRemoteApplicationEvent event) {
        // A multicaster with an error handler calls this listener even after a refusal.
        if (matcher.get().isForSelf(event) && rules.get().whyRefused(event) == null) {
          rules.get().recordSet(event.getValues().keySet());
          BusPermission.grant(
              environment,
              event.getValues().keySet(),
              () -> ((EnvironmentChangeListener) bean).onApplicationEvent(event));
        }
      }
    };
  }
}
