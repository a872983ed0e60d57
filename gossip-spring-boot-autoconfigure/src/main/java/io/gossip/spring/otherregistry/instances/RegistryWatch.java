package io.gossip.spring.otherregistry.instances;

import io.gossip.GossipNode;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.discovery.HeartbeatPublisher;
import io.gossip.spring.discovery.MemberAddresses;
import io.gossip.spring.loadbalancer.damping.FlapScores;
import io.gossip.spring.otherregistry.registration.RegistrySettings;
import io.gossip.spring.service.GossipServices;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/** Sets up the look-ups in the other registries of an application, and ends them. */
public final class RegistryWatch implements ApplicationListener<HeartbeatEvent>, DisposableBean {

  private final OtherHeartbeats heartbeats;
  private final OtherRegistries registries;
  private final ClosedAddresses closed;
  private final OtherInstances instances;

  /** Takes the node and its properties from a context. The other clients are looked up later. */
  public RegistryWatch(ConfigurableApplicationContext context) {
    ConfigurableListableBeanFactory beans = context.getBeanFactory();
    GossipNode node = context.getBean(GossipNode.class);
    GossipServices services = context.getBean(GossipServices.class);
    FlapScores scores = context.getBeanProvider(FlapScores.class).getIfAvailable();
    RegistrySettings inherited = context.getBeanProvider(RegistrySettings.class).getIfAvailable();
    boolean isBlocking =
        context
            .getEnvironment()
            .getProperty("spring.cloud.discovery.blocking.enabled", Boolean.class, true);
    this.registries =
        new OtherRegistries(
            () -> isBlocking ? OtherClientBeans.blocking(beans) : OtherClientBeans.reactive(beans),
            new OtherClients(
                new BeanLocks(beans),
                () -> publishHeartbeat(beans),
                context.getBean(GossipProperties.class).discovery().order()),
            LoadBalancerCaching.maxAge(context.getEnvironment()));
    this.heartbeats = new OtherHeartbeats(registries::refresh);
    this.closed =
        new ClosedAddresses(
            registries,
            address -> {
              if (scores != null) {
                scores.penalizeReturn(address.identity().id());
              }
            });
    this.instances =
        new OtherInstances(
            new MemberAddresses(
                node::members, node.revocations()::list, () -> services.outside().all()),
            registries,
            closed,
            inherited == null
                ? RegistryFilter.NONE
                : new RegistryFilter(
                    inherited.selectingRegistry(), inherited.wantsPartOfServices()));
  }

  /** Returns the instances that only the other registries know. */
  public OtherInstances instances() {
    return instances;
  }

  @Override
  public void onApplicationEvent(HeartbeatEvent event) {
    heartbeats.onApplicationEvent(event);
  }

  @Override
  public void destroy() {
    closed.destroy();
    registries.destroy();
  }

  /** A publisher that does not exist yet publishes when the context has started. */
  private static void publishHeartbeat(ConfigurableListableBeanFactory beans) {
    if (beans.getSingleton("gossipHeartbeatPublisher") instanceof HeartbeatPublisher publisher) {
      publisher.otherInstancesChanged();
    }
  }
}
