package io.gossip.spring.loadbalancer.grpc;

import io.gossip.spring.addressee.Addressee;
import io.gossip.spring.addressee.Addressee.Server;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.LastOutsideInstances;
import io.gossip.spring.service.OutsideInstance;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.spring.service.Suspects;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/** The gRPC servers of each service. It watches the view from the first channel on. Thread-safe. */
public final class GrpcServers {

  /**
   * The servers of a service.
   *
   * @param addressees those of the servers that understand them
   * @param endSoon whether the addresses end soon although no listener is told
   */
  record Found(
      Set<InetSocketAddress> addresses,
      Map<InetSocketAddress, Addressee> addressees,
      boolean endSoon) {}

  private final SingletonSupplier<GossipServices> services;
  private final SingletonSupplier<LastOutsideInstances> registered;
  private final SingletonSupplier<Addressee.Cluster> cluster;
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
      Supplier<String> clusterName,
      boolean avoidsSuspects,
      InstantSource clock,
      Function<Runnable, AutoCloseable> watcher) {
    this.services = SingletonSupplier.of(services);
    this.cluster = SingletonSupplier.of(() -> new Addressee.Cluster(clusterName.get()));
    this.registered =
        SingletonSupplier.of(() -> new LastOutsideInstances(this.services.obtain(), clock));
    this.avoidsSuspects = avoidsSuspects;
    this.watcher = watcher;
  }

  CompletionStage<Void> whenKnown() {
    GossipServices known = services.obtain();
    synchronized (this) {
      if (watch == null) {
        watch = watcher.apply(this::changed);
      }
    }
    return known.whenClusterIsKnown();
  }

  /** Returns the addresses to call. It blocks while it resolves the names of hosts. */
  Found of(String service) {
    List<GossipInstance> all = services.obtain().peek().instances(service);
    List<GossipInstance> members = avoidsSuspects ? Suspects.avoid(all) : all;
    List<OutsideInstance> outside = registered.obtain().of(service, !all.isEmpty());
    Set<InetSocketAddress> addresses = new HashSet<>();
    Map<InetSocketAddress, Addressee> addressees = new HashMap<>();
    for (GossipInstance each : members) {
      ServiceRecord offer = each.service();
      InetSocketAddress address = address(offer);
      addresses.add(address);
      Server server = offer.ports().containsKey("grpc") ? Server.GRPC : Server.WEB;
      if (server.isAt(each.member())) {
        addressees.put(
            address, cluster.obtain().of(offer.serviceId(), offer.uriHost(), address.getPort()));
      }
    }
    outside.forEach(each -> addresses.add(address(each.service())));
    return new Found(
        addresses, addressees, !outside.equals(services.obtain().outside().instances(service)));
  }

  private void changed() {
    registered.obtain().current(); // an idle channel has no listener
    listeners.forEach(Runnable::run);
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
