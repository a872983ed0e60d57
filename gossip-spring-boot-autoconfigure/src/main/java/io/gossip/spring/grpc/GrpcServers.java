package io.gossip.spring.grpc;

import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.OutsideInstance;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.spring.service.Suspects;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/** The gRPC servers of each service. It watches the view from the first channel on. Thread-safe. */
public final class GrpcServers {

  private final SingletonSupplier<GossipServices> services;
  private final boolean avoidsSuspects;
  private final Function<Runnable, AutoCloseable> watcher;
  private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();
  private @Nullable AutoCloseable watch;

  /**
   * Creates the servers of these services.
   *
   * @param services asked at the first call, because a bean that the node needs may have a channel
   * @param watcher runs a task after each change of the services, until its result is closed
   */
  public GrpcServers(
      Supplier<GossipServices> services,
      boolean avoidsSuspects,
      Function<Runnable, AutoCloseable> watcher) {
    this.services = SingletonSupplier.of(services);
    this.avoidsSuspects = avoidsSuspects;
    this.watcher = watcher;
  }

  CompletionStage<Void> whenKnown() {
    GossipServices known = services.obtain();
    synchronized (this) {
      if (watch == null) {
        watch = watcher.apply(() -> listeners.forEach(Runnable::run));
      }
    }
    return known.whenClusterIsKnown();
  }

  /** Returns the addresses to call. It blocks while it resolves the names of hosts. */
  Set<InetSocketAddress> of(String service) {
    List<GossipInstance> all = services.obtain().peek().instances(service);
    List<GossipInstance> members = avoidsSuspects ? Suspects.avoid(all) : all;
    return Stream.concat(
            members.stream().map(GossipInstance::service),
            services.obtain().outside().instances(service).stream().map(OutsideInstance::service))
        .map(GrpcServers::address)
        .collect(Collectors.toSet());
  }

  /** A server in a servlet container has no port of its own. */
  private static InetSocketAddress address(ServiceRecord service) {
    return new InetSocketAddress(
        service.host(), service.ports().getOrDefault("grpc", service.port()));
  }

  void addListener(Runnable listener) {
    listeners.add(listener);
  }

  void removeListener(Runnable listener) {
    listeners.remove(listener);
  }

  synchronized void close() throws Exception {
    if (watch != null) {
      watch.close();
    }
  }
}
