package io.gossip.spring.otherregistry.config;

import io.gossip.GossipNode;
import io.gossip.spring.discovery.ServiceInstances;
import io.gossip.spring.service.GossipServices;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;

/**
 * An application that has its node, for searches for the Config Server after the start.
 *
 * <p>They find it through a static field, because they live outside of its context. In bootstrap
 * mode each refresh even searches from a new context, which has no link to the application.
 */
public final class RunningApplication implements InitializingBean, DisposableBean {

  private static final Set<RunningApplication> ALL = new CopyOnWriteArraySet<>();

  /** The property source with which Spring Cloud marks the environment of a refresh. */
  private static final String OF_REFRESH = "refreshArgs";

  private static final String NAME = "spring.application.name";

  private final ConfigurableEnvironment environment;
  private final GossipNode node;
  private final GossipServices services;
  private final ObjectProvider<DiscoveryClient> discovery;

  /** Creates the entry, which searches find once it is initialized. */
  public RunningApplication(
      ConfigurableEnvironment environment,
      GossipNode node,
      GossipServices services,
      ObjectProvider<DiscoveryClient> discovery) {
    this.environment = environment;
    this.node = node;
    this.services = services;
    this.discovery = discovery;
  }

  /** Returns the application for which a search with this environment runs. */
  static @Nullable RunningApplication find(ConfigurableEnvironment ofSearch) {
    return ALL.stream().filter(each -> each.isServedBy(ofSearch)).findFirst().orElse(null);
  }

  /**
   * Returns an application of this process whose node runs in the cluster that these properties
   * name, such as the parent of a context that starts. Its node has the port.
   */
  static @Nullable RunningApplication inCluster(Environment properties) {
    return ALL.stream()
        .filter(each -> each.node.isRunning())
        .filter(each -> cluster(each.environment).equals(cluster(properties)))
        .findFirst()
        .orElse(null);
  }

  private static String cluster(Environment properties) {
    return properties.getProperty("gossip.cluster-name", "default");
  }

  /** The environments of one start are copies that share their property sources. */
  @SuppressWarnings("ReferenceEquality") // sources with the same name are equal
  private boolean isServedBy(ConfigurableEnvironment ofSearch) {
    String shared = StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME;
    return ofSearch.getPropertySources().contains(OF_REFRESH)
        ? Objects.equals(ofSearch.getProperty(NAME), environment.getProperty(NAME))
        : ofSearch.getPropertySources().get(shared) == environment.getPropertySources().get(shared);
  }

  /** Returns the instances that the application sees, also those of other registries. */
  List<ServiceInstance> instances(String serviceId) {
    if (!node.isRunning()) {
      return List.of();
    }
    DiscoveryClient client = discovery.getIfUnique();
    List<ServiceInstance> found = client == null ? List.of() : client.getInstances(serviceId);
    if (!found.isEmpty()) {
      return found;
    }
    services.awaitCluster();
    return new ServiceInstances(services).all(serviceId);
  }

  @Override
  public void afterPropertiesSet() {
    ALL.add(this);
  }

  @Override
  public void destroy() {
    ALL.remove(this);
  }
}
