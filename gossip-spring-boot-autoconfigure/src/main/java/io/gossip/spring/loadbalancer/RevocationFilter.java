package io.gossip.spring.loadbalancer;

import io.gossip.GossipNode;
import io.gossip.membership.Member;
import io.gossip.spring.discovery.GossipServiceInstance;
import io.gossip.spring.external.MemberAddresses;
import io.gossip.spring.revocation.RevocationMonitor;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import reactor.core.publisher.Flux;

/**
 * Removes revoked instances from each list of the load balancer. A list with health checks or a
 * cache, or the list of another registry, would keep them.
 */
final class RevocationFilter implements BeanPostProcessor {

  private final ObjectProvider<RevocationMonitor> monitor;
  private final ObjectProvider<GossipNode> node;

  RevocationFilter(ObjectProvider<RevocationMonitor> monitor, ObjectProvider<GossipNode> node) {
    this.monitor = monitor;
    this.node = node;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String beanName) {
    boolean isCurrent =
        bean instanceof GossipServiceInstanceListSupplier ours
            && ours.getDelegate() instanceof EmptySupplier;
    return bean instanceof ServiceInstanceListSupplier list
            && !isCurrent
            && monitor.getIfAvailable() != null
        ? new Filtered(list, node.getObject())
        : bean;
  }

  private static final class Filtered extends DelegatingServiceInstanceListSupplier {

    private final GossipNode node;
    private final MemberAddresses members;

    Filtered(ServiceInstanceListSupplier list, GossipNode node) {
      super(list);
      this.node = node;
      this.members = new MemberAddresses(node::members, node.revocations()::list);
    }

    @Override
    public Flux<List<ServiceInstance>> get() {
      return delegate.get().map(this::withoutRevoked);
    }

    @Override
    @SuppressWarnings("rawtypes") // as inherited
    public Flux<List<ServiceInstance>> get(Request request) {
      return delegate.get(request).map(this::withoutRevoked);
    }

    private List<ServiceInstance> withoutRevoked(List<ServiceInstance> all) {
      return all.stream().noneMatch(this::isRevoked)
          ? all
          : all.stream().filter(each -> !isRevoked(each)).toList();
    }

    private boolean isRevoked(ServiceInstance instance) {
      if (!(instance instanceof GossipServiceInstance ours)) {
        return members.isRevoked(instance);
      }
      Member listed = ours.instance().member(); // it may have another certificate by now
      return node.revocations()
          .list()
          .find(node.members().find(listed.id()).orElse(listed))
          .isPresent();
    }
  }
}
