package io.gossip.spring.loadbalancer.calls;

import io.gossip.membership.Identity;
import io.gossip.spring.discovery.WebAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ConcurrentLruCache;

/**
 * The calls of this application, by service. It has an entry for each service for which Spring
 * Cloud keeps a whole context. Thread-safe.
 */
public final class CallTable {

  private static final int MAX_ADDRESSES = 8192;

  /** All services share these, because an address may pass from one to another. */
  private final ConcurrentLruCache<WebAddress, Connections> connections =
      new ConcurrentLruCache<>(MAX_ADDRESSES, address -> new Connections());

  private final CallRules rules;
  private final LongSupplier nanoTime;
  private final Map<String, ServiceCalls> services = new ConcurrentHashMap<>();
  private volatile Consumer<Callee> doubted = callee -> {};

  /** Creates an empty table. */
  public CallTable(CallRules rules, LongSupplier nanoTime) {
    this.rules = rules;
    this.nanoTime = nanoTime;
  }

  /** Sets who checks an instance that may be gone. It must not wait. */
  public void whenDoubted(Consumer<Callee> check) {
    doubted = check;
  }

  /** Returns the calls to a service, in upper or lower case. */
  public ServiceCalls of(String service) {
    return services.computeIfAbsent(
        service.toLowerCase(Locale.ROOT),
        name ->
            new ServiceCalls(
                name, rules, nanoTime, callee -> doubted.accept(callee), this::connectionsTo));
  }

  /** Returns the same; {@code null} if the service was never called. */
  public @Nullable ServiceCalls find(String service) {
    return services.get(service.toLowerCase(Locale.ROOT));
  }

  /** Returns the calls to all services. */
  public Collection<ServiceCalls> all() {
    return Collections.unmodifiableCollection(services.values());
  }

  /** Returns the instances that were called lately, ordered by service and id. */
  public List<CalledInstance> called() {
    List<CalledInstance> all = new ArrayList<>();
    services.values().forEach(each -> each.describeCalled(all));
    all.sort(Comparator.comparing(CalledInstance::service).thenComparing(CalledInstance::instance));
    return all;
  }

  /**
   * Returns the instances in quarantine of the services that were called within the last minute.
   */
  public Map<Identity, QuarantinedInstance> quarantined() {
    Map<Identity, QuarantinedInstance> all = new HashMap<>();
    services.values().forEach(each -> each.describeQuarantined(all));
    return all;
  }

  /** Returns how many calls were repeated. */
  public long repeated() {
    return services.values().stream().mapToLong(ServiceCalls::repeated).sum();
  }

  /** Returns how many instances are avoided now. */
  public long avoided() {
    return quarantined().values().stream().filter(each -> each.rest() != null).count();
  }

  private Connections connectionsTo(Callee instance) {
    return connections.get(new WebAddress(instance.host(), instance.port()));
  }
}
