package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.addressee.AddresseeCheck;
import io.gossip.spring.addressee.ReactiveReceiver;
import io.gossip.spring.addressee.ServletReceiver;
import io.gossip.spring.lifecycle.LocalService;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;

/** Lets the web server refuse a load-balanced call that is meant for another application. */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnBean({GossipNode.class, LocalService.class})
@Import(ServletReceiver.class)
public final class GossipAddresseeAutoConfiguration {

  @Bean
  @Lazy
  @ConditionalOnMissingBean
  AddresseeCheck gossipAddresseeCheck(GossipNode node, LocalService service) {
    return new AddresseeCheck(node, () -> service.record().serviceId());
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
