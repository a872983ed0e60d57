package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.membership.Identity;
import io.gossip.number.MemberNumber;
import io.gossip.spring.GossipInstanceProperties;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.beans.Declarations;
import io.gossip.spring.calls.CallTable;
import io.gossip.spring.calls.LeastBusy;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.discovery.ServiceInstances;
import io.gossip.spring.external.ClosedAddresses;
import io.gossip.spring.loadbalancer.CacheWarning;
import io.gossip.spring.loadbalancer.CallFeedback;
import io.gossip.spring.loadbalancer.CallTracker;
import io.gossip.spring.loadbalancer.CancelledCalls;
import io.gossip.spring.loadbalancer.ConfigurationOrder;
import io.gossip.spring.loadbalancer.GatewayCalls;
import io.gossip.spring.loadbalancer.GossipLoadBalancerClientConfiguration;
import io.gossip.spring.loadbalancer.LoadBalancerChoice;
import io.gossip.spring.quarantine.Quarantine;
import io.gossip.spring.quarantine.ResponseTimes;
import io.gossip.spring.service.CallerChoice;
import io.gossip.spring.service.GossipServices;
import io.gossip.swim.NumberNames;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.cloud.client.ConditionalOnDiscoveryEnabled;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClientConfigurationRegistrar;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClients;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;
import org.springframework.cloud.loadbalancer.config.LoadBalancerZoneConfig;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/** Lets the load balancer choose from the current view. */
@AutoConfiguration(
    after = GossipAutoConfiguration.class,
    before = LoadBalancerAutoConfiguration.class)
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE) // after other libraries that set the zone
@ConditionalOnClass(LoadBalancerClientConfigurationRegistrar.class)
@ConditionalOnBean(GossipNode.class)
@ConditionalOnDiscoveryEnabled
@ConditionalOnBooleanProperty(name = "gossip.loadbalancer.enabled", matchIfMissing = true)
@Import(ServiceInstancesConfiguration.class)
@LoadBalancerClients(
    defaultConfiguration = {GossipLoadBalancerClientConfiguration.class, ConfigurationOrder.class})
public final class GossipLoadBalancerAutoConfiguration {

  /**
   * Exists even without a zone, because an application that is built ahead of time learns its zone
   * only when it starts.
   */
  @Bean
  @ConditionalOnMissingBean
  LoadBalancerZoneConfig gossipLoadBalancerZoneConfig(
      GossipInstanceProperties instance, Environment environment) {
    String zone = instance.zone();
    return new LoadBalancerZoneConfig(
        zone == null ? environment.getProperty("spring.cloud.loadbalancer.zone") : zone);
  }

  @Bean
  @ConditionalOnBooleanProperty(name = "gossip.loadbalancer.bypass-cache", matchIfMissing = true)
  static CacheWarning gossipCacheWarning() {
    return new CacheWarning();
  }

  @Bean
  CallerChoice gossipCallerChoice(ServiceInstances instances, GossipProperties properties) {
    return new LoadBalancerChoice(
        instances, properties.loadbalancer().suspect() == GossipProperties.Suspect.AVOID);
  }

  /** Learns from calls which instances do not answer. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnBooleanProperty(
      name = "gossip.loadbalancer.feedback.enabled",
      matchIfMissing = true)
  static class FeedbackConfiguration {

    @Bean
    Quarantine gossipQuarantine(GossipProperties properties) {
      Duration time = properties.loadbalancer().feedback().quarantine();
      PropertyRules.positive("gossip.loadbalancer.feedback.quarantine", time);
      return new Quarantine(time);
    }

    @Bean
    @Lazy(false) // it checks properties
    CallFeedback gossipCallFeedback(
        GossipNode node,
        Quarantine quarantine,
        GossipProperties properties,
        ObjectProvider<ClosedAddresses> closed) {
      GossipProperties.Feedback feedback = properties.loadbalancer().feedback();
      PropertyRules.notNegative("gossip.loadbalancer.feedback.patience", feedback.patience());
      Duration minWait = Objects.requireNonNullElse(feedback.minWait(), feedback.patience());
      PropertyRules.notNegative("gossip.loadbalancer.feedback.min-wait", minWait);
      double threshold = feedback.phiThreshold();
      if (!(threshold >= 1 && threshold <= ResponseTimes.MAX_PHI)) {
        throw new InvalidGossipPropertyException(
            "gossip.loadbalancer.feedback.phi-threshold",
            threshold,
            "must be 1 to " + ResponseTimes.MAX_PHI);
      }
      return new CallFeedback(
          node,
          quarantine,
          minWait.isZero() ? null : new ResponseTimes(minWait, threshold, System::nanoTime),
          closed.getIfAvailable());
    }
  }

  /** Follows each call from its start to its end. */
  @Configuration(proxyBeanMethods = false)
  @Conditional(OnTrackedCalls.class)
  static class CallsConfiguration {

    @Bean
    CallTable gossipCallTable() {
      return new CallTable(System::nanoTime);
    }

    @Bean
    CallTracker gossipCallTracker(
        CallTable table, GossipServices services, ObjectProvider<CallFeedback> feedback) {
      return new CallTracker(table, services, feedback.getIfAvailable());
    }

    @Bean
    @Lazy(false) // it checks properties
    LeastBusy gossipLeastBusy(CallTable table, GossipNode node, GossipProperties properties) {
      String number = Objects.requireNonNullElse(properties.loadbalancer().loadNumber(), "");
      if (!number.isEmpty() && !NumberNames.isValid(number)) {
        throw new InvalidGossipPropertyException(
            "gossip.loadbalancer.load-number",
            number,
            "must be the name of a number: 1 to 32 letters, digits, dots, hyphens or underscores");
      }
      return new LeastBusy(
          table,
          instance -> number.isEmpty() ? Double.NaN : load(node, number, instance),
          bound -> ThreadLocalRandom.current().nextInt(bound));
    }

    private static double load(GossipNode node, String number, Identity instance) {
      return node.members()
          .find(instance.id())
          .flatMap(member -> node.numbers().find(number, member))
          .map(MemberNumber::value)
          .orElse(Double.NaN);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.web.reactive.function.client.WebClient")
    static class WebClientConfiguration {

      @Bean
      static CancelledCalls gossipCancelledCalls(ConfigurableListableBeanFactory beans) {
        return new CancelledCalls(new Declarations(beans));
      }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.cloud.gateway.filter.GlobalFilter")
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    static class GatewayConfiguration {

      @Bean
      GatewayCalls gossipGatewayCalls(CallTracker tracker) {
        return new GatewayCalls(tracker::cancelled);
      }
    }
  }
}
