package io.gossip.spring.loadbalancer;

import io.gossip.GossipNode;
import io.gossip.membership.Member;
import io.gossip.spring.discovery.GossipServiceInstance;
import io.gossip.spring.discovery.MemberAddresses;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.loadbalancer.core.DelegatingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import reactor.core.publisher.Flux;

/** The instances of another list that are not revoked. */
final class WithoutRevoked extends DelegatingServiceInstanceListSupplier {

  private final GossipNode node;
  private final MemberAddresses members;

  WithoutRevoked(ServiceInstanceListSupplier list, GossipNode node) {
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

  @Override
  public void afterPropertiesSet() {
    // the other list is a bean, which Spring initializes
  }

  @Override
  public void destroy() {
    // the other list is a bean, which Spring destroys
  }

  private List<ServiceInstance> withoutRevoked(List<ServiceInstance> all) {
    return all.stream().noneMatch(this::isRevoked)
        ? all
        : all.stream()
            .filter(each -> !isRevoked(each))
            .collect(Collectors.toCollection(ArrayList::new));
  }

  private boolean isRevoked(ServiceInstance instance) {
    GossipServiceInstance ours = GossipServiceInstance.of(instance);
    if (ours == null) {
      return members.isRevoked(instance);
    }
    Member listed = ours.instance().member(); // it may have another certificate by now
    return node.revocations()
        .list()
        .find(node.members().find(listed.id()).orElse(listed))
        .isPresent();
  }
}
