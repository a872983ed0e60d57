package io.gossip.spring.otherregistry.registration;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.serviceregistry.AbstractAutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.Lifecycle;

/**
 * This application's entry in one other registry, which can be withdrawn and restored as it was.
 */
final class RegistryEntry {

  private static final String OUT_OF_SERVICE = "OUT_OF_SERVICE";

  private final ServiceRegistry<Registration> registry;
  private final Registration registration;
  private final Object registrar;
  private Runnable restoreStatus = () -> {};

  /**
   * Creates the entry.
   *
   * @param registrar the object of the client that has registered it
   */
  RegistryEntry(
      ServiceRegistry<Registration> registry, Registration registration, Object registrar) {
    this.registry = registry;
    this.registration = registration;
    this.registrar = registrar;
  }

  /** Returns whether the client wants to be registered: it has started and has not stopped. */
  boolean isWanted() {
    return registrar instanceof AbstractAutoServiceRegistration<?> automatic
        ? automatic.isRunning()
        : !(registrar instanceof Lifecycle lifecycle) || lifecycle.isRunning();
  }

  /** Returns {@code null} if the registry's status is no plain text. */
  @Nullable String askForStatus() {
    return registry.<Object>getStatus(registration) instanceof String status ? status : null;
  }

  /** Removes the entry. Registering it again would end a status that was set, so that is kept. */
  void withdraw() {
    restoreStatus = () -> {};
    try {
      EurekaInstance eureka = EurekaInstance.of(registration);
      if (eureka != null) {
        Enum<?> status = eureka.status();
        restoreStatus = () -> eureka.setStatus(status);
      } else if (OUT_OF_SERVICE.equals(askForStatus())) {
        restoreStatus = () -> registry.setStatus(registration, OUT_OF_SERVICE);
      }
    } finally {
      registry.deregister(registration);
    }
  }

  void restore() {
    if (isWanted()) {
      registry.register(registration);
      restoreStatus.run();
    }
  }

  @Override
  public String toString() {
    return registry.getClass().getSimpleName();
  }
}
