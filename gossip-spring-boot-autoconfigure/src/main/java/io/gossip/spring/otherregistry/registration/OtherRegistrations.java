package io.gossip.spring.otherregistry.registration;

import io.gossip.spring.GossipProperties;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.registry.GossipRegistration;
import io.gossip.spring.registry.RegistrationFollower;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.cloud.client.discovery.event.InstancePreRegisteredEvent;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.serviceregistry.AbstractAutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.core.ResolvableType;

/**
 * The registrations of this application in other registries, such as Eureka or Consul, as their
 * events tell them. The service in the cluster inherits their values. They are removed while the
 * application refuses calls, and before its web server stops.
 */
public final class OtherRegistrations
    implements RegistrationFollower, SmartApplicationListener, DisposableBean {

  private static final Logger log = LoggerFactory.getLogger(OtherRegistrations.class);

  /** A registration, and the object of its client that has registered it. */
  private record Registered(Registration registration, Object registrar) {}

  private final ListableBeanFactory beans;
  private final RegistrySettings settings;
  private final Inheritance inheritance;
  private final EurekaStatus eurekaStatus;
  private final RunnerWait runnerWait;
  private final SharedOverride override;
  private final @Nullable String lane;
  private final List<Registered> registered = new CopyOnWriteArrayList<>();

  /** The entries to restore, by their registrar. */
  private final Map<Object, List<RegistryEntry>> withdrawn = new LinkedHashMap<>();

  private volatile boolean isAnnounced;
  private volatile boolean isRefusing;

  /** Creates the registrations. The registries are looked up when there is something to change. */
  public OtherRegistrations(
      ListableBeanFactory beans,
      LocalService service,
      RegistrySettings settings,
      Inheritance inheritance,
      EurekaStatus eurekaStatus,
      RunnerWait runnerWait) {
    this.beans = beans;
    this.settings = settings;
    this.inheritance = inheritance;
    this.eurekaStatus = eurekaStatus;
    this.runnerWait = runnerWait;
    this.lane = service.lane();
    this.override = new SharedOverride(service, this::askForStatus);
  }

  /** Returns the registrations of the application that has this service. */
  public static OtherRegistrations of(
      ApplicationContext context,
      LocalService service,
      RegistrySettings settings,
      GossipProperties.Status status) {
    EurekaServerView server = new EurekaServerView();
    EurekaStatus eureka = new EurekaStatus(service, status, server);
    return new OtherRegistrations(
        context,
        service,
        settings,
        new Inheritance(service, settings, context.getEnvironment(), server),
        eureka,
        new RunnerWait(service, settings, eureka));
  }

  @Override
  public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
    return InstancePreRegisteredEvent.class.isAssignableFrom(type)
        || InstanceRegisteredEvent.class.isAssignableFrom(type);
  }

  @Override
  public void onApplicationEvent(ApplicationEvent event) {
    Object registrar = event.getSource();
    if (event instanceof InstancePreRegisteredEvent before) {
      if (!(before.getRegistration() instanceof GossipRegistration)) {
        registered.removeIf(each -> each.registrar.equals(registrar));
        Registered next = new Registered(before.getRegistration(), registrar);
        if (lane != null && !entries(next).isEmpty()) {
          throw new InvalidGossipPropertyException(
              "gossip.instance.lane",
              lane,
              "must not be set at an instance that registers in another registry, whose callers know no lanes (switch that off, as with spring.cloud.service-registry.auto-registration.enabled=false)");
        }
        registered.add(next);
      }
    } else if (isAnnounced) {
      registered.stream().filter(each -> each.registrar.equals(registrar)).forEach(this::renewed);
    }
  }

  /** Follows a client that has registered again, as Eureka's does after each refresh. */
  private synchronized void renewed(Registered again) {
    inherit();
    if (isRefusing) {
      withdraw(again, entries(again));
    }
  }

  /** Lets the service inherit the values of the registrations, because it is announced now. */
  @Override
  public void announce() {
    isAnnounced = true;
    inherit();
    override.start();
  }

  /** Sets a status in the cluster too, which an operator has set in another registry. */
  void statusWasSet(String status) {
    override.set(status);
  }

  private @Nullable String askForStatus() {
    for (Registered each : registered) {
      for (RegistryEntry entry : entries(each)) {
        if (!isRefusing && entry.isWanted()) {
          return EurekaInstance.of(each.registration) == null
              ? entry.askForStatus()
              : eurekaStatus.askServer();
        }
      }
    }
    return null;
  }

  private void inherit() {
    try {
      List<Registration> all = registered.stream().map(Registered::registration).toList();
      for (Registration each : all) {
        EurekaInstance eureka = EurekaInstance.of(each);
        if (eureka != null) {
          eurekaStatus.follow(eureka);
        }
      }
      inheritance.take(all, eurekaStatus.followsHealth());
      if (registered.stream().anyMatch(each -> !entries(each).isEmpty())) {
        runnerWait.begin();
      }
    } catch (RuntimeException e) {
      log.warn(
          "Could not read this application's registration in another registry, so the cluster does"
              + " not get its address and metadata. Set them below gossip.instance",
          e);
    }
  }

  /** Deregisters the application while it refuses calls, and then restores what was registered. */
  @Override
  public synchronized void readiness(boolean accepting) {
    runnerWait.end();
    if (accepting) {
      withdrawn.values().forEach(all -> all.forEach(each -> tryUpdate(each, each::restore)));
      withdrawn.clear();
      eurekaStatus.readiness(true);
    } else if (!isRefusing) {
      eurekaStatus.readiness(false);
      for (Registered each : registered) {
        withdraw(each, entries(each).stream().filter(RegistryEntry::isWanted).toList());
      }
    }
    isRefusing = !accepting;
  }

  private void withdraw(Registered registration, List<RegistryEntry> entries) {
    withdrawn.put(registration.registrar, entries);
    entries.forEach(each -> tryUpdate(each, each::withdraw));
  }

  /**
   * Deregisters the application, because it closes. Spring Cloud's own base class would do this
   * only when the web server has stopped. Registrations that do not extend it, such as Eureka's,
   * listen for the end themselves.
   */
  @Override
  public void close() {
    isAnnounced = false;
    destroy();
    beans.getBeanProvider(AutoServiceRegistration.class).orderedStream().forEach(this::stop);
  }

  /** Spring would stop a lifecycle only after the drain delay, which its callers need too. */
  private void stop(AutoServiceRegistration registrar) {
    if (registrar instanceof AbstractAutoServiceRegistration<?> usual) {
      tryUpdate(registrar, usual::stop);
    } else if (registrar instanceof Lifecycle lifecycle
        && lifecycle.isRunning()
        && beans instanceof ConfigurableApplicationContext context
        && context.isClosed()) {
      tryUpdate(registrar, lifecycle::stop);
    }
  }

  @Override
  public void destroy() {
    runnerWait.end();
    override.stop();
    eurekaStatus.stop();
    inheritance.stop();
  }

  /** Clients publish their events even if a property keeps them from registering. */
  private List<RegistryEntry> entries(Registered of) {
    List<RegistryEntry> entries = new ArrayList<>();
    BeanFactoryUtils.beansOfTypeIncludingAncestors(beans, ServiceRegistry.class)
        .forEach((name, registry) -> {
          Class<?> accepted =
              ResolvableType.forInstance(registry)
                  .as(ServiceRegistry.class)
                  .getGeneric()
                  .resolve(Registration.class);
          if (accepted.isInstance(of.registration) && settings.registers(name)) {
            @SuppressWarnings("unchecked") // it gets only registrations of its own type
            ServiceRegistry<Registration> any = registry;
            entries.add(new RegistryEntry(any, of.registration, of.registrar));
          }
        });
    return entries;
  }

  private static void tryUpdate(Object registry, Runnable update) {
    try {
      update.run();
    } catch (RuntimeException e) {
      log.warn(
          "Could not change the registration of this application in another registry ({}); its"
              + " callers may see an old status. Check that this registry can be reached",
          registry,
          e);
    }
  }
}
