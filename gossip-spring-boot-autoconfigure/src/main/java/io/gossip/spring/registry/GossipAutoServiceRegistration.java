package io.gossip.spring.registry;

import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.lifecycle.ServiceAnnouncer;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.RegistrationLifecycle;

/**
 * Registers the application's service, with Spring Cloud's events and callbacks.
 *
 * <p>Does not extend Spring Cloud's own base class. That class does not register an application
 * without a web server, does not register again after a stop and start, and deregisters only when
 * the web server has already stopped.
 */
public final class GossipAutoServiceRegistration
    implements AutoServiceRegistration, ServiceAnnouncer {

  private static final Logger log = LoggerFactory.getLogger(GossipAutoServiceRegistration.class);

  private final GossipServiceRegistry registry;
  private final GossipRegistration registration;
  private final LocalService service;
  private final RegistrationEvents events;
  private final List<RegistrationLifecycle<GossipRegistration>> lifecycles;
  private final List<RegistrationFollower> followers;

  /** Creates the registration without registering anything. */
  public GossipAutoServiceRegistration(
      GossipServiceRegistry registry,
      GossipRegistration registration,
      LocalService service,
      RegistrationEvents events,
      List<RegistrationLifecycle<GossipRegistration>> lifecycles,
      List<RegistrationFollower> followers) {
    this.registry = registry;
    this.registration = registration;
    this.service = service;
    this.events = events;
    this.lifecycles = List.copyOf(lifecycles);
    this.followers = List.copyOf(followers);
  }

  @Override
  public void announce() {
    followers.forEach(RegistrationFollower::announce);
    if (service.isOffered()) {
      events.beforeRegistration(this);
      lifecycles.forEach(lifecycle -> lifecycle.postProcessBeforeStartRegister(registration));
      registry.register(registration);
      lifecycles.forEach(lifecycle -> lifecycle.postProcessAfterStartRegister(registration));
    }
    events.afterRegistration(this);
  }

  @Override
  public void leave(Runnable leave) {
    boolean announced = service.isAnnounced();
    if (announced) {
      callLifecycles(lifecycle -> lifecycle.postProcessBeforeStopRegister(registration));
    }
    leave.run();
    followers.forEach(RegistrationFollower::close);
    if (announced) {
      callLifecycles(lifecycle -> lifecycle.postProcessAfterStopRegister(registration));
    }
  }

  @Override
  public void readiness(boolean accepting) {
    followers.forEach(each -> each.readiness(accepting));
  }

  private void callLifecycles(Consumer<RegistrationLifecycle<GossipRegistration>> call) {
    for (RegistrationLifecycle<GossipRegistration> lifecycle : lifecycles) {
      try {
        call.accept(lifecycle);
      } catch (Throwable e) { // other languages throw checked exceptions
        log.error(
            "{} threw an exception; the service leaves the cluster nevertheless."
                + " Correct this RegistrationLifecycle",
            lifecycle,
            e);
      }
    }
  }
}
