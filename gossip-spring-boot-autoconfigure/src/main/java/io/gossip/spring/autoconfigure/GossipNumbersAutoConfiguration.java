package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.number.ClusterNumbers;
import io.gossip.spring.number.ConfiguredNumbers;
import io.gossip.spring.number.GossipNumbersEndpoint;
import io.gossip.spring.number.NumberMeters;
import io.gossip.spring.number.SharedNumbers;
import io.gossip.spring.service.OwnServiceId;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/**
 * The bean {@link ClusterNumbers} and its endpoint. The bean exists without a node as well, so that
 * an application that uses it starts with {@code gossip.enabled=false}.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass(GossipNode.class)
public final class GossipNumbersAutoConfiguration {

  @Bean
  @Conditional(OnNotServedByParent.class)
  SharedNumbers gossipSharedNumbers(ObjectProvider<GossipNode> nodes, ApplicationContext context) {
    GossipNode node = nodes.getIfAvailable();
    SharedNumbers numbers =
        node == null
            ? SharedNumbers.alone(OwnServiceId.of(context.getEnvironment()))
            : SharedNumbers.through(node);
    ConfiguredNumbers.addTo(numbers.forApplication(), context);
    return numbers;
  }

  @Bean
  @ConditionalOnBean(value = SharedNumbers.class, search = SearchStrategy.CURRENT)
  @ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
  @Lazy
  ClusterNumbers gossipClusterNumbers(SharedNumbers numbers) {
    numbers.firstUse().note();
    return numbers.forApplication();
  }

  /** For applications with Actuator. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass({Endpoint.class, ConditionalOnAvailableEndpoint.class})
  @ConditionalOnAvailableEndpoint(GossipNumbersEndpoint.class)
  @ConditionalOnBean(GossipNode.class)
  static class EndpointConfiguration {

    @Bean
    @ConditionalOnMissingBean
    GossipNumbersEndpoint gossipNumbersEndpoint(SharedNumbers numbers) {
      return new GossipNumbersEndpoint(numbers);
    }
  }

  /** For applications with Micrometer. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterBinder.class)
  @ConditionalOnBean(value = GossipNode.class, search = SearchStrategy.CURRENT)
  static class MetersConfiguration {

    @Bean
    NumberMeters gossipNumberMeters(GossipNode node, SharedNumbers numbers) {
      return new NumberMeters(node, numbers);
    }
  }
}
