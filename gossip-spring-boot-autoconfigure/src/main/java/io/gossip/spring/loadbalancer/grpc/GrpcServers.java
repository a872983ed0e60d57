package io.gossip.spring.loadbalancer.grpc;

import io.gossip.spring.addressee.Addressee;
import io.gossip.spring.addressee.Addressee.Server;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.LastOutsideInstances;
import io.gossip.spring.service.OutsideInstance;
import io.gossip.spring.service.ServiceRecord;
import io.gossip.spring.service.Shares;
import io.gossip.spring.service.Suspects;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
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
      ServerGroups groups, Map<InetSocketAddress, Addressee> addressees, boolean endSoon) {}

  private final SingletonSupplier<GossipServices> services;
  private final SingletonSupplier<LastOutsideInstances> registered;
  private final SingletonSupplier<Addressee.Cluster> cluster;
  private final SingletonSupplier<Shares.Source> shares;
  private final boolean avoidsSuspects;
  private final Function<Runnable, AutoCloseable> watcher;
  private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();
  private final List<AutoCloseable> watches = new ArrayList<>();

  /**
   * Creates the servers of these services.
   *
   * @param services asked at the first call, because a bean that the node needs may have a channel
   * @param watcher runs a task after each change of the services, until its result is closed
   */
  public GrpcServers(
      Supplier<GossipServices> services,
      Supplier<Shares.Source> shares,
      Supplier<String> clusterName,
      boolean avoidsSuspects,
      InstantSource clock,
      Function<Runnable, AutoCloseable> watcher) {
    this.services = SingletonSupplier.of(services);
    this.shares = SingletonSupplier.of(shares);
    this.cluster = SingletonSupplier.of(() -> new Addressee.Cluster(clusterName.get()));
    this.registered =
        SingletonSupplier.of(() -> new LastOutsideInstances(this.services.obtain(), clock));
    this.avoidsSuspects = avoidsSuspects;
    this.watcher = watcher;
  }

  CompletionStage<Void> whenKnown() {
    GossipServices known = services.obtain();
    Shares.Source source = shares.obtain();
    synchronized (this) {
      if (watches.isEmpty()) {
        watches.add(watcher.apply(this::changed));
        watches.add(source.watch(this::changed));
      }
    }
    return known.whenClusterIsKnown();
  }

  /** Returns the addresses to call. It blocks while it resolves the names of hosts. */
  Found of(String service) {
    List<GossipInstance> all = services.obtain().peek().instances(service);
    List<GossipInstance> members = avoidsSuspects ? Suspects.avoid(all) : all;
    List<OutsideInstance> outside = registered.obtain().of(service, !all.isEmpty());
    Shares sharesNow = shares.obtain().of(service.toLowerCase(Locale.ROOT));
    Map<String, Set<InetSocketAddress>> versions = new TreeMap<>();
    Map<String, Set<InetSocketAddress>> lanes = new TreeMap<>();
    Map<InetSocketAddress, Addressee> addressees = new HashMap<>();
    List<GossipInstance> inLanes = services.obtain().peek().instancesInLanes(service);
    for (GossipInstance each : Stream.concat(members.stream(), inLanes.stream()).toList()) {
      ServiceRecord offer = each.service();
      InetSocketAddress address = address(offer);
      String lane = each.lane();
      add(
          lane == null ? versions : lanes,
          lane == null ? sharesNow.groupOf(offer.version()) : lane,
          address);
      Server server = offer.ports().containsKey("grpc") ? Server.GRPC : Server.WEB;
      if (server.isAt(each.member())) {
        addressees.put(
            address, cluster.obtain().of(offer.serviceId(), offer.uriHost(), address.getPort()));
      }
    }
    for (OutsideInstance each : outside) {
      add(
          versions,
          sharesNow.groupOf(each.service().metadata().get("version")),
          address(each.service()));
    }
    return new Found(
        new ServerGroups(sharesNow, versions, lanes),
        addressees,
        !outside.equals(services.obtain().outside().instances(service)));
  }

  private static void add(
      Map<String, Set<InetSocketAddress>> groups, String name, InetSocketAddress address) {
    groups.computeIfAbsent(name, any -> new HashSet<>()).add(address);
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
    for (AutoCloseable each : watches) {
      each.close();
    }
  }
}
