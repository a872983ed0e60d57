package io.gossip.spring.fleet.eureka;

import io.gossip.GossipNode;
import io.gossip.membership.AddressText;
import io.gossip.spring.actuate.AddOnHealth;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.fleet.server.OpenConnections;
import io.gossip.spring.lifecycle.GossipLifecycle;
import io.netty.channel.ChannelPipeline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.SmartLifecycle;

/** Answers Eureka's clients for as long as the node runs. It can be started again. */
public final class EurekaPort implements SmartLifecycle, AddOnHealth {

  private static final Logger log = LoggerFactory.getLogger(EurekaPort.class);

  private final InetSocketAddress address;
  private final @Nullable ServerTls tls;
  private final RequestGuard guard;
  final Routes routes;
  private final RequestLog requests = new RequestLog();
  private final UnsentBodies unsent = new UnsentBodies();
  private final ClusterInstances cluster;
  private final LeaseKeeper keeper;
  private final RegistryProblems problems;
  private volatile @Nullable HttpSockets run;

  /**
   * Opens no socket yet.
   *
   * @param properties with a port
   * @throws InvalidGossipPropertyException if a property is not valid, or the port would be
   *     unprotected
   */
  public EurekaPort(
      GossipEurekaProperties properties,
      SslBundles bundles,
      ClusterInstances cluster,
      GossipNode node) {
    this.address = address(properties, node.bindHost());
    boolean isOnLoopback = address.getAddress().isLoopbackAddress();
    Password password = Password.of(properties, isOnLoopback);
    this.tls = ServerTls.of(properties.ssl(), bundles);
    this.guard = new RequestGuard(password, properties.openReading(), System::nanoTime);
    this.cluster = cluster;
    this.keeper = new LeaseKeeper(node);
    this.problems = new RegistryProblems(keeper);
    this.routes =
        new Routes(
            new ReadRoutes(cluster, () -> node.catchingUp() != null),
            new WriteRoutes(cluster, keeper, node));
    boolean isProtected = password != null || (tls != null && tls.checksClients());
    if (!isProtected && !isOnLoopback) {
      throw new InvalidGossipPropertyException(
          "gossip.eureka.port",
          address.getPort(),
          "needs gossip.eureka.username and gossip.eureka.password, or gossip.eureka.ssl.client-auth=need, or gossip.eureka.host=127.0.0.1");
    }
  }

  private static InetSocketAddress address(
      GossipEurekaProperties properties, @Nullable InetAddress nodeHost) {
    int port = Objects.requireNonNull(properties.port());
    String host = Objects.requireNonNullElse(properties.host(), "").strip();
    InetSocketAddress address =
        host.isEmpty() ? new InetSocketAddress(nodeHost, port) : new InetSocketAddress(host, port);
    if (address.isUnresolved()) {
      throw new InvalidGossipPropertyException(
          "gossip.eureka.host", host, "must be an address of this machine, or 0.0.0.0 for all");
    }
    return address;
  }

  @Override
  public synchronized void start() {
    if (run != null) {
      return;
    }
    keeper.check();
    problems.logNew();
    try {
      run =
          new HttpSockets(
              address,
              this::addHandlers,
              List.of(
                  keeper::check,
                  problems::logNew,
                  cluster::noteChange,
                  cluster.list::follow,
                  routes.writes()::catchUp));
    } catch (IOException e) {
      keeper.stop();
      throw new InvalidGossipPropertyException(
          "gossip.eureka.port",
          address.getPort(),
          "must be a port that this process can open at gossip.eureka.host="
              + address.getHostString()
              + " ("
              + e.getMessage()
              + ")");
    }
    log.info("Answering Eureka's clients at {}", url());
  }

  private void addHandlers(ChannelPipeline pipeline, OpenConnections connections) {
    if (tls != null) {
      pipeline.addLast(tls.newHandler());
    }
    new Exchange(guard, routes, requests, unsent, connections).addTo(pipeline);
  }

  @Override
  public synchronized void stop() {
    HttpSockets ending = run;
    run = null;
    if (ending != null) {
      ending.close();
      keeper.stop();
    }
  }

  @Override
  public boolean isRunning() {
    return run != null;
  }

  @Override
  public int getPhase() {
    return GossipLifecycle.PHASE + 2; // when the revocations are known
  }

  @Override
  public Map<String, ?> healthDetails() {
    HttpSockets sockets = run;
    if (sockets == null) {
      return Map.of();
    }
    Map<String, String> details = problems.current();
    String down = sockets.problem();
    String why = down != null ? down : cluster.whyIncomplete();
    if (why != null) {
      details.put("eurekaListWithheld", why);
    }
    return details;
  }

  String url() {
    int port = Objects.requireNonNull(run, "the server does not run").port();
    return (tls == null ? "http://" : "https://")
        + AddressText.of(address.getHostString(), port)
        + "/eureka";
  }

  int registrations() {
    return cluster.leases.all().size();
  }

  long count(Outcome outcome) {
    return requests.count(outcome);
  }
}
