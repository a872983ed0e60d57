package io.gossip.spring.registry;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.cloud.client.discovery.event.InstancePreRegisteredEvent;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;

/**
 * Publishes Spring Cloud's events for the registration in the cluster. Beside another registry it
 * publishes none: listeners expect each event once, and with the classes of that registry's client.
 */
public final class RegistrationEvents {

  private static final Logger log = LoggerFactory.getLogger(RegistrationEvents.class);

  private final ApplicationContext context;
  private final GossipRegistration registration;

  /** Creates the events of this registration. */
  public RegistrationEvents(ApplicationContext context, GossipRegistration registration) {
    this.context = context;
    this.registration = registration;
  }

  void beforeRegistration(Object source) {
    publish(new InstancePreRegisteredEvent(source, registration));
  }

  void afterRegistration(Object source) {
    publish(new InstanceRegisteredEvent<>(source, registration));
  }

  private void publish(ApplicationEvent event) {
    if (hasOtherRegistry()) {
      return;
    }
    try {
      context.publishEvent(event);
    } catch (ClassCastException e) { // as in a profile that switches the other client off
      log.warn(
          "A listener of {} has failed with a cast, and later listeners were not called. The event"
              + " holds a GossipRegistration: let the listener check the class with instanceof",
          event.getClass().getSimpleName(),
          e);
    }
  }

  private boolean hasOtherRegistry() {
    return count(ServiceRegistry.class) > count(GossipServiceRegistry.class);
  }

  private int count(Class<?> type) {
    return BeanFactoryUtils.beanNamesForTypeIncludingAncestors(context, type, true, false).length;
  }
}
