package io.gossip.spring.autoconfigure;

import io.gossip.GossipNode;
import io.gossip.MembershipListener;
import io.gossip.membership.NodeId;
import io.gossip.spring.GossipConnectionDetails;
import io.gossip.spring.GossipInstanceProperties;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.GossipSwimProperties;
import io.gossip.spring.actuate.Reports;
import io.gossip.spring.actuate.explain.ApplicationProblems;
import io.gossip.spring.actuate.explain.CallReasons;
import io.gossip.spring.actuate.history.EventHistory;
import io.gossip.spring.aot.AheadOfTime;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.diagnostics.ProblemSource;
import io.gossip.spring.diagnostics.PropertyRules;
import io.gossip.spring.event.GossipEventPublisher;
import io.gossip.spring.keys.GossipKeys;
import io.gossip.spring.keys.OwnCertificate;
import io.gossip.spring.lifecycle.AfterLastBean;
import io.gossip.spring.lifecycle.CheckpointListener;
import io.gossip.spring.lifecycle.GossipLeaveLifecycle;
import io.gossip.spring.lifecycle.GossipLifecycle;
import io.gossip.spring.lifecycle.GrpcServerListener;
import io.gossip.spring.lifecycle.InstanceDefaults;
import io.gossip.spring.lifecycle.KeyRefreshListener;
import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.lifecycle.LocalServiceSettings;
import io.gossip.spring.lifecycle.LookUpPreparation;
import io.gossip.spring.lifecycle.MembershipLog;
import io.gossip.spring.lifecycle.NodeStart;
import io.gossip.spring.lifecycle.PauseListener;
import io.gossip.spring.lifecycle.PlainAnnouncer;
import io.gossip.spring.lifecycle.ReadinessListener;
import io.gossip.spring.lifecycle.RefreshListener;
import io.gossip.spring.lifecycle.ServiceAnnouncement;
import io.gossip.spring.lifecycle.ServiceAnnouncer;
import io.gossip.spring.lifecycle.ServiceDefinition;
import io.gossip.spring.lifecycle.ServletContainer;
import io.gossip.spring.lifecycle.WebServerListener;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.spring.loadbalancer.damping.FlapScores;
import io.gossip.spring.node.ApplicationNode;
import io.gossip.spring.node.EncryptionFactory;
import io.gossip.spring.node.GeneratedIdentity;
import io.gossip.spring.node.JoinWaits;
import io.gossip.spring.node.PropertiesConnectionDetails;
import io.gossip.spring.node.StreamTlsFactory;
import io.gossip.spring.node.SwimConfigs;
import io.gossip.spring.properties.MissingPlaceholders;
import io.gossip.spring.properties.UnknownProperties;
import io.gossip.spring.service.CallerChoice;
import io.gossip.spring.service.GossipServices;
import io.gossip.swim.SwimConfig;
import jakarta.servlet.ServletContext;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.crac.Resource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWarDeployment;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.info.BuildProperties;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.restart.PauseHandler;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.grpc.server.lifecycle.GrpcServerStartedEvent;
import org.springframework.web.context.WebApplicationContext;

/**
 * The node, its start and stop, the service of the application, and member events. An application
 * with several contexts has one node, in the outermost context that is auto-configured.
 */
@AutoConfiguration(
    afterName = {
      "org.springframework.boot.autoconfigure.info.ProjectInfoAutoConfiguration",
      "org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration"
    })
@ConditionalOnClass(GossipNode.class)
@ConditionalOnBooleanProperty(name = "gossip.enabled", matchIfMissing = true)
@Conditional(OnNoNodeInParent.class)
@EnableConfigurationProperties({
  GossipProperties.class,
  GossipInstanceProperties.class,
  GossipSwimProperties.class
})
@Import({OtherRegistrySettingsConfiguration.class, WebServerListener.class})
public final class GossipAutoConfiguration {

  @Bean
  @ConditionalOnMissingBean(GossipConnectionDetails.class)
  PropertiesConnectionDetails gossipConnectionDetails(
      GossipProperties properties, Environment environment) {
    if (properties.seeds().isEmpty()) {
      PropertyRules.noMap(
          "gossip.seeds",
          environment,
          "must be a list of host:port, with no space after the colon");
    }
    return new PropertiesConnectionDetails(properties);
  }

  @Bean
  static StarterFallbacks gossipFallbacks() {
    return new StarterFallbacks();
  }

  @Bean
  @ConditionalOnMissingBean
  SwimConfig gossipSwimConfig(GossipProperties properties, Environment environment) {
    return SwimConfigs.of(properties, Binder.get(environment));
  }

  @Bean
  GeneratedIdentity gossipGeneratedIdentity() {
    return new GeneratedIdentity();
  }

  @Bean
  static AfterLastBean gossipAfterLastBean() {
    return new AfterLastBean();
  }

  @Bean(destroyMethod = "")
  @ConditionalOnMissingBean
  GossipNode gossipNode(
      AfterLastBean last,
      GossipProperties properties,
      GossipInstanceProperties instance,
      ObjectProvider<InstanceDefaults> defaults,
      ConfigurableApplicationContext context,
      SwimConfig swim,
      GossipConnectionDetails connection,
      GeneratedIdentity identity) {
    Environment environment = context.getEnvironment();
    AheadOfTime.warnIfSwitchedOffTooLate(environment);
    PlainImports.warn(context);
    MissingPlaceholders.refuse(context);
    new UnknownProperties(environment).warn();
    PropertyRules.between(
        "gossip.events.history", properties.events().history(), 0, EventHistory.MAX_CAPACITY);
    GossipNode node =
        ApplicationNode.create(
            identity, properties, withDefaults(instance, defaults), swim, connection, context);
    last.add(node);
    return node;
  }

  /**
   * Absent, or null, if streams have no TLS. Created after the node, because creating the node
   * reports a bundle that does not exist, and names those that do.
   */
  @Bean
  @ConditionalOnMissingBean
  @IfSet("gossip.ssl.bundle")
  @Nullable OwnCertificate gossipOwnCertificate(
      GossipNode node, GossipProperties properties, Environment environment, SslBundles bundles) {
    if (!node.protection().hasTls()) {
      return null;
    }
    return StreamTlsFactory.certificate(properties.ssl(), environment, bundles);
  }

  /** Absent, or null, if the node has no keys. */
  @Bean
  @ConditionalOnMissingBean
  @IfSet("gossip.encryption.keys")
  @Nullable GossipKeys gossipKeys(GossipNode node, GossipProperties properties) {
    if (node.protection().keyring() == null) {
      return null;
    }
    Duration retireAfter = properties.encryption().retireAfter();
    PropertyRules.notNegative("gossip.encryption.retire-after", retireAfter);
    return new GossipKeys(node, retireAfter, Duration.ofSeconds(1));
  }

  @Bean
  @ConditionalOnMissingBean
  GossipServices gossipServices(GossipNode node, GossipProperties properties, NodeStart start) {
    return new GossipServices(
        node::members,
        node.revocations()::list,
        properties.discovery().includeSelf(),
        start::lookUp,
        node.leases()::all);
  }

  @Bean
  LocalService gossipLocalService(
      GossipNode node,
      Environment environment,
      GossipProperties properties,
      GossipInstanceProperties own,
      ObjectProvider<InstanceDefaults> defaults,
      ObjectProvider<BuildProperties> build) {
    GossipInstanceProperties instance = withDefaults(own, defaults);
    return new LocalService(
        node,
        environment,
        definition(instance, environment, node, build),
        new LocalServiceSettings(
            instance.register(),
            properties.status().readiness(),
            instance.autoMetadata(),
            instance.lane()));
  }

  private static GossipInstanceProperties withDefaults(
      GossipInstanceProperties own, ObjectProvider<InstanceDefaults> defaults) {
    return defaults.getIfAvailable(() -> InstanceDefaults.NONE).applyTo(own);
  }

  private static ServiceDefinition definition(
      GossipInstanceProperties instance,
      Environment environment,
      GossipNode node,
      ObjectProvider<BuildProperties> build) {
    BuildProperties properties = build.getIfAvailable();
    return ServiceDefinition.of(
        instance,
        environment,
        node.id().value(),
        properties == null ? null : properties.getVersion());
  }

  /**
   * Fails the start if there is no health endpoint, because the health group would have no effect.
   */
  @Bean
  @IfSet("gossip.status.health-group")
  SmartInitializingSingleton gossipHealthGroupCheck(
      ApplicationContext context, GossipProperties properties) {
    return () -> {
      if (properties.status().healthGroup() != null
          && !context.containsBean("gossipHealthGroupPoller")) {
        throw new InvalidGossipPropertyException(
            "gossip.status.health-group",
            String.valueOf(properties.status().healthGroup()),
            "needs spring-boot-starter-actuator and its health endpoint: check"
                + " management.endpoints.web.exposure.include and"
                + " management.endpoint.health.access");
      }
    };
  }

  @Bean
  ServiceAnnouncement gossipServiceAnnouncement(
      LocalService service, ObjectProvider<ServiceAnnouncer> announcer) {
    return new ServiceAnnouncement(
        service, () -> announcer.getIfAvailable(() -> new PlainAnnouncer(service)));
  }

  @Bean
  NodeStart gossipNodeStart(
      GossipNode node,
      ApplicationContext context,
      GossipProperties properties,
      SwimConfig swim,
      ObjectProvider<LookUpPreparation> preparation) {
    return new NodeStart(
        node, JoinWaits.of(properties, swim, context), preparation.getIfAvailable());
  }

  @Bean
  GossipLifecycle gossipLifecycle(
      GossipNode node,
      ServiceAnnouncement announcement,
      NodeStart start,
      SwimConfig swim,
      ObjectProvider<MembershipListener> listeners,
      ConfigurableApplicationContext context,
      AfterLastBean last) {
    MembershipLog log = new MembershipLog();
    last.add(log);
    return new GossipLifecycle(
        node,
        announcement,
        start,
        swim.leaveTimeout(),
        Stream.concat(listeners.orderedStream(), Stream.of(log)).toList(),
        context::isClosed,
        last);
  }

  @Bean
  GossipLeaveLifecycle gossipLeaveLifecycle(
      GossipNode node,
      NodeStart start,
      ServiceAnnouncement announcement,
      ApplicationContext context,
      GossipProperties properties,
      SwimConfig swim) {
    return new GossipLeaveLifecycle(
        node,
        start,
        announcement,
        context,
        properties.status().readiness(),
        properties.shutdown().drainDelay(),
        swim.gossipInterval());
  }

  @Bean
  ReadinessListener gossipReadinessListener(
      ServiceAnnouncement announcement, ApplicationContext context) {
    return new ReadinessListener(announcement, context);
  }

  @Bean
  @ConditionalOnMissingBean
  @ConditionalOnBooleanProperty(
      name = "gossip.loadbalancer.flap-damping.enabled",
      matchIfMissing = true)
  FlapScores gossipFlapScores(GossipProperties properties) {
    GossipProperties.FlapDamping damping = properties.loadbalancer().flapDamping();
    PropertyRules.flapDamping(damping);
    return new FlapScores(damping);
  }

  @Bean
  Reports gossipReports(GossipNode node) {
    return new Reports(node);
  }

  @Bean
  ApplicationProblems gossipProblems(
      GossipNode node,
      LocalService service,
      GossipServices services,
      Reports reports,
      ApplicationContext context) {
    CallReasons reasons =
        new CallReasons(
            services,
            context
                .getBeanProvider(CallerChoice.class)
                .getIfAvailable(() -> services::whyNotListed),
            context.getBeanProvider(FlapScores.class).getIfAvailable(),
            context.getBeanProvider(CallTable.class).getIfAvailable());
    return new ApplicationProblems(
        node,
        service,
        reasons,
        reports::peek,
        context.getBeanProvider(GossipEventPublisher.class).getIfAvailable(),
        context.getBeanProvider(ProblemSource.class).stream().toList());
  }

  @Bean
  @ConditionalOnBooleanProperty(name = "gossip.events.enabled", matchIfMissing = true)
  GossipEventPublisher gossipEventPublisher(
      GossipNode node,
      GossipServices services,
      ApplicationContext context,
      GossipProperties properties) {
    GossipProperties.Batch batch = properties.events().batch();
    PropertyRules.notNegative("gossip.events.batch.debounce", batch.debounce());
    PropertyRules.notNegative("gossip.events.batch.max-delay", batch.maxDelay());
    PropertyRules.between("gossip.events.batch.max-size", batch.maxSize(), 1, Integer.MAX_VALUE);
    return new GossipEventPublisher(
            node, context, properties.events(), properties.discovery().includeSelf())
        .withOutsideInstances(services);
  }

  /** For applications with a gRPC server. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(GrpcServerStartedEvent.class)
  static class GrpcConfiguration {

    @Bean
    GrpcServerListener gossipGrpcServerListener(LocalService service) {
      return new GrpcServerListener(service);
    }
  }

  /** For applications in a servlet container. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass({WebApplicationContext.class, ServletContext.class})
  @ConditionalOnWarDeployment
  static class ContainerConfiguration {

    @Bean
    @Lazy(false)
    ServletContainer gossipServletContainer(
        LocalService service, ServletContext servletContext, Environment environment) {
      return new ServletContainer(service, servletContext, environment);
    }
  }

  /** For applications that support checkpoints. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(Resource.class)
  static class CheckpointConfiguration {

    @Bean
    @Lazy(false) // it registers itself
    CheckpointListener gossipCheckpointListener(
        GossipLifecycle lifecycle,
        GossipNode node,
        GeneratedIdentity identity,
        LocalService service,
        GossipProperties properties,
        GossipInstanceProperties instance,
        ApplicationContext context) {
      return new CheckpointListener(
          lifecycle,
          () -> {
            NodeId id = ApplicationNode.renew(node, identity, properties, instance, context);
            if (id != null && instance.instanceId() == null) {
              service.instanceId(id.value());
            }
          });
    }
  }

  /** For applications whose environment can be refreshed. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(EnvironmentChangeEvent.class)
  static class RefreshConfiguration {

    @Bean
    RefreshListener gossipRefreshListener(
        LocalService service,
        ApplicationContext context,
        Environment environment,
        GossipNode node,
        ObjectProvider<BuildProperties> build) {
      return new RefreshListener(
          service,
          context,
          () ->
              definition(
                  Binder.get(environment)
                      .bindOrCreate("gossip.instance", GossipInstanceProperties.class),
                  environment,
                  node,
                  build));
    }

    @Bean
    PauseListener gossipPauseListener(LocalService service) {
      return new PauseListener(service, PauseHandler.class.getPackage().getImplementationVersion());
    }

    @Bean
    @IfSet("gossip.encryption.keys")
    KeyRefreshListener gossipKeyRefreshListener(
        ObjectProvider<GossipKeys> keys, ApplicationContext context, Environment environment) {
      return new KeyRefreshListener(
          keys.getIfAvailable(),
          context,
          () ->
              EncryptionFactory.keys(
                  Binder.get(environment)
                      .bind("gossip.encryption.keys", Bindable.listOf(String.class))
                      .orElse(List.of())));
    }
  }
}
