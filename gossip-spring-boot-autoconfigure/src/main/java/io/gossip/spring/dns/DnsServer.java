package io.gossip.spring.dns;

import io.gossip.membership.AddressText;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.lifecycle.GossipLifecycle;
import io.gossip.spring.service.PauseWatch;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/** Answers DNS queries for as long as the node runs. It can be started again. */
public final class DnsServer implements SmartLifecycle {

  /** The rest of the 253 characters of a name is for services and targets. */
  private static final Pattern DOMAIN = Pattern.compile("(?!.{129})([a-z0-9-]{1,63}\\.)+");

  private static final int LOOK_UP_THREADS = 4;
  private static final Logger log = LoggerFactory.getLogger(DnsServer.class);

  private record Run(DnsSockets sockets, ExecutorService lookUps, int port) {}

  private final String host;
  private final int port;
  private final String domain;
  private final ListedServices services;
  private final QueryCounts counts = new QueryCounts();
  private volatile @Nullable Run run;

  /**
   * Opens no socket yet.
   *
   * @param properties with a port
   * @throws InvalidGossipPropertyException if the domain is not valid
   */
  public DnsServer(GossipDnsProperties properties, ListedServices services) {
    this.host = properties.host().strip();
    this.port = Objects.requireNonNull(properties.port());
    this.domain =
        properties.domain().strip().toLowerCase(Locale.ROOT).replaceAll("^\\.|\\.$", "") + ".";
    this.services = services;
    if (!DOMAIN.matcher(domain).matches()) {
      throw new InvalidGossipPropertyException(
          "gossip.dns.domain",
          properties.domain(),
          "must be a name such as gossip.internal, of up to 127 letters, digits, hyphens and dots");
    }
  }

  @Override
  public synchronized void start() {
    if (run != null) {
      return;
    }
    InetSocketAddress address = new InetSocketAddress(host, port);
    if (address.isUnresolved()) {
      throw new InvalidGossipPropertyException(
          "gossip.dns.host", host, "must be an address of this machine, or 0.0.0.0 for all");
    }
    ExecutorService lookUps =
        Executors.newFixedThreadPool(
            LOOK_UP_THREADS, new DefaultThreadFactory("gossip-dns-hosts", /* daemon= */ true));
    PauseWatch pauses = new PauseWatch(System::currentTimeMillis);
    ServiceDomain names =
        new ServiceDomain(
            domain, services, new HostAddresses(InetAddress::getByName, lookUps), pauses);
    DnsSockets sockets = new DnsSockets(new QueryHandler(names, counts, System::nanoTime), pauses);
    try {
      run = new Run(sockets, lookUps, sockets.bind(address).getPort());
      sockets.eachSecond(services::followRegistrations);
    } catch (IOException e) {
      sockets.close();
      throw new InvalidGossipPropertyException(
          "gossip.dns.port",
          port,
          "must be a port that this process can open for UDP and TCP at gossip.dns.host="
              + host
              + " ("
              + e.getMessage()
              + ")");
    }
    log.info("Answering DNS queries for <service>.{} at {}", domain, AddressText.of(host, port()));
  }

  @Override
  public synchronized void stop() {
    Run ending = run;
    run = null;
    if (ending != null) {
      ending.sockets.close();
      ending.lookUps.shutdownNow();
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

  int port() {
    return Objects.requireNonNull(run, "the server does not run").port;
  }

  QueryCounts counts() {
    return counts;
  }
}
