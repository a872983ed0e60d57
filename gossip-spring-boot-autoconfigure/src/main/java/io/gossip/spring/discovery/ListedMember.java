package io.gossip.spring.discovery;

/**
 * A member's instance in the class of another registry. It is public only because its
 * implementations are generated in the packages of those classes; applications use {@link
 * GossipServiceInstance#of}.
 */
public interface ListedMember {

  /** Returns the instance as the cluster has it. */
  GossipServiceInstance gossipInstance();
}
