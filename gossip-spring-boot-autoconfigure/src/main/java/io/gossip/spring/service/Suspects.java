package io.gossip.spring.service;

import java.util.List;

/** The rule for suspected instances in lists that the starter's load balancer does not read. */
public final class Suspects {

  private Suspects() {}

  /** Returns the instances that are not suspected, or all if none would remain. */
  public static List<GossipInstance> avoid(List<GossipInstance> instances) {
    List<GossipInstance> rest = instances.stream().filter(each -> !each.isSuspect()).toList();
    return rest.isEmpty() ? instances : rest;
  }
}
