package io.gossip.spring.otherregistry.config;

import io.gossip.seed.SeedSource;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.seeds.SeedsWithoutBeans;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;

/**
 * The cluster in which a Config Server was found. It stops the start if the application belongs to
 * another one. In bootstrap mode the search comes before the application's files are read, so
 * production would otherwise run with the settings of the environment that the bootstrap file
 * names.
 */
final class SearchedCluster
    implements ApplicationContextInitializer<ConfigurableApplicationContext> {

  private static final String NAME = "gossip.cluster-name";
  private static final String SEEDS = "gossip.seeds";

  private record Cluster(String name, List<String> seeds, List<SeedSource> sources) {

    static Cluster of(Binder binder) {
      return new Cluster(
          binder.bind(NAME, String.class).orElseGet(() -> "default"),
          binder.bind(SEEDS, Bindable.listOf(String.class)).orElseGet(List::of),
          SeedsWithoutBeans.of(binder));
    }
  }

  private volatile @Nullable Cluster searched;

  /** Notes that the cluster of these properties has a server that no other registry lists. */
  void found(Binder properties) {
    searched = Cluster.of(properties);
  }

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    Cluster first = searched;
    if (first == null) {
      return;
    }
    Cluster own = Cluster.of(withoutTheServers(context.getEnvironment()));
    if (!own.name.equals(first.name)) {
      throw refusal(NAME, own.name, first.name);
    }
    if (!first.seeds.isEmpty() && Collections.disjoint(own.seeds, first.seeds)) {
      throw refusal(SEEDS, String.join(",", own.seeds), String.join(",", first.seeds));
    }
    if (!own.sources.containsAll(first.sources)) { // the URL is not shown: it may have a password
      throw refusal("gossip.seed-table", "changed later", "a different table or database");
    }
  }

  /** The server itself may name other seeds of its cluster. */
  private static Binder withoutTheServers(ConfigurableEnvironment environment) {
    List<PropertySource<?>> local =
        environment.getPropertySources().stream()
            .filter(each -> !each.getName().matches("(configserver:|bootstrapProperties).*"))
            .filter(
                each -> !ConfigurationPropertySources.isAttachedConfigurationPropertySource(each))
            .toList();
    return new Binder(
        ConfigurationPropertySources.from(local), new PropertySourcesPlaceholdersResolver(local));
  }

  private static RuntimeException refusal(String property, String value, String earlier) {
    return new InvalidGossipPropertyException(
        property,
        value,
        "was still "
            + earlier
            + " when the Config Server was looked for, so the settings may be those of another environment (set it in an environment variable, or in the file that has spring.cloud.config.discovery.enabled)");
  }
}
