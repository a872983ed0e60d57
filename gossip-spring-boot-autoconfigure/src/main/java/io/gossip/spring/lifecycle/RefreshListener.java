package io.gossip.spring.lifecycle;

import io.gossip.membership.OneLine;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;

/**
 * Announces changed properties of {@code gossip.instance} after a refresh of the environment,
 * without a restart.
 */
public final class RefreshListener implements ApplicationListener<EnvironmentChangeEvent> {

  private static final Logger log = LoggerFactory.getLogger(RefreshListener.class);
  private static final String GROUP = "gossip.instance.";

  private final LocalService service;
  private final ApplicationContext context;
  private final Supplier<ServiceDefinition> definition;

  /** Creates a listener that reads the definition again after each refresh. */
  public RefreshListener(
      LocalService service, ApplicationContext context, Supplier<ServiceDefinition> definition) {
    this.service = service;
    this.context = context;
    this.definition = definition;
  }

  @Override
  public void onApplicationEvent(EnvironmentChangeEvent event) {
    if (event.getSource() instanceof ApplicationContext source && !context.equals(source)) {
      return;
    }
    if (event.getKeys().stream().noneMatch(key -> key.startsWith(GROUP))) {
      return;
    }
    try {
      service.refresh(definition.get());
    } catch (RuntimeException e) {
      log.warn(
          "The new values of gossip.instance are not used, and the service is announced as before."
              + " Correct the property that the exception names",
          OneLine.trace(e));
    }
  }
}
