package io.gossip.spring.loadbalancer;

import io.gossip.membership.NodeId;
import io.gossip.spring.discovery.ServiceInstances;
import io.gossip.spring.service.Avoidance;
import io.gossip.spring.service.CallerChoice;
import io.gossip.spring.service.GossipInstance;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The choice of an application whose load balancer uses the view of the node. */
public record LoadBalancerChoice(ServiceInstances instances, boolean avoidSuspects)
    implements CallerChoice {

  @Override
  public @Nullable Avoidance whyAvoided(GossipInstance instance) {
    return instances.whyAvoided(instance, avoidSuspects);
  }

  @Override
  public List<OtherInstance> avoidedOthers() {
    return instances.avoidedOthers(avoidSuspects);
  }

  @Override
  public boolean hasUnlistedMembers() {
    return instances.hasUnlistedMembers();
  }

  @Override
  public boolean isListedElsewhere(NodeId id) {
    return instances.isListedElsewhere(id);
  }
}
