package io.gossip.spring.otherregistry.config;

import io.gossip.seed.SeedSource;
import io.gossip.spring.seeds.SeedsWithoutBeans;
import io.gossip.spring.support.isolation.StartOfTest;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.config.client.ConfigServerInstanceProvider;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.util.function.SingletonSupplier;

/**
 * Finds the instances of the Config Server in the cluster and in another registry.
 *
 * <p>At the start the application has no node, because its settings may come from that server, so a
 * {@link TemporaryMember} reads the view. Spring Cloud asks again at each heartbeat, and then the
 * {@link RunningApplication} answers.
 */
final class ConfigServers implements ConfigServerInstanceProvider.Function {

  private final ConfigurableEnvironment environment;
  private final Supplier<Binder> properties;
  private final ConfigServerInstanceProvider.@Nullable Function other;
  private final Supplier<List<PropertySource<?>>> profiles;
  private final SearchedCluster searched;
  private volatile List<ServiceInstance> last = List.of();

  /**
   * Creates the search.
   *
   * @param properties the properties, if Spring Cloud passes none
   * @param other the search in another registry
   * @param profiles the {@link ProfileFiles} that the properties do not have yet
   */
  ConfigServers(
      ConfigurableEnvironment environment,
      Supplier<Binder> properties,
      ConfigServerInstanceProvider.@Nullable Function other,
      Supplier<List<PropertySource<?>>> profiles,
      SearchedCluster searched) {
    this.profiles = SingletonSupplier.of(profiles);
    this.environment = environment;
    this.properties = properties;
    this.other = other;
    this.searched = searched;
  }

  @Override
  public List<ServiceInstance> apply(String serviceId) {
    return find(
        serviceId,
        properties.get(),
        null,
        LogFactory.getLog(ConfigServers.class),
        () -> other == null ? List.of() : other.apply(serviceId));
  }

  @Override
  public List<ServiceInstance> apply(
      String serviceId, Binder binder, BindHandler handler, Log log) {
    return find(
        serviceId,
        binder,
        handler,
        log,
        () -> other == null ? List.of() : other.apply(serviceId, binder, handler, log));
  }

  private List<ServiceInstance> find(
      String serviceId,
      Binder readSoFar,
      @Nullable BindHandler handler,
      Log log,
      Supplier<List<ServiceInstance>> elsewhere) {
    Binder binder = BoundEnvironment.withFirst(profiles.get(), readSoFar);
    Environment known = new BoundEnvironment(binder, handler);
    if (!known.getProperty("gossip.enabled", Boolean.class, true)) {
      return elsewhere.get();
    }
    RunningApplication running = RunningApplication.find(environment);
    // It matters which file has the seeds, and a binder behind another does not tell that.
    boolean profileHasSeeds = hasSeeds(BoundEnvironment.withFirst(profiles.get(), new Binder()));
    boolean isIsolated = StartOfTest.isIsolated(environment, profileHasSeeds ? binder : readSoFar);
    List<SeedSource> sources =
        StartOfTest.usesSources(environment, binder)
            ? SeedsWithoutBeans.of(Binder.get(known))
            : List.of();
    boolean canJoin = hasSeeds(binder) || !sources.isEmpty();
    if (running == null && !isIsolated && canJoin) {
      running = RunningApplication.inCluster(known);
    }
    List<ServiceInstance> found;
    if (running != null) {
      found = running.instances(serviceId);
      found = found.isEmpty() ? elsewhere.get() : found;
    } else if (!last.isEmpty() || isIsolated) {
      found = elsewhere.get();
    } else if (canJoin) {
      found = searchBoth(serviceId, known, sources, log, elsewhere);
    } else {
      found = elsewhere.get();
      if (found.isEmpty()) {
        log.warn(
            "The cluster was not searched for the Config Server, because gossip.seeds is not set"
                + " before that server is asked. Set it, or gossip.seed-table with its url, in the file that has"
                + " spring.cloud.config.discovery.enabled, or set spring.cloud.config.uri");
      }
    }
    if (!found.isEmpty()) {
      last = found; // for none, Spring Cloud would keep these too, but log a stack trace
    }
    return last;
  }

  /** A seed that refers to a property of the Config Server is not known yet. */
  private static boolean hasSeeds(Binder binder) {
    return binder.bind("gossip.seeds", Bindable.listOf(String.class)).orElse(List.of()).stream()
        .anyMatch(seed -> !seed.isBlank() && !seed.contains("${"));
  }

  /**
   * Asks the other registry while a member joins. During a migration either may lack the server,
   * and the other registry may still list one that has gone, so members come first. A failure is
   * thrown only if no server is found.
   */
  private List<ServiceInstance> searchBoth(
      String serviceId,
      Environment known,
      List<SeedSource> sources,
      Log log,
      Supplier<List<ServiceInstance>> elsewhere) {
    List<RuntimeException> failures = new ArrayList<>();
    List<ServiceInstance> listed;
    List<ServiceInstance> members;
    try (TemporaryMember member = new TemporaryMember(known, sources)) {
      listed = emptyOnFailure(elsewhere, failures);
      boolean isListed = !listed.isEmpty();
      members = emptyOnFailure(() -> member.instances(serviceId, isListed), failures);
    }
    Map<URI, ServiceInstance> found = new LinkedHashMap<>();
    members.forEach(each -> found.putIfAbsent(each.getUri(), each));
    listed.forEach(each -> found.putIfAbsent(each.getUri(), each));
    if (found.size() > listed.stream().map(ServiceInstance::getUri).distinct().count()) {
      searched.found(Binder.get(known));
    }
    if (found.isEmpty() && !failures.isEmpty()) {
      RuntimeException failure = failures.remove(failures.size() - 1);
      failures.forEach(failure::addSuppressed);
      throw failure;
    }
    failures.forEach(each ->
        log.info("Found the Config Server, but not in all registries: " + each.getMessage()));
    return List.copyOf(found.values());
  }

  private static List<ServiceInstance> emptyOnFailure(
      Supplier<List<ServiceInstance>> search, List<RuntimeException> failures) {
    try {
      return search.get();
    } catch (RuntimeException e) {
      failures.add(e);
      return List.of();
    }
  }
}
