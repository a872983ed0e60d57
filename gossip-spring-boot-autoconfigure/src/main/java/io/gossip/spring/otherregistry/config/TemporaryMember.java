package io.gossip.spring.otherregistry.config;

import io.gossip.GossipNode;
import io.gossip.revocation.RevocationList;
import io.gossip.seed.SeedSource;
import io.gossip.spring.GossipInstanceProperties;
import io.gossip.spring.GossipNodeCustomizer;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.discovery.ServiceInstances;
import io.gossip.spring.node.NodeFactory;
import io.gossip.spring.node.StreamTlsFactory;
import io.gossip.spring.node.SwimConfigs;
import io.gossip.spring.service.GossipServices;
import io.gossip.swim.SwimConfig;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.core.env.Environment;

/**
 * A node that joins, reads the view and leaves, before the application has its own. It has the same
 * address, port and keys, so that it passes the same firewalls.
 */
final class TemporaryMember implements AutoCloseable {

  /** The view of a large cluster arrives in several messages. */
  private static final Duration VIEW_TIMEOUT = Duration.ofSeconds(1);

  private final List<SeedSource> sources;
  private @Nullable GossipNode node;
  private @Nullable RuntimeException failure;
  private List<String> seeds = List.of();
  private Duration joinTimeout = Duration.ZERO;

  /** Begins to join. If the node cannot start, {@link #instances} says why. */
  TemporaryMember(Environment environment, List<SeedSource> sources) {
    this.sources = sources;
    try {
      Binder binder = Binder.get(environment);
      GossipProperties properties = binder.bindOrCreate("gossip", GossipProperties.class);
      refuseCertificates(properties);
      seeds = properties.seeds();
      SwimConfig swim = SwimConfigs.of(properties, binder);
      joinTimeout = swim.joinTimeout();
      GossipInstanceProperties noService =
          new Binder().bindOrCreate("gossip.instance", GossipInstanceProperties.class);
      GossipNodeCustomizer ownId = builder -> builder.id("config-client-" + UUID.randomUUID());
      node =
          new NodeFactory(properties, noService, environment)
              .withSources(sources)
              .create(
                  swim,
                  seeds,
                  new StreamTlsFactory(properties.ssl(), null),
                  null,
                  null,
                  Stream.of(ownId));
      node.start();
    } catch (RuntimeException e) {
      failure = e;
    }
  }

  /**
   * Waits for the join, and for the first instance of a service.
   *
   * @param isFoundElsewhere whether another registry has an instance, so that seeds that do not
   *     answer delay the start only briefly
   * @throws RuntimeException if the node has not started, or has found no other member
   */
  List<ServiceInstance> instances(String serviceId, boolean isFoundElsewhere) {
    GossipNode started = node;
    if (failure != null || started == null) {
      throw Objects.requireNonNull(failure);
    }
    Duration wait = isFoundElsewhere ? VIEW_TIMEOUT : joinTimeout;
    if (!await(() -> started.members().members().size() > 1, wait)) {
      throw new IllegalStateException(
          "The cluster could not be searched for the Config Server, because no seed of"
              + " gossip.seeds="
              + String.join(",", seeds)
              + sources.stream().map(each -> " or of " + each.name()).collect(Collectors.joining())
              + " has accepted this application within "
              + wait.toMillis()
              + " ms"
              + (isFoundElsewhere ? "" : ". Check that a seed runs, or raise gossip.join.timeout"));
    }
    ServiceInstances instances =
        new ServiceInstances(
            new GossipServices(
                started::members,
                () -> RevocationList.UNKNOWN,
                false,
                () -> CompletableFuture.completedFuture(null),
                started.leases()::all));
    await(() -> !instances.all(serviceId).isEmpty(), VIEW_TIMEOUT);
    await(() -> !instances.all(serviceId).isEmpty() || !started.leases().isAwaited(), wait);
    return instances.all(serviceId);
  }

  private static boolean await(BooleanSupplier condition, Duration longest) {
    long end = System.nanoTime() + longest.toNanos();
    try {
      while (!condition.getAsBoolean() && System.nanoTime() - end < 0) {
        TimeUnit.MILLISECONDS.sleep(10);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return condition.getAsBoolean();
  }

  @Override
  public void close() {
    if (node != null) {
      node.close();
    }
  }

  /** Fails if the node needs certificates, because SSL bundles are not available yet. */
  private static void refuseCertificates(GossipProperties properties) {
    String bundle = properties.ssl().bundle();
    if ((bundle != null && !bundle.isBlank()) || properties.identity().sign()) {
      throw new InvalidGossipPropertyException(
          "spring.cloud.config.discovery.enabled",
          true,
          "cannot be used with gossip.ssl.bundle or gossip.identity.sign, because there are no"
              + " certificates before the settings have been read (name the server in"
              + " spring.cloud.config.uri instead)");
    }
  }
}
