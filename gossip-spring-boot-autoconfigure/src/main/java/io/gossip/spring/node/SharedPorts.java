package io.gossip.spring.node;

import io.gossip.GossipNode;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.swim.Seed;
import java.util.List;
import java.util.Set;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** The range of ports of which each application on one machine takes the first free one. */
final class SharedPorts {

  /** How many there are, from the default port on. */
  static final int COUNT = 20;

  private static final Set<String> THIS_MACHINE = Set.of("localhost", "127.0.0.1", "::1");

  private SharedPorts() {}

  /** Returns whether the application leaves the choice of its port to the starter. */
  static boolean areAllowed(Environment environment) {
    Binder binder = Binder.get(environment);
    return !binder.bind("gossip.bind.port", String.class).isBound()
        && !binder.bind("gossip.bind.port-attempts", String.class).isBound();
  }

  /** Returns whether there are seeds, and each of them stands for these ports. */
  static boolean areTheOnlySeeds(List<Seed> seeds) {
    return !seeds.isEmpty() && seeds.stream().allMatch(SharedPorts::isThisMachine);
  }

  /** Returns whether a node with these properties looks for members at all of these ports. */
  static boolean areAllAsked(GossipProperties properties, Environment environment) {
    try {
      return areAllowed(environment) && areTheOnlySeeds(NodeFactory.parse(properties.seeds()));
    } catch (InvalidGossipPropertyException e) {
      return false; // the node exists, so it has its seeds from a bean
    }
  }

  private static boolean isThisMachine(Seed seed) {
    return THIS_MACHINE.contains(seed.host()) && seed.port() == GossipNode.DEFAULT_PORT;
  }
}
