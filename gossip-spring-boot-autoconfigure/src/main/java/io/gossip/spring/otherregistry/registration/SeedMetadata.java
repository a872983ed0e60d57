package io.gossip.spring.otherregistry.registration;

import io.gossip.seed.SeedEntry;
import java.util.Map;
import java.util.Objects;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cloud.client.serviceregistry.Registration;

/** The metadata by which a registration in another registry leads to the application's node. */
public final class SeedMetadata {

  /** The key of the {@link SeedEntry}. Consul allows no dots. */
  public static final String ENTRY = "gossip-seed";

  /** The key of the cluster's name. */
  public static final String CLUSTER = "gossip-cluster";

  private static final String ZOOKEEPER = "zookeeperDiscoveryProperties";

  private SeedMetadata() {}

  /**
   * Adds them to a registration. Only Eureka's client also sends them after it has registered.
   *
   * @throws RuntimeException if the metadata of the registration cannot be changed
   */
  @SuppressWarnings("unchecked") // so ZooKeeper's properties declare their metadata
  public static void add(
      Registration registration, BeanFactory beans, SeedEntry entry, String cluster) {
    Map<String, String> added = Map.of(ENTRY, entry.toString(), CLUSTER, cluster);
    EurekaInstance eureka = EurekaInstance.of(registration);
    if (eureka != null) {
      eureka.addMetadata(added);
      return;
    }
    // ZooKeeper's registration shows the map of its properties only after it has registered.
    Object metadata =
        registration.getClass().getName().contains(".zookeeper.") && beans.containsBean(ZOOKEEPER)
            ? new BeanWrapperImpl(beans.getBean(ZOOKEEPER)).getPropertyValue("metadata")
            : registration.getMetadata();
    ((Map<String, String>) Objects.requireNonNull(metadata, "metadata")).putAll(added);
  }
}
