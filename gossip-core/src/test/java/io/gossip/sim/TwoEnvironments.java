package io.gossip.sim;

import io.gossip.swim.Seed;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Production and staging in one network: two clusters with the same name, whose members take over
 * each other's addresses, as pods do. {@link Environments} checks that they stay apart.
 */
public final class TwoEnvironments {
  /** The name of the first environment. */
  public static final String PRODUCTION = "production";

  /** The name of the second environment. */
  public static final String STAGING = "staging";

  /** How the members find their cluster. */
  public enum Seeding {
    /** The address of the first member of the environment, which stays. */
    ADDRESS,
    /** A name with the addresses of all members of the environment, as a headless Service has. */
    HEADLESS_NAME,
    /** A directory for each environment, which keeps the entries of ended processes. */
    DIRECTORY
  }

  /** The world of both. */
  public final Simulation sim;

  private final Seeding seeding;
  private final int size;
  private int newIds;

  /**
   * Starts {@code size} members in each environment, and waits until they have found each other.
   */
  public TwoEnvironments(Simulation sim, Seeding seeding, int size) {
    this.sim = sim;
    this.seeding = seeding;
    this.size = size;
    if (seeding == Seeding.DIRECTORY) {
      new SimDirectory(sim, PRODUCTION);
      new SimDirectory(sim, STAGING);
    }
    for (int i = 0; i < 2 * size; i++) {
      String id = i % size == size - 1 ? "in-both" : "m" + i; // as pods of two StatefulSets
      sim.run(Duration.ofMillis(1)); // equal ids get different generations
      sim.start(spec(i < size ? PRODUCTION : STAGING, id, Simulation.address(i)));
    }
    updateNames();
    runUntilEachIsWhole(Duration.ofSeconds(20));
  }

  /** Returns the running members of an environment. */
  public List<SimNode> members(String environment) {
    return sim.running().stream()
        .filter(node -> node.spec().environment().equals(environment))
        .toList();
  }

  /** Starts a new member of an environment at the address of a process, which ends if it runs. */
  public SimNode giveAddress(SimNode former, String environment) {
    return sim.replace(former, spec(environment, "new" + ++newIds, former.address()));
  }

  /** Lets the name of each environment resolve to the addresses that its members have now. */
  public void updateNames() {
    updateName(PRODUCTION);
    updateName(STAGING);
  }

  /** Lets the name of one environment resolve to the addresses that its members have now. */
  public void updateName(String environment) {
    updateName(environment, List.of());
  }

  private void updateName(String environment, List<SimNode> without) {
    List<InetAddress> hosts =
        members(environment).stream()
            .filter(node -> !without.contains(node))
            .map(node -> node.address().getAddress())
            .toList();
    sim.dns(seedName(environment), hosts);
  }

  /** Returns the name that is the seed of an environment. */
  public static String seedName(String environment) {
    return "gossip." + environment;
  }

  /**
   * Ends one member of each environment in a random way, and starts a new member of the other
   * environment at each of the two addresses, at once or up to half a minute later.
   */
  public void exchangeAddresses() {
    RandomGenerator random = sim.random();
    SimNode one = any(PRODUCTION);
    SimNode other = any(STAGING);
    if (seeding == Seeding.HEADLESS_NAME) {
      // A node believes its seeds, so attempts to join at these addresses have to end first.
      updateName(PRODUCTION, List.of(one));
      updateName(STAGING, List.of(other));
      sim.run(one.spec().config().joinTimeout());
    }
    end(one);
    end(other);
    if (random.nextBoolean()) {
      sim.run(Duration.ofMillis(random.nextInt(random.nextBoolean() ? 3_000 : 30_000)));
    }
    giveAddress(one, STAGING);
    giveAddress(other, PRODUCTION);
    updateNames();
  }

  /** Lets time pass until the members of each environment see exactly each other. */
  public void runUntilEachIsWhole(Duration limit) {
    sim.runUntil(
        "each environment is one cluster",
        () -> Simulation.converged(members(PRODUCTION)) && Simulation.converged(members(STAGING)),
        limit);
  }

  /** Returns any member that may end. The address of a seed is never given away. */
  private SimNode any(String environment) {
    List<SimNode> members = new ArrayList<>(members(environment));
    members.removeIf(
        node -> seeding == Seeding.ADDRESS && node.address().equals(firstAddress(environment)));
    return members.get(sim.random().nextInt(members.size()));
  }

  private InetSocketAddress firstAddress(String environment) {
    return Simulation.address(environment.equals(PRODUCTION) ? 0 : size);
  }

  private void end(SimNode node) {
    switch (sim.random().nextInt(3)) {
      case 0 -> sim.crash(node);
      case 1 -> sim.silence(node);
      default -> {
        node.leave();
        sim.run(Duration.ofMillis(100));
        sim.stop(node);
      }
    }
  }

  private NodeSpec spec(String environment, String id, InetSocketAddress address) {
    InetAddress first = firstAddress(environment).getAddress();
    String host = seeding == Seeding.ADDRESS ? first.getHostAddress() : seedName(environment);
    return sim.spec(0)
        .withId(id)
        .at(address)
        .withSeeds(
            seeding == Seeding.DIRECTORY ? List.of() : List.of(new Seed(host, Simulation.PORT)))
        .inEnvironment(environment);
  }
}
