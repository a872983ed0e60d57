package io.gossip.spring.loadbalancer;

import io.gossip.GossipNode;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.addressee.Addressee;
import io.gossip.spring.loadbalancer.portcheck.PortProbe;
import io.gossip.spring.support.beans.Declarations;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.cloud.loadbalancer.config.LoadBalancerZoneConfig;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * The default list of instances in the load balancer's context of each service: the instances in
 * the node's current view, with the decorations that the properties ask for. A list that the
 * application defines has priority.
 */
public final class GossipLoadBalancerClientConfiguration {

  private static final Logger log =
      LoggerFactory.getLogger(GossipLoadBalancerClientConfiguration.class);

  @Bean
  @Fallback
  @ConditionalOnMissingBean
  @Conditional(OnKnownDecoration.class)
  ServiceInstanceListSupplier gossipServiceInstanceListSupplier(
      ConfigurableApplicationContext context,
      InstanceChoices choices,
      GossipProperties properties) {
    return liveView(context, choices, properties);
  }

  @Bean
  @Fallback
  @ConditionalOnMissingBean
  @Conditional(OnHealthCheck.class)
  ServiceInstanceListSupplier gossipHealthCheckedInstances(
      ConfigurableApplicationContext context,
      InstanceChoices choices,
      GossipProperties properties) {
    ServiceInstanceListSupplier fallback = fallback(context, choices);
    String service = fallback.getServiceId();
    CallableList all =
        new CallableList(fallback, choices.instances(), choices.of(service), list -> list);
    ServiceInstanceListSupplier checked = HealthChecks.of(all, context, isReactive(context));
    if (checked != null) {
      return checked;
    }
    log.warn(
        "spring.cloud.loadbalancer.configurations=health-check needs a WebClient.Builder, RestTemplate or RestClient bean without @LoadBalanced. Until you add one, the instances of {} are called without these checks",
        service);
    return liveView(context, choices, properties);
  }

  @Bean
  SmartInitializingSingleton gossipHealthCheckWarning(ConfigurableApplicationContext context) {
    return () -> HealthChecks.warnOfOwnLists(context);
  }

  @Bean
  static RevocationFilter gossipRevocationFilter(GenericApplicationContext context) {
    return new RevocationFilter(context);
  }

  /**
   * A list that asks for caching finds this manager before that of the application's context, which
   * stays as it is. It is created only for such a list. Null if the load balancer has no cache.
   */
  @Bean(autowireCandidate = false)
  @Lazy
  @Fallback
  @ConditionalOnBooleanProperty(name = "gossip.loadbalancer.bypass-cache", matchIfMissing = true)
  @Nullable LoadBalancerCacheManager gossipCacheBypass(ConfigurableApplicationContext context) {
    ApplicationContext application = Objects.requireNonNull(context.getParent());
    CacheWarning.release(application);
    LoadBalancerCacheManager manager =
        application.getBeanProvider(LoadBalancerCacheManager.class).getIfUnique();
    return manager == null ? null : new CacheBypass(manager);
  }

  private static ServiceInstanceListSupplier liveView(
      ConfigurableApplicationContext context,
      InstanceChoices choices,
      GossipProperties properties) {
    boolean reactive = isReactive(context);
    Set<Decoration> decorations = Decoration.of(context.getEnvironment());
    ServiceInstanceListSupplier fallback = fallback(context, choices);
    if (properties.loadbalancer().avoidInLists()
        || decorations.contains(Decoration.SAME_INSTANCE_PREFERENCE)) { // which leaves no choice
      choices.of(fallback.getServiceId()).avoidInLists();
    }
    ZonePreference zone =
        decorations.contains(Decoration.ZONE_PREFERENCE)
                && properties.loadbalancer().zoneSpillOver()
            ? new ZonePreference(context.getBean(LoadBalancerZoneConfig.class))
            : null;
    List<Decoration> selecting =
        decorations.stream()
            .filter(each -> each.selects() && (zone == null || each != Decoration.ZONE_PREFERENCE))
            .toList();
    List<Decoration> choosing = decorations.stream().filter(each -> !each.selects()).toList();
    UnaryOperator<ServiceInstanceListSupplier> selection =
        selecting.isEmpty() ? null : Decoration.chain(selecting, context, reactive);
    return Decoration.chain(choosing, context, reactive)
        .apply(new GossipServiceInstanceListSupplier(fallback, choices, selection, zone));
  }

  @Bean
  CallTracker gossipCallTracker(
      ApplicationContext context, GossipNode node, InstanceChoices choices, Balancing balancing) {
    String service =
        context.getEnvironment().getRequiredProperty(LoadBalancerClientFactory.PROPERTY_NAME);
    return new CallTracker(
        service,
        new Addressee.Cluster(node.cluster()),
        choices.of(service),
        balancing.rules(),
        PortProbe::isClosed,
        FailureSpans.of(context));
  }

  @Bean
  @Conditional(OnKnownDecoration.class)
  static OneRegistryLists gossipOneRegistryLists(
      ConfigurableApplicationContext context,
      ObjectProvider<InstanceChoices> choices,
      ObjectProvider<GossipProperties> properties) {
    return new OneRegistryLists(
        new Declarations(context.getBeanFactory()),
        () -> {
          InstanceChoices all = choices.getObject();
          return all.instances().hasOthers()
              ? liveView(context, all, properties.getObject())
              : null;
        });
  }

  @Bean
  static DefaultBalancer gossipDefaultBalancer(ConfigurableApplicationContext context) {
    return new DefaultBalancer(context);
  }

  private static ServiceInstanceListSupplier fallback(
      ConfigurableApplicationContext context, InstanceChoices choices) {
    return choices.instances().hasOthers()
        ? emptySupplier(context)
        : discoveryClientSupplier(context, isReactive(context));
  }

  private static boolean isReactive(ConfigurableApplicationContext context) {
    return context.getBeanProvider(ReactiveDiscoveryClient.class).getIfAvailable() != null;
  }

  private static ServiceInstanceListSupplier discoveryClientSupplier(
      ConfigurableApplicationContext context, boolean reactive) {
    if (reactive) {
      return ServiceInstanceListSupplier.builder()
          .withDiscoveryClient()
          .withCaching()
          .build(context);
    }
    if (context.getBeanProvider(DiscoveryClient.class).getIfAvailable() != null) {
      return ServiceInstanceListSupplier.builder()
          .withBlockingDiscoveryClient()
          .withCaching()
          .build(context);
    }
    return emptySupplier(context);
  }

  private static ServiceInstanceListSupplier emptySupplier(ConfigurableApplicationContext context) {
    return new EmptySupplier(
        context.getEnvironment().getRequiredProperty(LoadBalancerClientFactory.PROPERTY_NAME));
  }

  /** Matches if the properties ask for a decoration that can be applied to the current view. */
  static final class OnKnownDecoration extends SpringBootCondition {

    @Override
    public ConditionOutcome getMatchOutcome(
        ConditionContext context, AnnotatedTypeMetadata metadata) {
      Environment environment = context.getEnvironment();
      ConditionMessage.Builder message = ConditionMessage.forCondition("Gossip load balancing");
      return Decoration.of(environment).isEmpty()
          ? ConditionOutcome.noMatch(
              message.because(
                  "spring.cloud.loadbalancer.configurations needs its own list of instances"))
          : ConditionOutcome.match(
              message.because(
                  "spring.cloud.loadbalancer.configurations works with the instances of the"
                      + " cluster"));
    }
  }

  /** Matches if the properties ask for Spring Cloud's health checks. */
  static final class OnHealthCheck implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return Decoration.asked(context.getEnvironment()).equalsIgnoreCase("health-check");
    }
  }
}
