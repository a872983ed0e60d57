package io.gossip.spring.otherregistry.instances;

import io.gossip.spring.discovery.GossipDiscoveryClient;
import io.gossip.spring.discovery.GossipReactiveDiscoveryClient;
import io.gossip.spring.discovery.ReactiveRegistry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClient;
import org.springframework.util.ClassUtils;

/** Finds the discovery clients that the load balancer asks besides the cluster, in their order. */
public final class OtherClientBeans {

  private OtherClientBeans() {}

  /** Returns the blocking clients, and the application's own reactive ones. */
  public static List<DiscoveryClient> blocking(BeanFactory beans) {
    List<DiscoveryClient> clients = new ArrayList<>();
    if (ClassUtils.isPresent(
        "reactor.core.publisher.Flux", OtherClientBeans.class.getClassLoader())) {
      Reactive.clients(beans).stream().filter(OtherClients::isOwn).forEach(clients::add);
    }
    beans
        .getBeanProvider(DiscoveryClient.class)
        .orderedStream()
        .filter(each -> !(each instanceof GossipDiscoveryClient))
        .filter(each -> !(each instanceof CompositeDiscoveryClient) && !isEmptyList(each))
        .forEach(clients::add);
    clients.sort(Comparator.comparingInt(DiscoveryClient::getOrder));
    return clients;
  }

  private static boolean isEmptyList(DiscoveryClient client) {
    return OtherClients.isStaticList(client) && client.getServices().isEmpty();
  }

  /** Needs Reactor. */
  public static final class Reactive {

    private Reactive() {}

    /** Returns the reactive clients as blocking ones. */
    public static List<DiscoveryClient> clients(BeanFactory beans) {
      return beans
          .getBeanProvider(ReactiveDiscoveryClient.class)
          .orderedStream()
          .filter(each -> !(each instanceof GossipReactiveDiscoveryClient))
          .filter(each -> !(each instanceof ReactiveCompositeDiscoveryClient))
          .<DiscoveryClient>map(ReactiveRegistry::new)
          .filter(each -> !isEmptyList(each))
          .toList();
    }
  }
}
