package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.spring.diagnostics.PropertyRules;
import io.gossip.spring.fleet.dns.DnsMeters;
import io.gossip.spring.fleet.dns.DnsServer;
import io.gossip.spring.fleet.dns.GossipDnsProperties;
import io.gossip.spring.fleet.dns.ListedServices;
import io.gossip.spring.service.CallerChoice;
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
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** The DNS server that {@code gossip.dns.port} turns on, and its meter. */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@IfSet("gossip.dns.port")
@ConditionalOnBean(value = GossipServices.class, search = SearchStrategy.CURRENT)
@EnableConfigurationProperties(GossipDnsProperties.class)
@Import(OutsidersConfiguration.class)
public final class GossipDnsAutoConfiguration {

  private static final String PORT = "gossip.dns.port";

  @Bean
  ListedServices gossipDnsServices(
      GossipNode node,
      PhaseForOutsiders phase,
      FirstWait wait,
      GossipServices services,
      ObjectProvider<CallerChoice> choice) {
    return new ListedServices(
        node::members, phase, services, choice.getIfAvailable(() -> services::whyNotListed), wait);
  }

  /** Null if an application that was built ahead of time has no port when it runs. */
  @Bean
  @Nullable DnsServer gossipDnsServer(
      GossipDnsProperties properties, ListedServices services, GossipNode node) {
    Integer port = properties.port();
    if (port == null) {
      return null;
    }
    PropertyRules.between(PORT, port, 0, 65_535);
    return new DnsServer(properties, services, () -> node.catchingUp() != null);
  }

  /** For applications with meters. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(MeterBinder.class)
  static class MetersConfiguration {

    @Bean
    @Nullable DnsMeters gossipDnsMeters(ObjectProvider<DnsServer> servers) {
      DnsServer server = servers.getIfAvailable();
      return server == null ? null : new DnsMeters(server);
    }
  }
}
