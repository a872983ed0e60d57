package io.gossip.spring.fleet.dns;

import io.gossip.membership.AddressText;
import io.gossip.spring.actuate.AddOnHealth;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.lifecycle.GossipLifecycle;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/** Answers DNS queries for as long as the node runs. It can be started again. */
public final class DnsServer implements SmartLifecycle, AddOnHealth {

  /** The rest of the 253 characters of a name is for services and targets. */
  private static final Pattern DOMAIN = Pattern.compile("(?!.{129})([a-z0-9-]{1,63}\\.)+");

  private static final int LOOK_UP_THREADS = 16;
  private static final Logger log = LoggerFactory.getLogger(DnsServer.class);

  private record Run(DnsSockets sockets, ExecutorService lookUps) {}

  private final String host;
  private final int port;
  private final String domain;
  private final ListedServices services;
  private final BooleanSupplier isCatchingUp;
  private final QueryCounts counts = new QueryCounts();
  private volatile @Nullable Run run;

  /**
   * Opens no socket yet.
   *
   * @param properties with a port
   * @param isCatchingUp returns whether the view may be old, after a pause of this process
   * @throws InvalidGossipPropertyException if the domain is not valid
   */
  public DnsServer(
      GossipDnsProperties properties, ListedServices services, BooleanSupplier isCatchingUp) {
    this.isCatchingUp = isCatchingUp;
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
    ThreadPoolExecutor lookUps =
        new ThreadPoolExecutor(
            LOOK_UP_THREADS,
            LOOK_UP_THREADS,
            1,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(), // each name waits there once at most
            new DefaultThreadFactory("gossip-dns-hosts", /* daemon= */ true));
    lookUps.allowCoreThreadTimeOut(true);
    ServiceDomain names =
        new ServiceDomain(
            domain, services, new HostAddresses(InetAddress::getByName, lookUps), isCatchingUp);
    QueryHandler handler = new QueryHandler(names, counts, System::nanoTime);
    try {
      run = new Run(new DnsSockets(address, handler, services::followRegistrations), lookUps);
    } catch (IOException e) {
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

  @Override
  public Map<String, ?> healthDetails() {
    Run present = run;
    String down = present == null ? null : present.sockets.problem();
    String why = present == null || down != null ? down : services.whyUnknown();
    return why == null ? Map.of() : Map.of("dnsWithheld", why);
  }

  int port() {
    return Objects.requireNonNull(run, "the server does not run").sockets.port();
  }

  QueryCounts counts() {
    return counts;
  }
}
