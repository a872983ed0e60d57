package io.gossip.spring.external;

import io.gossip.spring.batch.Background;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/**
 * The instances that other registries list for the services that this application calls. A separate
 * thread asks the registries every few seconds and when they report a change; a call reads what was
 * found last. If a registry fails, its last answer stays in use. Thread-safe.
 */
public final class OtherRegistries implements DisposableBean {

  private static final Duration PAUSE = Duration.ofSeconds(5);

  /** Time without a call after which the registries are no longer asked for a service. */
  private static final Duration FORGOTTEN_AFTER = Duration.ofMinutes(10);

  private static final Logger log = LoggerFactory.getLogger(OtherRegistries.class);

  /** The last answer of each registry for one service, in the order of the registries. */
  private static final class Service {
    final List<List<ServiceInstance>> answers;
    final Set<DiscoveryClient> failing = new HashSet<>();
    volatile List<ServiceInstance> found = List.of();
    volatile long called;

    Service(int registries) {
      answers = new ArrayList<>(Collections.nCopies(registries, List.of()));
    }
  }

  private final Supplier<List<DiscoveryClient>> lookUp;
  private final LongSupplier nanoTime;
  private final Map<String, Service> services = new ConcurrentHashMap<>();
  private final Background background = new Background("gossip-other-registries");
  private final AtomicBoolean refreshing = new AtomicBoolean();
  private volatile @Nullable List<DiscoveryClient> registries;

  /**
   * Creates the list of these registries. They are looked up when a service is called for the first
   * time.
   */
  public OtherRegistries(Supplier<List<DiscoveryClient>> lookUp) {
    this(lookUp, System::nanoTime);
  }

  OtherRegistries(Supplier<List<DiscoveryClient>> lookUp, LongSupplier nanoTime) {
    this.lookUp = lookUp;
    this.nanoTime = nanoTime;
  }

  private List<DiscoveryClient> registries() {
    List<DiscoveryClient> known = registries;
    if (known == null) {
      known = List.copyOf(lookUp.get());
      registries = known;
    }
    return known;
  }

  /**
   * Returns the instances of a service that were found last. The list is empty until the first
   * answers arrive. It is the same object as long as the instances do not change.
   */
  List<ServiceInstance> instances(String serviceId) {
    if (registries().isEmpty()) {
      return List.of();
    }
    Service service = services.get(serviceId);
    if (service == null) {
      service = add(serviceId);
      refresh();
    }
    service.called = nanoTime.getAsLong();
    return service.found;
  }

  /** Returns the last answers for the services that are called. It does not count as a call. */
  Map<String, List<ServiceInstance>> answers() {
    Map<String, List<ServiceInstance>> answers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    services.forEach((name, service) -> answers.put(name, service.found));
    return answers;
  }

  /** Returns the same for one service, in upper or lower case. */
  List<ServiceInstance> answer(String serviceId) {
    for (Map.Entry<String, Service> each : services.entrySet()) {
      if (each.getKey().equalsIgnoreCase(serviceId)) {
        return each.getValue().found;
      }
    }
    return List.of();
  }

  /** Adds a service for which the registries are asked regularly from now on. */
  private Service add(String serviceId) {
    Service added = new Service(registries().size());
    added.called = nanoTime.getAsLong();
    Service service = services.putIfAbsent(serviceId, added);
    if (background.start()) {
      background.repeat(this::askForAll, PAUSE, PAUSE);
    }
    return service == null ? added : service;
  }

  /** Asks the registries for a service and waits for the answers. */
  void ask(String serviceId) {
    if (!registries().isEmpty()) {
      Service service = services.get(serviceId);
      ask(serviceId, service == null ? add(serviceId) : service);
    }
  }

  /** Asks the registries again soon, because one of them has reported a change. */
  public void refresh() {
    if (background.isRunning() && refreshing.compareAndSet(false, true)) {
      background.soon(
          () -> {
            refreshing.set(false);
            askForAll();
          });
    }
  }

  /** Returns whether a registry lists an instance at this address. */
  boolean isListed(WebAddress address) {
    return services.values().stream()
        .flatMap(service -> service.found.stream())
        .anyMatch(instance -> WebAddress.of(instance).equals(address));
  }

  private void askForAll() {
    long now = nanoTime.getAsLong();
    services.values().removeIf(each -> now - each.called > FORGOTTEN_AFTER.toNanos());
    services.forEach(
        (serviceId, service) -> {
          try {
            ask(serviceId, service);
          } catch (RuntimeException e) {
            log.warn(
                "Could not read the instances of {} in other registries; those found before stay in"
                    + " use. Correct the entries there, or set gossip.discovery.merge=false",
                serviceId,
                e);
          }
        });
  }

  private void ask(String serviceId, Service service) {
    synchronized (service) {
      List<DiscoveryClient> all = registries();
      for (int i = 0; i < all.size(); i++) {
        DiscoveryClient registry = all.get(i);
        try {
          service.answers.set(i, List.copyOf(registry.getInstances(serviceId)));
          service.failing.remove(registry);
        } catch (RuntimeException e) {
          logFailure(registry, serviceId, service.failing.add(registry), e);
        }
      }
      List<ServiceInstance> found = service.answers.stream().flatMap(List::stream).toList();
      if (!visibleData(found).equals(visibleData(service.found))) {
        service.found = found;
      }
    }
  }

  private static void logFailure(
      DiscoveryClient registry, String serviceId, boolean isNew, RuntimeException failure) {
    String message =
        "{} did not return the instances of {} ({}); its last answer stays in use."
            + " Check that this registry can be reached";
    if (isNew) {
      log.warn(message, registry.description(), serviceId, failure.toString());
    } else {
      log.debug(message, registry.description(), serviceId, failure, failure);
    }
  }

  /**
   * Returns everything that a caller can see of the instances. Some instances are equal and still
   * have different metadata.
   */
  private static List<List<Object>> visibleData(List<ServiceInstance> instances) {
    return instances.stream()
        .map(
            each ->
                List.<Object>of(
                    String.valueOf(each.getInstanceId()),
                    each.getUri(),
                    Objects.requireNonNullElse(each.getMetadata(), Map.of())))
        .toList();
  }

  @Override
  public void destroy() {
    background.stop();
  }
}
