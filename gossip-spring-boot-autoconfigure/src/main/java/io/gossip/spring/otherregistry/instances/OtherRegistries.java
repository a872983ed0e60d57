package io.gossip.spring.otherregistry.instances;

import io.gossip.membership.OneLine;
import io.gossip.spring.discovery.WebAddress;
import io.gossip.spring.support.tasks.Background;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/**
 * The instances that other registries list for the services that this application calls. A separate
 * thread asks the registries every few seconds and when they report a change; a call reads what was
 * found last. If the application allows no answer of that age, calls ask instead. If a registry
 * fails or hangs, its last answer stays in use. Thread-safe.
 */
public final class OtherRegistries {

  private static final Duration PAUSE = Duration.ofSeconds(5);

  /** Time without a call after which the registries are no longer asked for a service. */
  private static final Duration FORGOTTEN_AFTER = Duration.ofMinutes(10);

  private static final Logger log = LoggerFactory.getLogger(OtherRegistries.class);

  /** What the registries list for one service. */
  private static final class Service {
    volatile Listing found = Listing.NONE;
    long wasListedAt;
    volatile long called;
    volatile @Nullable Long asked;
    final AtomicBoolean hasWarned = new AtomicBoolean();
  }

  private final Supplier<List<DiscoveryClient>> lookUp;
  private final OtherClients clients;

  /** The age at which a call asks again; {@code null} if the separate thread asks often enough. */
  private final @Nullable Duration maxAge;

  /** How long instances stay in use after their registry has dropped all of them. */
  private final Duration keptFor;

  private final Map<String, Service> services = new ConcurrentHashMap<>();
  private final Background background = new Background("gossip-other-registries");
  private final AtomicBoolean refreshing = new AtomicBoolean();
  private volatile @Nullable List<DiscoveryClient> registries;

  /**
   * Creates the list of these registries. They are looked up when a service is called for the first
   * time.
   */
  public OtherRegistries(Supplier<List<DiscoveryClient>> lookUp) {
    this(lookUp, new OtherClients(BeanLocks.NONE, () -> {}, 0), null);
  }

  /**
   * Creates the list of these registries.
   *
   * @param maxAge how long a call may use an answer; {@code null} if the application does not say
   */
  public OtherRegistries(
      Supplier<List<DiscoveryClient>> lookUp, OtherClients clients, @Nullable Duration maxAge) {
    this.maxAge = maxAge != null && maxAge.compareTo(PAUSE) < 0 ? maxAge : null;
    this.keptFor = Objects.requireNonNullElse(maxAge, RegistryClient.RECENT);
    this.clients = clients;
    this.lookUp = lookUp;
  }

  private boolean exist() {
    return !registries().isEmpty();
  }

  boolean asks(String registry) {
    return OtherClients.hasClientOf(registries(), registry);
  }

  void createClientsInStart() {
    clients.createInStart();
  }

  boolean answerInCallersThread() {
    return registries().stream().allMatch(OtherClients::answersInCallersThread);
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
    if (!exist()) {
      return List.of();
    }
    Service service = services.get(serviceId);
    if (service == null) {
      service = add(serviceId);
      refresh();
    }
    service.called = System.nanoTime();
    return service.found.instances();
  }

  /** Returns the last answers for the services that are called. It does not count as a call. */
  Map<String, List<ServiceInstance>> answers() {
    Map<String, List<ServiceInstance>> answers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    services.forEach((name, service) -> answers.put(name, service.found.instances()));
    return answers;
  }

  /** Returns the same for one service, in upper or lower case. */
  Listing answer(String serviceId) {
    Service service = find(serviceId);
    return service == null ? Listing.NONE : service.found;
  }

  /** Returns whether the registries were asked for a service that is called. */
  boolean wasAsked(String serviceId) {
    Service service = find(serviceId);
    return service != null && service.asked != null;
  }

  private @Nullable Service find(String serviceId) {
    Service same = services.get(serviceId);
    if (same != null) {
      return same;
    }
    for (Map.Entry<String, Service> each : services.entrySet()) {
      if (each.getKey().equalsIgnoreCase(serviceId)) {
        return each.getValue();
      }
    }
    return null;
  }

  /** Adds a service for which the registries are asked regularly from now on. */
  private Service add(String serviceId) {
    Service added = new Service();
    added.called = System.nanoTime();
    Service service = services.putIfAbsent(serviceId, added);
    if (background.start()) {
      background.repeat(this::askForAll, PAUSE, PAUSE);
    }
    return service == null ? added : service;
  }

  /** Returns whether a call has to ask: there is no answer yet, or it is too old. */
  boolean isOutdated(String serviceId) {
    if (!exist()) {
      return false;
    }
    Service service = services.get(serviceId);
    Long asked = service == null ? null : service.asked;
    return asked == null || (maxAge != null && System.nanoTime() - asked >= maxAge.toNanos());
  }

  /**
   * Asks the registries for a service and waits for the answers.
   *
   * @param hasOthers whether the caller has instances already, and so waits only briefly
   */
  void ask(String serviceId, boolean hasOthers) {
    if (!exist()) {
      return;
    }
    Service service = Objects.requireNonNullElseGet(services.get(serviceId), () -> add(serviceId));
    if (hasOthers) {
      askOrWarn(serviceId, service);
    } else {
      ask(serviceId, service, false);
    }
  }

  /**
   * Asks these clients for the instances of a service.
   *
   * @param hasOthers whether the caller has found something elsewhere; if not, and the answers are
   *     empty, the first failure is thrown
   */
  Listing askInstances(List<DiscoveryClient> asked, String serviceId, boolean hasOthers) {
    List<RuntimeException> failures = new ArrayList<>();
    Listing found = clients.instances(asked, serviceId, hasOthers, failures);
    throwFirst(failures, hasOthers || !found.instances().isEmpty());
    return found;
  }

  /** Asks these clients for the names of their services, in the same way. */
  List<String> askServices(List<DiscoveryClient> asked, boolean hasOthers) {
    List<RuntimeException> failures = new ArrayList<>();
    List<String> found = clients.services(asked, hasOthers, failures);
    throwFirst(failures, hasOthers || !found.isEmpty());
    return found;
  }

  private static void throwFirst(List<RuntimeException> failures, boolean hasAny) {
    if (!hasAny && !failures.isEmpty()) {
      throw failures.get(0);
    }
  }

  /** Asks the registries again soon, because one of them has reported a change. */
  public void refresh() {
    if (background.isRunning() && refreshing.compareAndSet(false, true)) {
      try {
        background.soon(() -> {
          refreshing.set(false);
          askForAll();
        });
      } catch (OutOfMemoryError e) {
        refreshing.set(false);
        throw e;
      }
    }
  }

  /** Returns whether a registry lists an instance at this address. */
  boolean isListed(WebAddress address) {
    return Stream.concat(
            clients.instancesAskedWithin(FORGOTTEN_AFTER),
            services.values().stream().flatMap(each -> each.found.instances().stream()))
        .anyMatch(instance -> WebAddress.of(instance).equals(address));
  }

  private void askForAll() {
    long now = System.nanoTime();
    services.values().removeIf(each -> now - each.called > FORGOTTEN_AFTER.toNanos());
    if (maxAge == null && clients.canAskInBackground()) {
      services.forEach(this::askOrWarn);
    }
  }

  private void askOrWarn(String serviceId, Service service) {
    try {
      ask(serviceId, service, true);
      service.hasWarned.set(false);
    } catch (RuntimeException e) {
      if (service.hasWarned.compareAndSet(false, true)) {
        log.warn(
            "Could not read the instances of {} in other registries; those found before stay in"
                + " use. Correct the entries there, or set gossip.discovery.merge=false",
            OneLine.of(serviceId),
            OneLine.trace(e));
      }
    }
  }

  private void ask(String serviceId, Service service, boolean canDoWithout) {
    long began = System.nanoTime();
    clients.instances(registries(), serviceId, canDoWithout, new ArrayList<>());
    synchronized (service) {
      try {
        Listing now = clients.lastInstances(registries(), serviceId);
        Listing former = service.found;
        if (!now.instances().isEmpty()) {
          service.wasListedAt = began;
        } else if (keepsLastInstances(service, began)) {
          return;
        }
        if (!visibleData(now.instances()).equals(visibleData(former.instances()))) {
          service.found = now;
        } else if (now.selects() != former.selects() || now.isRecent() != former.isRecent()) {
          service.found = new Listing(former.instances(), now.selects(), now.isRecent());
        }
      } finally {
        service.asked = began;
      }
    }
  }

  /** A registry that has restarted lists nothing until the instances have registered again. */
  private boolean keepsLastInstances(Service service, long now) {
    return !service.found.instances().isEmpty()
        && service.found.selects() == Listing.Selects.NO_MEMBER
        && now - service.wasListedAt < keptFor.toNanos();
  }

  /**
   * Returns everything that a caller can see of the instances. Some instances are equal and still
   * have different metadata.
   */
  private static List<List<Object>> visibleData(List<ServiceInstance> instances) {
    return instances.stream()
        .map(each ->
            List.<Object>of(
                String.valueOf(each.getInstanceId()),
                each.getUri(),
                each.toString(), // has what the class adds, such as Consul's tags
                Objects.requireNonNullElse(each.getMetadata(), Map.of())))
        .toList();
  }

  void destroy() {
    background.stop();
    clients.close();
  }
}
