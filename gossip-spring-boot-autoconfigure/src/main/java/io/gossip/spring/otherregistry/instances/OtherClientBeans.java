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
    List<DiscoveryClient> clients = new ArrayList<>(reactive(beans));
    clients.removeIf(each -> !OtherClients.isOwn(each));
    for (DiscoveryClient each :
        beans.getBeanProvider(DiscoveryClient.class).orderedStream().toList()) {
      if (!(each instanceof GossipDiscoveryClient
          || each instanceof CompositeDiscoveryClient
          || isEmptyList(each))) {
        clients.add(each);
      }
    }
    clients.sort(Comparator.comparingInt(DiscoveryClient::getOrder));
    return clients;
  }

  /** Returns the reactive clients as blocking ones. */
  public static List<DiscoveryClient> reactive(BeanFactory beans) {
    return ClassUtils.isPresent(
            "reactor.core.publisher.Flux", OtherClientBeans.class.getClassLoader())
        ? Reactive.clients(beans)
        : List.of();
  }

  private static boolean isEmptyList(DiscoveryClient client) {
    return OtherClients.isStaticList(client) && client.getServices().isEmpty();
  }

  /** Needs Reactor. */
  private static final class Reactive {

    static List<DiscoveryClient> clients(BeanFactory beans) {
      List<DiscoveryClient> clients = new ArrayList<>();
      for (ReactiveDiscoveryClient each :
          beans.getBeanProvider(ReactiveDiscoveryClient.class).orderedStream().toList()) {
        if (!(each instanceof GossipReactiveDiscoveryClient
            || each instanceof ReactiveCompositeDiscoveryClient)) {
          clients.add(new ReactiveRegistry(each));
        }
      }
      clients.removeIf(OtherClientBeans::isEmptyList);
      return clients;
    }
  }
}
