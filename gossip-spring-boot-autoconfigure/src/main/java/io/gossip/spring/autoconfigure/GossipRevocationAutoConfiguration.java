package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.revocation.RevocationSource;
import io.gossip.spring.GossipNodeCustomizer;
import io.gossip.spring.lifecycle.ServiceAnnouncement;
import io.gossip.spring.revocation.ClusterRevocations;
import io.gossip.spring.revocation.GossipRevocationsEndpoint;
import io.gossip.spring.revocation.RevocationFactory;
import io.gossip.spring.revocation.RevocationHealthIndicator;
import io.gossip.spring.revocation.RevocationMeters;
import io.gossip.spring.revocation.RevocationMonitor;
import io.gossip.spring.revocation.RevokedReadiness;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/**
 * Revocation. The bean {@link ClusterRevocations} exists without a node as well. Monitor and health
 * indicator are null unless there is an authority or a source.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass(GossipNode.class)
public final class GossipRevocationAutoConfiguration {

  @Bean
  @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
  @Conditional(OnNoNodeInParent.class)
  ClusterRevocations gossipClusterRevocations(ObjectProvider<RevocationMonitor> monitor) {
    return new ClusterRevocations(monitor.getIfAvailable());
  }

  /** Fails the start of a child context whose source or authority would have no effect. */
  @Bean
  @ConditionalOnBean(GossipNode.class)
  @ConditionalOnMissingBean(value = GossipNode.class, search = SearchStrategy.CURRENT)
  SmartInitializingSingleton gossipRevocationChildCheck(ApplicationContext context) {
    return () -> {
      if (context.getBeanNamesForType(RevocationSource.class).length > 0
          || (RevocationFactory.isInUse(context)
              && context.getBeanProvider(RevocationMonitor.class).getIfAvailable() == null)) {
        throw new IllegalStateException(
            "A RevocationSource or gossip.revocation.authority is in a child context: move it to"
                + " the parent, which has the gossip node");
      }
    };
  }

  @Bean
  @ConditionalOnBean(value = ServiceAnnouncement.class, search = SearchStrategy.CURRENT)
  GossipNodeCustomizer gossipRevocationAuthority(
      Environment environment, ObjectProvider<SslBundles> bundles) {
    return RevocationFactory.authority(environment, bundles::getIfAvailable);
  }

  @Bean
  @ConditionalOnBean(value = ServiceAnnouncement.class, search = SearchStrategy.CURRENT)
  @Nullable RevocationMonitor gossipRevocationMonitor(GossipNode node, ApplicationContext context) {
    return RevocationFactory.monitor(node, context);
  }

  @Bean
  @ConditionalOnBean(value = ServiceAnnouncement.class, search = SearchStrategy.CURRENT)
  static RevokedReadiness gossipRevokedReadiness(ApplicationContext context) {
    return new RevokedReadiness(
        () -> RevocationFactory.isInUse(context),
        context.getBeanProvider(ClusterRevocations.class));
  }

  /** For applications with Actuator. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass({Endpoint.class, ConditionalOnAvailableEndpoint.class})
  @ConditionalOnAvailableEndpoint(GossipRevocationsEndpoint.class)
  @ConditionalOnBean(GossipNode.class)
  static class EndpointConfiguration {

    @Bean
    @ConditionalOnMissingBean
    GossipRevocationsEndpoint gossipRevocationsEndpoint(ObjectProvider<RevocationMonitor> monitor) {
      return new GossipRevocationsEndpoint(monitor.getIfAvailable());
    }
  }

  /** For applications with health checks. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass({HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class})
  @ConditionalOnBean(GossipNode.class)
  @ConditionalOnEnabledHealthIndicator("gossip")
  static class HealthConfiguration {

    @Bean
    @Nullable RevocationHealthIndicator gossipRevocationHealthIndicator(
        ObjectProvider<RevocationMonitor> monitor) {
      return monitor.stream().findFirst().map(RevocationHealthIndicator::new).orElse(null);
    }
  }

  /** For applications with Micrometer. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterBinder.class)
  @ConditionalOnBean(value = GossipNode.class, search = SearchStrategy.CURRENT)
  static class MetersConfiguration {

    @Bean
    RevocationMeters gossipRevocationMeters(ObjectProvider<RevocationMonitor> monitor) {
      return new RevocationMeters(monitor.getIfAvailable());
    }
  }
}
