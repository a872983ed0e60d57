package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.actuate.CallMeters;
import io.gossip.spring.actuate.CalledHostsLimit;
import io.gossip.spring.actuate.ClusterTag;
import io.gossip.spring.actuate.DispatchMeters;
import io.gossip.spring.actuate.GossipEventMeters;
import io.gossip.spring.actuate.GossipMeterBinder;
import io.gossip.spring.actuate.GossipMeters;
import io.gossip.spring.actuate.Reports;
import io.gossip.spring.actuate.explain.ApplicationProblems;
import io.gossip.spring.event.GossipEventPublisher;
import io.gossip.spring.loadbalancer.Balancing;
import io.gossip.spring.loadbalancer.damping.FlapScores;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.micrometer.metrics.autoconfigure.MeterRegistryCustomizer;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The meters {@code gossip.*}. */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass(MeterBinder.class)
@ConditionalOnBean(GossipNode.class)
public final class GossipMetricsAutoConfiguration {

  @Bean
  static ClusterTag gossipClusterTag(GossipProperties properties) {
    return new ClusterTag(properties.clusterName());
  }

  @Bean
  @ConditionalOnMissingBean
  GossipMeters gossipMeters(
      GossipNode node, GossipProperties properties, ApplicationContext context) {
    List<MeterBinder> parts = new ArrayList<>();
    parts.add(
        new GossipMeterBinder(
            node,
            context.getBean(Reports.class),
            context.getBean(ApplicationProblems.class),
            properties.metrics().allSeries()));
    parts.add(new GossipEventMeters(node, properties.metrics().services()));
    parts.add(
        new CallMeters(
            context.getBeanProvider(FlapScores.class).getIfAvailable(),
            context.getBeanProvider(Balancing.class).getIfAvailable(),
            properties.loadbalancer().feedback().enabled()));
    context
        .getBeanProvider(GossipEventPublisher.class)
        .ifAvailable(events -> parts.add(new DispatchMeters(events)));
    return new GossipMeters(parts);
  }

  /** For applications with Spring Boot's meters. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterRegistryCustomizer.class)
  static class MetersConfiguration {

    @Bean
    CalledHostsLimit gossipCalledHostsLimit() {
      return new CalledHostsLimit();
    }
  }
}
