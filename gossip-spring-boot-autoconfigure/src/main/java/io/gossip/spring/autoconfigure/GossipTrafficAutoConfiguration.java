package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.lifecycle.AfterLastBean;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.traffic.GossipTrafficEndpoint;
import io.gossip.spring.traffic.ShareTable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/** The shares of versions, and the endpoint {@code gossiptraffic}. */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnBean(value = GossipNode.class, search = SearchStrategy.CURRENT)
public final class GossipTrafficAutoConfiguration {

  @Bean(destroyMethod = "")
  @Lazy(false) // it tells other members that this one follows shares
  ShareTable gossipShares(GossipNode node, AfterLastBean last) {
    ShareTable shares = new ShareTable(node);
    last.add(shares);
    return shares;
  }

  /** For applications with endpoints. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass({Endpoint.class, ConditionalOnAvailableEndpoint.class})
  @ConditionalOnAvailableEndpoint(GossipTrafficEndpoint.class)
  static class EndpointConfiguration {

    @Bean
    @ConditionalOnMissingBean
    GossipTrafficEndpoint gossipTrafficEndpoint(
        GossipNode node,
        ShareTable shares,
        GossipServices services,
        ObjectProvider<CallTable> calls) {
      return new GossipTrafficEndpoint(node, shares, services, calls.getIfAvailable());
    }
  }
}
