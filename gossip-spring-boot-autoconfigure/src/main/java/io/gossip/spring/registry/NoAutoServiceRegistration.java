package io.gossip.spring.registry;

import io.gossip.spring.lifecycle.ServiceAnnouncer;

/**
 * Announces nothing, because automatic registration is switched off. Still publishes the event that
 * says that discovery works, because Spring Cloud's health indicator waits for it.
 */
public final class NoAutoServiceRegistration implements ServiceAnnouncer {

  private final RegistrationEvents events;

  /** Creates the announcer. */
  public NoAutoServiceRegistration(RegistrationEvents events) {
    this.events = events;
  }

  @Override
  public void announce() {
    events.afterRegistration(this);
  }

  @Override
  public void leave(Runnable leave) {
    leave.run();
  }
}
