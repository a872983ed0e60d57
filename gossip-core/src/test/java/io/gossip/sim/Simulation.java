package io.gossip.sim;

import io.gossip.crypto.Keyring;
import io.gossip.crypto.PacketCipher;
import io.gossip.membership.Member;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.NodeId;
import io.gossip.swim.Seed;
import io.gossip.swim.Signer;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimConfigBuilder;
import io.gossip.swim.SwimStats;
import io.gossip.swim.extension.Extension;
import io.gossip.swim.extension.ExtensionHost;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * A world of processes with one seed, and everything that a scenario can do with it.
 *
 * <pre>{@code
 * Simulation sim = new Simulation(seed).nodes(8);
 * sim.runUntilConverged(Duration.ofSeconds(10));
 * sim.crash(sim.node(3));
 * sim.run(Duration.ofSeconds(20));
 * }</pre>
 *
 * <p>Each process is always checked for broken rules (see {@code InvariantChecker}).
 */
public final class Simulation {
  /** The port on which every process listens. */
  public static final int PORT = 7946;

  private static final long TICK_NANOS = 10_000_000L;

  private final long seed;
  private final String replay;
  final SimWorld world;
  private final EventQueue queue;
  private final Paths paths;
  private final Slots slots;
  private final RandomGenerator choices;
  private final Faults faults;
  private final NodeDefaults defaults = new NodeDefaults();
  private int keysMade;

  /** Receives every event that any process publishes, at once and in order. */
  public interface Listener {
    /** Handles an event of a process. */
    void published(SimNode observer, MembershipEvent event);
  }

  /** Creates a world without processes. */
  public Simulation(long seed) {
    this.seed = seed;
    replay = Seeds.replay(seed);
    world = new SimWorld(seed);
    queue = world.queue();
    paths = world.paths();
    slots = world.slots();
    choices = world.split();
    faults = new Faults(world, new SplittableRandom(~seed));
  }

  // Settings

  /** Changes the engine settings of processes that start from now on. */
  public Simulation config(UnaryOperator<SwimConfigBuilder> change) {
    defaults.config = change.apply(defaults.config.toBuilder()).build();
    return this;
  }

  /** Sets the link of every path that has no link of its own. */
  public Simulation links(Link link) {
    paths.all(link);
    return this;
  }

  /** Sets the zones of processes that start from now on, and the links between them. */
  public Simulation topology(Topology topology) {
    defaults.zones(topology);
    paths.topology(topology);
    return this;
  }

  /** Sets the initial state of processes that start from now on; it is empty by default. */
  public Simulation initialState(Map<String, String> announced) {
    defaults.state = announced;
    return this;
  }

  /** Sets how many of the first processes are seeds; 3 by default. */
  public Simulation seeds(int count) {
    defaults.seedCount = count;
    return this;
  }

  /** Sets the only name or address where processes that start from now on ask to join. */
  public Simulation seed(Seed only) {
    defaults.onlySeed = only;
    return this;
  }

  /** Sets how the signers of processes are made from now on. */
  public Simulation signing(Function<NodeSpec, Signer> maker) {
    world.signers(maker);
    return this;
  }

  /** Lets all processes sign from now on, each with its own key, which ends with it. */
  public Simulation signing() {
    return signing(spec -> SimSigner.of(spec.id() + ", process " + ++keysMade));
  }

  /** Encrypts the datagrams of processes that start from now on; streams stay as they are. */
  public Simulation sealing(Keyring keys) {
    world.keyring(keys);
    return config(numbers -> numbers.datagramOverhead(PacketCipher.OVERHEAD));
  }

  /** Returns the number of sessions in which datagrams were encrypted. */
  public int sessions() {
    return world.encryptedDatagrams().sessions();
  }

  /**
   * Checks every n-th process fully, and the others lightly, for worlds of thousands. By default
   * every process is checked fully.
   */
  public Simulation watchFullyOneIn(int share) {
    world.watchFullyOneIn(share);
    return this;
  }

  /**
   * Allows false accusations from now on, also in the name of others. Records of members must still
   * have only what the members said themselves.
   */
  public Simulation allowFalseAccusations() {
    world.historyOfMembers().allowFalseAccusations();
    return this;
  }

  /** Allows views to have this member, which another node has invented. */
  public Simulation allowInventedMember(Member member) {
    world.historyOfMembers().addOwnRecord(SwimConfig.lan().cluster(), member, new SwimStats());
    return this;
  }

  /** Returns what must hold in this world in addition to the rules that always hold. */
  public Guarantees guarantees() {
    return world.worldGuarantees();
  }

  /** Starts this many more processes. */
  public Simulation nodes(int count) {
    for (int i = 0; i < count; i++) {
      add();
    }
    return this;
  }

  /**
   * Starts this many processes that know each other already. The world must be empty. This takes
   * one probe interval, so that the processes do not probe at the same time.
   */
  public Simulation assembled(int count) {
    Assembly.of(world, defaults, count, this::runTo);
    return this;
  }

  /** Sets whether each process keeps the events that it publishes, which it does by default. */
  public Simulation keepEvents(boolean keep) {
    world.keepEvents(keep);
    return this;
  }

  /** Gives each process that starts from now on a further extension. */
  public Simulation extending(BiFunction<NodeId, ExtensionHost, Extension> extension) {
    world.extensions.add(extension);
    return this;
  }

  /** Adds a listener for all events from now on. */
  public Simulation listen(Listener listener) {
    world.listen(listener);
    return this;
  }

  // Processes

  /** Starts one more process. */
  public SimNode add() {
    return start(spec(slots.count()));
  }

  /** Starts a process in a new slot. */
  public SimNode start(NodeSpec spec) {
    SimNode node = world.process(spec);
    slots.add(node);
    node.begin();
    return node;
  }

  /** Returns the settings with which {@link #nodes} starts number {@code index}, counted from 0. */
  public NodeSpec spec(int index) {
    return defaults.spec(index);
  }

  /** Returns the address of number {@code index}, counted from 0. */
  public static InetSocketAddress address(int index) {
    return Machines.address(index);
  }

  /** Returns the current process in a slot, counted from 0. */
  public SimNode node(int index) {
    return slots.get(index);
  }

  /** Returns the processes in all slots, running or not. */
  public List<SimNode> nodes() {
    return slots.all();
  }

  /** Returns the processes that run and do not leave, including paused ones. */
  public List<SimNode> running() {
    return slots.running();
  }

  // Faults

  /** Returns all faults that can be ended, and more. */
  public Faults faults() {
    return faults;
  }

  /** Restarts these members, each at a random moment within this time. */
  public void restartAll(Collection<SimNode> nodes, Duration within) {
    for (SimNode node : nodes) {
      int slot = slots.of(node);
      queue.after(choices.nextLong(within.toNanos()), () -> restart(slots.get(slot)));
    }
  }

  /** Pauses a process (SIGSTOP); its kernel goes on. */
  public void pause(SimNode node) {
    world.trace('z', node);
    node.loop().pause();
  }

  /** Continues a process (SIGCONT): it handles all waiting input at once, with late timers. */
  public void resume(SimNode node) {
    if (node.isRunning() && node.isPaused()) {
      world.trace('z', node);
      node.loop().resume();
    }
  }

  /** Pauses a process for this time. */
  public void pause(SimNode node, Duration time) {
    pause(node);
    queue.after(time.toNanos(), () -> resume(node));
  }

  /** Kills a process (kill -9). Its kernel closes the streams and refuses new ones. */
  public void crash(SimNode node) {
    world.trace('z', node);
    node.end();
    world.network().kill(node.sockets());
  }

  /** Ends a process normally. For others it looks like a crash; messages already sent arrive. */
  public void stop(SimNode node) {
    crash(node);
  }

  /** Takes the power from a machine: its address does not answer. */
  public void silence(SimNode node) {
    world.trace('z', node);
    node.end();
    world.network().powerOff(node.sockets());
  }

  /** Starts the same member again, at the same address; it is killed first if it still runs. */
  public SimNode restart(SimNode node) {
    return replace(node, node.spec());
  }

  /** Puts another process into the slot of this one, which is killed first if it still runs. */
  public SimNode replace(SimNode node, NodeSpec spec) {
    int slot = slots.of(node);
    if (node.isRunning()) {
      crash(node);
    }
    SimNode successor = world.process(spec);
    slots.set(slot, successor);
    successor.begin();
    return successor;
  }

  // The network

  /** Returns the paths between the machines. */
  public Paths paths() {
    return paths;
  }

  /** Separates the processes into islands. A process on none of them belongs to the first. */
  @SafeVarargs
  public final void partition(List<SimNode>... islands) {
    List<List<InetSocketAddress>> parts = new ArrayList<>();
    for (List<SimNode> island : islands) {
      parts.add(addresses(island));
    }
    paths.partition(parts);
  }

  /** Ends every cut. */
  public void heal() {
    paths.heal();
  }

  /** Returns the addresses where these listen. */
  public static List<InetSocketAddress> addresses(List<SimNode> nodes) {
    List<InetSocketAddress> addresses = new ArrayList<>();
    for (SimNode node : nodes) {
      addresses.add(node.address());
    }
    return addresses;
  }

  /** Sets the addresses to which a name resolves from now on; none if empty. */
  public void dns(String name, List<InetAddress> addresses) {
    world.dns().set(name, addresses);
  }

  /** Returns how often all nodes together have looked a seed up. */
  public long lookUps() {
    return world.lookUps();
  }

  // Time

  /** Returns the time since the start of the world. */
  public Duration time() {
    return Duration.ofNanos(queue.now());
  }

  /** Returns the random numbers for the choices of a scenario. */
  public RandomGenerator random() {
    return choices;
  }

  /** Runs an action after this time. */
  public void after(Duration time, Runnable action) {
    queue.after(time.toNanos(), action);
  }

  /** Lets this much time pass. */
  public Simulation run(Duration time) {
    runTo(queue.now() + time.toNanos());
    return this;
  }

  /**
   * Lets time pass until a condition holds, which is checked every 10 ms.
   *
   * @return the time it took
   * @throws Violation if it does not hold in time
   */
  public Duration runUntil(String what, BooleanSupplier condition, Duration limit) {
    long begun = queue.now();
    long end = begun + limit.toNanos();
    while (!condition.getAsBoolean()) {
      if (queue.now() >= end) {
        throw new Violation(describe("not within " + limit + ": " + what));
      }
      runTo(Math.min(end, queue.now() + TICK_NANOS));
    }
    return Duration.ofNanos(queue.now() - begun);
  }

  /** Lets time pass until all running processes see exactly each other and agree. */
  public Duration runUntilConverged(Duration limit) {
    Duration taken = runUntil("one view", this::converged, limit);
    for (SimNode node : running()) {
      node.checkWholeView();
    }
    return taken;
  }

  private void runTo(long end) {
    try {
      queue.run(end);
    } catch (RuntimeException | AssertionError e) {
      throw new Violation(describe(String.valueOf(e.getMessage())), e);
    }
  }

  // Results

  /** Returns whether all running processes see exactly each other, and agree on all records. */
  public boolean converged() {
    return converged(running());
  }

  /** Returns whether these see exactly each other, and agree on all records. */
  public static boolean converged(List<SimNode> group) {
    return Agreement.among(group);
  }

  /** Returns the running processes that were declared dead, with the observers. */
  public List<FalseDeath> falseDeaths() {
    return world.falseDeaths();
  }

  /** Returns the number of steps so far: packets that arrived, timers and the like. */
  public long steps() {
    return queue.done();
  }

  /** Returns the hash of everything that has happened so far. */
  public String traceHash() {
    return world.traceHash();
  }

  /** Returns the rare events so far, of running and ended processes. */
  RareEventCounts rareEventCounts() {
    RareEventCounts all = new RareEventCounts();
    all.add(world.rareEventCounts());
    for (SimNode node : nodes()) {
      if (node.isRunning()) {
        node.countInto(all);
      }
    }
    return all;
  }

  /**
   * Returns a message with the time, the errors in views, and the command that replays this run.
   */
  public String describe(String what) {
    StringBuilder text = new StringBuilder(what);
    text.append("\nat ").append(time()).append(", seed ").append(seed).append('\n');
    Agreement.describe(nodes(), running(), text);
    return text.append(replay).toString();
  }
}
