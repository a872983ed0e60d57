package io.gossip.sim;

import io.gossip.crypto.Keyring;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.NodeId;
import io.gossip.swim.Seed;
import io.gossip.swim.Sharing;
import io.gossip.swim.Signer;
import io.gossip.swim.extension.Extension;
import io.gossip.swim.extension.ExtensionHost;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The environment of a process: time, the network, host names, and the checks that record what it
 * does.
 */
final class SimWorld {
  private static final long EPOCH_MILLIS = 1_767_225_600_000L;
  private static final long LOOK_UP_NANOS = 2_000_000L;

  private final SplittableRandom root;
  private final EventQueue queue = new EventQueue();
  private final Machines machines = new Machines();
  private final Paths paths = new Paths(machines);
  private final Network network;
  private final Dns dns = new Dns();
  private final Slots slots = new Slots();
  private final Trace trace = new Trace();
  private final MemberHistory memberHistory = new MemberHistory();
  private final Sharing sharing = new SharedRecords();
  private @Nullable Function<NodeSpec, Signer> signers;
  private @Nullable Keyring keyring;
  private final SealedDatagramLog encryptedDatagrams = new SealedDatagramLog();
  private final Guarantees guarantees = new Guarantees();
  private final RareEventCounts rareEvents = new RareEventCounts();
  private final List<Simulation.Listener> listeners = new ArrayList<>();
  private final List<FalseDeath> falseDeaths = new ArrayList<>();
  final MessageLedger ledger = new MessageLedger();
  final WriteLedger writes = new WriteLedger();
  final Environments environments = new Environments();
  final List<BiFunction<NodeId, ExtensionHost, Extension>> extensions = new ArrayList<>();
  final Map<String, SimDirectory> directories = new LinkedHashMap<>();
  private int fullWatchShare = 1;
  private boolean keepsEvents = true;
  private int started;
  private long lookUps;

  SimWorld(long seed) {
    root = new SplittableRandom(seed);
    network = new Network(queue, root.split(), machines, paths);
  }

  RandomGenerator split() {
    return root.split();
  }

  // Time

  EventQueue queue() {
    return queue;
  }

  long now() {
    return queue.now();
  }

  /** Returns the time of a correct wall clock. */
  long wallMillis() {
    return EPOCH_MILLIS + queue.now() / 1_000_000;
  }

  // Network and slots

  Paths paths() {
    return paths;
  }

  Network network() {
    return network;
  }

  Dns dns() {
    return dns;
  }

  Slots slots() {
    return slots;
  }

  /** Creates a process, which does not start yet. */
  SimNode process(NodeSpec spec) {
    paths.zone(spec.zone(), List.of(spec.address()));
    return new SimNode(this, started++, spec, wallMillis() + spec.clockOffset().toMillis());
  }

  long lookUps() {
    return lookUps;
  }

  void resolve(SimNode node, Seed wanted) {
    lookUps++;
    List<InetSocketAddress> found = lookUp(wanted);
    queue.after(LOOK_UP_NANOS, () -> node.sockets().offer(new Input.Resolved(wanted, found)));
  }

  List<InetSocketAddress> lookUp(Seed wanted) {
    List<InetSocketAddress> found = new ArrayList<>();
    for (InetAddress address : dns.lookUp(wanted.host())) {
      found.add(new InetSocketAddress(address, wanted.port()));
    }
    return found;
  }

  // Signatures, encryption, records and checks

  /** Sets how the signers of processes are made from now on. */
  void signers(Function<NodeSpec, Signer> maker) {
    signers = maker;
  }

  /** Returns the signer of a process; {@code null} if it does not sign. */
  @Nullable Signer signer(NodeSpec spec) {
    return signers == null ? null : signers.apply(spec);
  }

  /** Encrypts the datagrams of processes that start from now on with these keys. */
  void keyring(Keyring ring) {
    keyring = ring;
  }

  /** Returns the cipher of a new process; {@code null} if it does not use encryption. */
  @Nullable SimCipher seal(SimNode node) {
    return keyring == null ? null : new SimCipher(this, node, keyring);
  }

  SealedDatagramLog encryptedDatagrams() {
    return encryptedDatagrams;
  }

  Sharing sharing() {
    return sharing;
  }

  MemberHistory historyOfMembers() {
    return memberHistory;
  }

  RareEventCounts rareEventCounts() {
    return rareEvents;
  }

  Guarantees worldGuarantees() {
    return guarantees;
  }

  void watchFullyOneIn(int share) {
    fullWatchShare = share;
  }

  boolean watchesFully(int number) {
    return number % fullWatchShare == 0;
  }

  void keepEvents(boolean keep) {
    keepsEvents = keep;
  }

  boolean keepsEvents() {
    return keepsEvents;
  }

  void listen(Simulation.Listener listener) {
    listeners.add(listener);
  }

  List<FalseDeath> falseDeaths() {
    return Collections.unmodifiableList(falseDeaths);
  }

  void published(SimNode observer, MembershipEvent event) {
    environments.check(observer.spec(), event.member());
    if (event instanceof MembershipEvent.Failed failed) {
      SimNode victim = slots.runningAs(failed.member());
      if (victim != null) {
        falseDeaths.add(new FalseDeath(Duration.ofNanos(now()), observer, victim));
        if (guarantees.forbidsFalseDeaths()) {
          throw new Violation(
              (victim.isLeaving() ? "S5: " : "S4: ") + observer + " declares " + victim + " dead");
        }
      }
    }
    for (Simulation.Listener listener : listeners) {
      listener.published(observer, event);
    }
  }

  /** Adds a change of the world to the trace. */
  void trace() {
    trace.add('Z', now(), -1);
  }

  /** Adds something that happened to a process to the trace. */
  void trace(char kind, SimNode node) {
    trace.add(kind, now(), node.number());
  }

  void trace(char kind, SimNode node, long what, long more) {
    trace.add(kind, now(), node.number(), what, more);
  }

  void trace(char kind, SimNode node, ByteBuffer what) {
    trace.add(kind, now(), node.number(), what);
  }

  String traceHash() {
    return trace.hash();
  }
}
