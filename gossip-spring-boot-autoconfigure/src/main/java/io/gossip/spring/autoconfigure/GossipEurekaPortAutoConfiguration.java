package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.diagnostics.PropertyRules;
import io.gossip.spring.fleet.eureka.ClusterInstances;
import io.gossip.spring.fleet.eureka.EurekaMeters;
import io.gossip.spring.fleet.eureka.EurekaPort;
import io.gossip.spring.fleet.eureka.GossipEurekaProperties;
import io.gossip.spring.service.FirstWait;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.PhaseForOutsiders;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.util.ClassUtils;

/** The server for Eureka's clients that {@code gossip.eureka.port} turns on, and its meter. */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@IfSet("gossip.eureka.port")
@ConditionalOnBean(value = GossipServices.class, search = SearchStrategy.CURRENT)
@EnableConfigurationProperties(GossipEurekaProperties.class)
@Import(OutsidersConfiguration.class)
public final class GossipEurekaPortAutoConfiguration {

  private static final String PORT = "gossip.eureka.port";

  @Bean
  ClusterInstances gossipEurekaInstances(
      GossipNode node,
      PhaseForOutsiders phase,
      FirstWait wait,
      GossipServices services,
      GossipEurekaProperties properties) {
    return new ClusterInstances(
        node::members,
        phase,
        node::put,
        services,
        node.leases(),
        /* hidesSecrets= */ properties.openReading(),
        wait);
  }

  /** Null if an application that was built ahead of time has no port when it runs. */
  @Bean
  @Nullable EurekaPort gossipEurekaPort(
      GossipEurekaProperties properties,
      GossipNode node,
      ObjectProvider<SslBundles> bundles,
      ClusterInstances instances) {
    Integer port = properties.port();
    if (port == null) {
      return null;
    }
    PropertyRules.between(PORT, port, 0, 65_535);
    if (!ClassUtils.isPresent("tools.jackson.core.JsonGenerator", getClass().getClassLoader())) {
      throw new InvalidGossipPropertyException(
          PORT,
          port,
          "needs tools.jackson.core:jackson-core, so do not exclude it from the starter");
    }
    return new EurekaPort(
        properties, bundles.getIfAvailable(DefaultSslBundleRegistry::new), instances, node);
  }

  /** For applications with meters. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterBinder.class)
  static class MetersConfiguration {

    @Bean
    @Nullable EurekaMeters gossipEurekaMeters(ObjectProvider<EurekaPort> ports) {
      EurekaPort port = ports.getIfAvailable();
      return port == null ? null : new EurekaMeters(port);
    }
  }
}
