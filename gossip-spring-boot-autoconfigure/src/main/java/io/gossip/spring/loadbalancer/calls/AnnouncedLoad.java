package io.gossip.spring.loadbalancer.calls;

import io.gossip.membership.Identity;

/**
 * What instances say about their own load. An add-on names its implementation in {@code
 * spring.factories}, whose constructor may take the node and the properties.
 */
@FunctionalInterface
public interface AnnouncedLoad {

  /** Returns the load of an instance, in any unit; NaN if it announces none. */
  double of(Identity instance);
}
