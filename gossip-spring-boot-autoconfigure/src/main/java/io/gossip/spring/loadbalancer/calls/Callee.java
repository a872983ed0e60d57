package io.gossip.spring.loadbalancer.calls;

import io.gossip.membership.Identity;

/**
 * The instance to which a call goes.
 *
 * @param identity that of its member, or one that stands for its address
 * @param service the name of its service, as the instance spells it
 */
public record Callee(Identity identity, String service, String host, int port) {

  @Override
  public String toString() {
    return identity.id() + " of " + service + " at " + host + ":" + port;
  }
}
