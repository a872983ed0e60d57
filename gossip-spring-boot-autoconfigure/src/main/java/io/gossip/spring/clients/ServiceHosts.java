package io.gossip.spring.clients;

import io.gossip.spring.external.ReactiveRegistry;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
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

/**
 * Tells whether the host of a URL is the name of a service, or that of a machine. A name stays that
 * of a service when its last instance goes. Thread-safe.
 */
final class ServiceHosts {

  /** URLs may be arguments, as those of web hooks are, so there can be any number of hosts. */
  private static final int MAX_HOSTS = 10_000;

  /** Spares another registry a question at each call. */
  private static final long ASK_AGAIN_NANOS = Duration.ofSeconds(1).toNanos();

  private static final Logger log = LoggerFactory.getLogger(ServiceHosts.class);

  private static final class Host {
    volatile boolean isService;
    volatile long askAt = System.nanoTime();
  }

  private final BeanFactory beans;
  private final ConcurrentLruCache<String, Host> hosts =
      new ConcurrentLruCache<>(MAX_HOSTS, name -> new Host());

  ServiceHosts(BeanFactory beans) {
    this.beans = beans;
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
    Host host = hosts.get(url.getHost());
    boolean isRecent = System.nanoTime() - host.askAt < 0;
    return (isRecent || host.isService) ? host.isService : null;
  }

  /** Returns whether a URL names a service. It may wait for the cluster or another registry. */
  boolean ask(URI url) {
    Host host = hosts.get(url.getHost());
    if (hasOwnBalancing(url) || isDiscovered(url.getHost())) {
      host.isService = true;
    }
    host.askAt = System.nanoTime() + ASK_AGAIN_NANOS;
    return host.isService;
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
            .anyMatch(
                name ->
                    Stream.of("org.springframework.cloud.", "io.gossip.spring.loadbalancer.")
                        .noneMatch(name::startsWith));
  }

  private boolean isDiscovered(String name) {
    DiscoveryClient blocking = beans.getBeanProvider(DiscoveryClient.class).getIfUnique();
    ReactiveDiscoveryClient reactive =
        beans.getBeanProvider(ReactiveDiscoveryClient.class).getIfUnique();
    return (blocking != null && lists(blocking, name))
        || (reactive != null && lists(new ReactiveRegistry(reactive), name));
  }

  private static boolean lists(DiscoveryClient client, String name) {
    try {
      return !client.getInstances(name).isEmpty();
    } catch (RuntimeException e) { // a registry that is down must not fail calls to other hosts
      log.debug("{} does not tell whether {} is a service", client.description(), name, e);
      return false;
    }
  }
}
