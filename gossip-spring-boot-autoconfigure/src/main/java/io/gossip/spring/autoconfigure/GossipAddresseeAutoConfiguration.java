package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.addressee.AddresseeCheck;
import io.gossip.spring.addressee.ReactiveReceiver;
import io.gossip.spring.addressee.ServletReceiver;
import io.gossip.spring.lane.LaneHeader;
import io.gossip.spring.lifecycle.LocalService;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;

/** Lets the web server refuse a call that is meant for another application, and read lanes. */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnBean({GossipNode.class, LocalService.class})
@Import(ServletReceiver.class)
public final class GossipAddresseeAutoConfiguration {

  @Bean
  @Lazy
  @ConditionalOnMissingBean
  AddresseeCheck gossipAddresseeCheck(
      GossipNode node,
      LocalService service,
      GossipProperties properties,
      ApplicationContext context) {
    return new AddresseeCheck(
        node,
        () -> service.record().serviceId(),
        LaneHeader.of(properties.loadbalancer().trustLaneHeader(), context));
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
  static class ReactiveConfiguration {

    @Bean
    ReactiveReceiver gossipReactiveReceiver(AddresseeCheck check) {
      return new ReactiveReceiver(check);
    }
  }
}
