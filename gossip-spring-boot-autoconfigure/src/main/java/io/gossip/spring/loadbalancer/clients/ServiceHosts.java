package io.gossip.spring.loadbalancer.clients;

import io.gossip.spring.discovery.GossipDiscoveryClient;
import io.gossip.spring.discovery.ReactiveRegistry;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientSpecification;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.util.ConcurrentLruCache;
import org.springframework.util.function.SingletonSupplier;

/**
 * Tells whether the host of a URL is the name of a service, or that of a machine. A name that
 * members have made a service is that of a machine again when they are gone, as after the rollback
 * of a trial. Thread-safe.
 */
final class ServiceHosts {

  /** URLs may be arguments, as those of web hooks are, so there can be any number of hosts. */
  private static final int MAX_HOSTS = 10_000;

  /** Spares another registry a question at each call. */
  private static final long ASK_AGAIN_NANOS = Duration.ofSeconds(1).toNanos();

  private static final Logger log = LoggerFactory.getLogger(ServiceHosts.class);

  private enum Kind {
    MACHINE,
    SERVICE_OF_MEMBERS,
    OTHER_SERVICE
  }

  private static final class Host {
    volatile Kind kind = Kind.MACHINE;
    volatile long askAt = System.nanoTime();
  }

  private final BeanFactory beans;
  private final Supplier<Optional<GossipDiscoveryClient>> members;
  private final ConcurrentLruCache<String, Host> hosts =
      new ConcurrentLruCache<>(MAX_HOSTS, name -> new Host());

  ServiceHosts(BeanFactory beans) {
    this.beans = beans;
    members =
        SingletonSupplier.of(() ->
            Optional.ofNullable(beans.getBeanProvider(GossipDiscoveryClient.class).getIfUnique()));
  }

  /**
   * Returns whether a URL names a service; {@code null} if that has to be {@linkplain #ask asked}.
   */
  @Nullable Boolean known(URI url) {
    if ("lb".equalsIgnoreCase(url.getScheme())) {
      return true;
    }
    if (url.getHost() == null) {
      return false;
    }
    Host host = host(url);
    return switch (host.kind) {
      case MACHINE -> (System.nanoTime() - host.askAt < 0 && !hasMembers(url)) ? false : null;
      case SERVICE_OF_MEMBERS -> hasMembers(url) ? true : null;
      case OTHER_SERVICE -> true;
    };
  }

  /** Returns whether a URL names a service. It may wait for the cluster or another registry. */
  boolean ask(URI url) {
    Host host = host(url);
    Kind kind = kindOf(url);
    if (kind == Kind.SERVICE_OF_MEMBERS && host.kind != kind) {
      log.info(
          "URLs with the host {} go through the load balancer, because members offer this service."
              + " To call a machine of that name, set spring.http.serviceclient.<group>.base-url"
              + " or @FeignClient(url)",
          url.getHost());
    }
    host.kind = kind;
    if (kind == Kind.MACHINE) {
      host.askAt = System.nanoTime() + ASK_AGAIN_NANOS;
    }
    return kind != Kind.MACHINE;
  }

  private Kind kindOf(URI url) {
    if (hasOwnBalancing(url)) {
      return Kind.OTHER_SERVICE;
    }
    if (!hasMembers(url) && !isDiscovered(url)) {
      return Kind.MACHINE;
    }
    return hasMembers(url) ? Kind.SERVICE_OF_MEMBERS : Kind.OTHER_SERVICE;
  }

  private boolean hasMembers(URI url) {
    return members.get().filter(client -> lists(client, url)).isPresent();
  }

  private Host host(URI url) {
    return hosts.get(url.getHost() + ":" + url.getPort());
  }

  /** A list of the application may have instances that no discovery client knows. */
  private boolean hasOwnBalancing(URI url) {
    LoadBalancerClientFactory factory =
        beans.getBeanProvider(LoadBalancerClientFactory.class).getIfUnique();
    Map<String, LoadBalancerClientSpecification> configurations =
        factory == null ? Map.of() : factory.getConfigurations();
    boolean isBareName = url.getPort() < 0 && !url.getHost().contains(".");
    return configurations.containsKey(url.getHost())
        || (isBareName && configurations.values().stream().anyMatch(ServiceHosts::isOwnDefault));
  }

  private static boolean isOwnDefault(LoadBalancerClientSpecification specification) {
    return specification.getName().startsWith("default.")
        && Arrays.stream(specification.getConfiguration())
            .map(Class::getName)
            .anyMatch(name ->
                Stream.of("org.springframework.cloud.", "io.gossip.spring.loadbalancer.")
                    .noneMatch(name::startsWith));
  }

  private boolean isDiscovered(URI url) {
    DiscoveryClient blocking = beans.getBeanProvider(DiscoveryClient.class).getIfUnique();
    ReactiveDiscoveryClient reactive =
        beans.getBeanProvider(ReactiveDiscoveryClient.class).getIfUnique();
    return (blocking != null && lists(blocking, url))
        || (reactive != null && lists(new ReactiveRegistry(reactive), url));
  }

  /** Another port than that of the service, such as Actuator's, is a port of the machine. */
  private static boolean lists(DiscoveryClient client, URI url) {
    String name = url.getHost();
    try {
      return client.getInstances(name).stream()
          .anyMatch(each -> url.getPort() < 0 || url.getPort() == each.getPort());
    } catch (RuntimeException e) { // a registry that is down must not fail calls to other hosts
      log.debug("{} does not tell whether {} is a service", client.description(), name, e);
      return false;
    }
  }
}
