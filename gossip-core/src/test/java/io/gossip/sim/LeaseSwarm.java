package io.gossip.sim;

import io.gossip.registry.Lease;
import io.gossip.wire.MessageType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Random faults for leases, one after the other, while clients renew at any keeper that they reach.
 *
 * <p>K1: a living client never leaves the list of a member that can reach it. K2: some time after a
 * fault, each member lists just the living clients, with their last fields and notes. K3: without
 * faults, renewals send no lease.
 */
final class LeaseSwarm {
  static final int SEEDS_TO_HUNT = 30;

  private static final int LEASE_SECONDS = 12;
  private static final int RENEWAL_SECONDS = 4;

  /** A lease that outlasts the run, so that its expiry cannot hide a lost deletion. */
  private static final int LONG_SECONDS = 10_000;

  private static final class Client {
    final String key;
    final int seconds;
    Map<String, String> fields = Map.of();
    Map<String, String> note = Map.of();
    boolean hasEndedLately;
    int side;

    Client(int number) {
      key = "client-" + number;
      seconds = number % 2 == 0 ? LEASE_SECONDS : LONG_SECONDS;
    }

    boolean isAlive() {
      return !fields.isEmpty();
    }
  }

  private final Simulation sim;
  private final RandomGenerator random;
  private final int keepers;
  private final List<Client> clients = IntStream.range(0, 12).mapToObj(Client::new).toList();

  /** The members beyond a cut. Keeper 1 is among them, and keeper 0 is not. */
  private List<SimNode> beyond = List.of();

  private @Nullable SimNode disturbed;
  private boolean areClientsCut;

  private LeaseSwarm(long seed) {
    sim = new Simulation(seed).keepEvents(false);
    random = sim.random();
    keepers = random.nextInt(2, 6);
    sim.nodes(keepers + random.nextInt(5)).runUntilConverged(Duration.ofSeconds(60));
  }

  static void play(long seed) {
    new LeaseSwarm(seed).run();
  }

  private void run() {
    sim.nodes().forEach(this::setUp);
    pass(2);
    for (Client client : clients) {
      register(client, keeperOf(client));
      sim.after(Duration.ofMillis(random.nextInt(1_000, 4_000)), () -> renew(client));
    }
    pass(5);
    long sent = sentLeases();
    pass(2 * LEASE_SECONDS);
    if (sentLeases() != sent) {
      throw new Violation("K3: leases are sent although nothing has changed");
    }
    playFault();
    playFault();
    restartDuringCut(clients.get(1));
  }

  /** The members beyond the cut never see the end of the lease that has the note. */
  private void restartDuringCut(Client client) {
    register(client, sim.node(0).registry());
    sim.node(0).registry().note(client.key, anyFields());
    pass(2);
    cut();
    SimRegistry keeper = keeperOf(client);
    keeper.remove(client.key);
    client.note = Map.of();
    client.hasEndedLately = true;
    register(client, keeper);
    pass(LEASE_SECONDS);
    sim.faults().endAll();
    checkRecovery();
  }

  private void setUp(SimNode node) {
    if (sim.nodes().indexOf(node) < keepers) {
      node.registry()
          .keep(key ->
              clients.stream()
                  .anyMatch(each -> each.key.equals(key) && each.isAlive() && reaches(node, each)));
    }
  }

  private void playFault() {
    SimNode any = sim.node(random.nextInt(sim.nodes().size()));
    int kind = random.nextInt(7);
    disturbed = kind < 4 ? any : null;
    switch (kind) {
      case 0 -> sim.crash(any);
      case 1 -> sim.silence(any);
      case 2 -> sim.faults().pause(List.of(any));
      case 3 -> sim.faults().resetStreams(any);
      default -> cut();
    }
    pass(3);
    for (int left = random.nextInt(12); left > 0; left--) {
      change(clients.get(random.nextInt(clients.size())));
      pass(4);
    }
    sim.faults().endAll();
    if (!any.isRunning()) {
      setUp(
          sim.replace(
              any,
              any.spec()
                  .withClockOffset(
                      Duration.ofSeconds(random.nextInt(100)).plus(any.spec().clockOffset()))));
    }
    checkRecovery();
  }

  private void checkRecovery() {
    sim.runUntilConverged(Duration.ofMinutes(2));
    pass(4 * LEASE_SECONDS);
    sim.nodes().forEach(this::check);
    beyond = List.of();
    disturbed = null;
    for (Client client : clients) {
      client.side = 0;
      client.hasEndedLately = false;
    }
  }

  private void cut() {
    beyond =
        sim.nodes().stream()
            .filter(each -> each == sim.node(1) || (each != sim.node(0) && random.nextBoolean()))
            .toList();
    areClientsCut = random.nextBoolean();
    clients.forEach(each -> each.side = random.nextInt(2));
    sim.faults()
        .islands(
            List.of(beyond, sim.nodes().stream().filter(each -> !beyond.contains(each)).toList()));
  }

  /**
   * Changes of one client go to one keeper, because clocks decide between writes that know nothing
   * of each other.
   */
  private void change(Client client) {
    SimRegistry keeper = keepersOf(client).get(0).registry();
    switch (client.isAlive() ? random.nextInt(5) : 0) {
      case 0 -> {
        if (client.isAlive() || !client.hasEndedLately || client.seconds == LONG_SECONDS) {
          register(client, keeper);
        }
      }
      case 1, 2 -> {
        client.note = client.note.isEmpty() ? anyFields() : Map.of();
        keeper.note(client.key, client.note);
      }
      default -> {
        client.fields = Map.of();
        client.note = Map.of();
        client.hasEndedLately = true;
        if (client.seconds == LONG_SECONDS) {
          keeper.remove(client.key);
        }
      }
    }
  }

  private void register(Client client, SimRegistry keeper) {
    client.fields = anyFields();
    keeper.put(client.key, client.seconds, client.fields);
  }

  private void renew(Client client) {
    SimRegistry keeper = keeperOf(client);
    if (client.isAlive() && keeper.listed.containsKey(client.key)) {
      keeper.renew(client.key);
    } else if (client.isAlive()) {
      keeper.put(client.key, client.seconds, client.fields);
    }
    sim.after(Duration.ofSeconds(RENEWAL_SECONDS), () -> renew(client));
  }

  private void check(SimNode member) {
    for (Client client : clients) {
      if (client.isAlive()
          && !client.hasEndedLately
          && reaches(member, client)
          && member.registry().dropped.contains(client.key)) {
        throw new Violation("K1: " + member + " has dropped " + client.key);
      }
      Lease lease = member.registry().listed.get(client.key);
      if (lease == null
          ? client.isAlive()
          : !(lease.fields().equals(client.fields) && lease.note().equals(client.note))) {
        throw new Violation(
            "K2: "
                + member
                + " lists "
                + lease
                + " for "
                + client.key
                + client.fields
                + client.note);
      }
    }
    member.registry().dropped.clear();
  }

  private SimRegistry keeperOf(Client client) {
    List<SimNode> all = keepersOf(client);
    return all.get(random.nextInt(all.size())).registry();
  }

  private List<SimNode> keepersOf(Client client) {
    return sim.nodes().subList(0, keepers).stream()
        .filter(each ->
            (disturbed == null || !each.id().equals(disturbed.id())) && isOnSideOf(client, each))
        .toList();
  }

  private boolean reaches(SimNode member, Client client) {
    return !areClientsCut || isOnSideOf(client, member);
  }

  private boolean isOnSideOf(Client client, SimNode member) {
    return beyond.contains(member) == (client.side == 1);
  }

  private Map<String, String> anyFields() {
    return Map.of("value", Integer.toString(random.nextInt()));
  }

  private long sentLeases() {
    return sim.nodes().stream().mapToLong(each -> each.stats().sent(MessageType.LEASE_ENTRY)).sum();
  }

  private void pass(int seconds) {
    sim.run(Duration.ofSeconds(seconds));
  }
}
