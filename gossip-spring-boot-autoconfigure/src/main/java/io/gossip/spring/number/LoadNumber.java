package io.gossip.spring.number;

import io.gossip.GossipNode;
import io.gossip.addon.numbers.protocol.NumberNames;
import io.gossip.membership.Identity;
import io.gossip.number.MemberNumber;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.loadbalancer.calls.AnnouncedLoad;
import java.util.Objects;

/** Gives the load balancer the number in which instances announce their load. */
public final class LoadNumber implements AnnouncedLoad {

  private static final String PROPERTY = "gossip.loadbalancer.load-number";

  private final GossipNode node;
  private final String name;

  /** Reads the number that the properties name, if any. */
  public LoadNumber(GossipNode node, GossipProperties properties) {
    String name = Objects.requireNonNullElse(properties.loadbalancer().loadNumber(), "");
    if (!name.isEmpty() && !NumberNames.isValid(name)) {
      throw new InvalidGossipPropertyException(
          PROPERTY,
          name,
          "must be the name of a number: 1 to 32 letters, digits, dots, hyphens or underscores");
    }
    this.node = node;
    this.name = name;
  }

  @Override
  public double of(Identity instance) {
    return name.isEmpty()
        ? Double.NaN
        : node.members()
            .find(instance.id())
            .flatMap(member -> node.numbers().find(name, member))
            .map(MemberNumber::value)
            .orElse(Double.NaN);
  }
}
