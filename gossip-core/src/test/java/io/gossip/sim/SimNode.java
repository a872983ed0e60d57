package io.gossip.sim;

import io.gossip.addon.numbers.protocol.NumberRounds;
import io.gossip.addon.table.protocol.Tables;
import io.gossip.crypto.Keyring;
import io.gossip.crypto.PacketStats;
import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.NodeId;
import io.gossip.membership.Problem;
import io.gossip.membership.TrailEntry;
import io.gossip.swim.Merge;
import io.gossip.swim.Signer;
import io.gossip.swim.SwimLoad;
import io.gossip.swim.SwimReport;
import io.gossip.swim.SwimStats;
import io.gossip.swim.engine.Swim;
import io.gossip.wire.Protocol;
import io.gossip.wire.TableName;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A simulated process: a real state machine, the sockets that its kernel keeps for it, and the
 * event loop between them.
 */
public final class SimNode {

  private static final long CHECK_NANOS = 1_000_000_000L;

  final Tables tables;

  private final SimWorld world;
  private final int number;
  private final Sockets sockets;
  private final SimOutput output;
  private final @Nullable Signer signer;
  private final Swim swim;
  private final Loop loop;
  private final SimMessages messages;
  private final SimTable settings;
  private final SimTable revocations;
  private final SimNumbers numbers;
  private final SimRegistry registry;
  private final @Nullable SimCipher cipher;
  private final List<Published> events = new ArrayList<>();
  private final Set<InetSocketAddress> misconductSources = new LinkedHashSet<>();
  private final List<Merge> merges = new ArrayList<>();
  private NodeSpec spec;
  private int slot = -1;
  private boolean running = true;

  SimNode(SimWorld world, int number, NodeSpec spec, long generation) {
    this.world = world;
    this.number = number;
    this.spec = spec;
    Member self =
        new Member(
            spec.id(),
            generation,
            0,
            MemberStatus.ALIVE,
            spec.address(),
            spec.zone(),
            Protocol.RANGE,
            0,
            Collections.unmodifiableMap(new TreeMap<>(spec.state())));
    sockets = world.network().listen(spec.address(), this::wake);
    Bounds bounds = new Bounds(spec.id(), spec.config(), world.worldGuarantees().bytesPerSecond());
    cipher = world.seal(this);
    output = new SimOutput(world, this, sockets, bounds, cipher);
    signer = world.signer(spec);
    swim =
        new Swim(self, spec.config(), spec.seeds(), world.split(), output, world.sharing(), signer);
    messages = new SimMessages(world, this, swim);
    settings = new SimTable(world, this, TableName.SETTINGS);
    revocations = new SimTable(world, this, TableName.REVOCATIONS);
    numbers = new SimNumbers(world, this);
    tables =
        swim.extend(
            host -> new Tables(host, name -> name == TableName.SETTINGS ? settings : revocations));
    swim.extend(host -> new NumberRounds(host, numbers));
    world.extensions.forEach(each -> swim.extend(host -> each.apply(spec.id(), host)));
    registry = new SimRegistry(world, this, swim);
    SimDirectory directory = world.directories.get(spec.environment());
    if (directory != null) {
      directory.connect(this, swim);
    }
    loop = new Loop(world, this, swim, sockets, bounds, cipher);
    world
        .historyOfMembers()
        .addOwnRecord(spec.config().cluster(), swim.membership().self(), swim.stats());
    world.environments.add(spec, swim.membership().self());
  }

  private void wake() {
    loop.wake();
  }

  // Properties and state

  /** Returns its id. */
  public NodeId id() {
    return spec.id();
  }

  /** Returns its settings. */
  public NodeSpec spec() {
    return spec;
  }

  /** Returns the address where it listens. */
  public InetSocketAddress address() {
    return spec.address();
  }

  /** Returns its view. */
  public Membership view() {
    return swim.membership();
  }

  /** Returns its own record. */
  public Member self() {
    return view().self();
  }

  /** Returns its signer; {@code null} if it does not sign. */
  public @Nullable Signer signer() {
    return signer;
  }

  /** Returns its phase, such as joining or leaving. */
  public SwimReport.Phase phase() {
    return swim.phase();
  }

  /** Returns whether it is a seed, and knows no other member. */
  public boolean isSeedAlone() {
    return view().members().size() == 1 && swim.isSeed();
  }

  /** Returns whether it has begun to leave. */
  public boolean isLeaving() {
    return phase() == SwimReport.Phase.LEAVING || phase() == SwimReport.Phase.LEFT;
  }

  /** Returns its report about itself. */
  public SwimReport report() {
    return swim.report(loop.localNow());
  }

  /** Returns its evidence trail of another member. */
  public List<TrailEntry> trail(SimNode other) {
    return swim.trail(world.now(), other.id());
  }

  /** Returns its counters. */
  public SwimStats stats() {
    return swim.stats();
  }

  /** Returns the number of things that it holds now. */
  public SwimLoad load() {
    return swim.load();
  }

  /** Returns whether it has found that large datagrams do not arrive. */
  public boolean hasNarrowPaths() {
    return report().narrowPaths() > 0;
  }

  /** Returns what is wrong at it. Call it about once a second. */
  public List<Problem> problems() {
    return swim.problems(loop.localNow());
  }

  /** Returns how many members have confirmed that it leaves. */
  public int leaveConfirmed() {
    return swim.leaveConfirmed();
  }

  /** Returns the addresses from which it received statements that members must not make. */
  public Set<InetSocketAddress> misconductSources() {
    return misconductSources;
  }

  void addMisconductSource(InetSocketAddress source) {
    misconductSources.add(source);
  }

  /** Returns the merges that it has reported. */
  public List<Merge> merges() {
    return merges;
  }

  /** Returns whether it has been neither killed nor stopped. */
  public boolean isRunning() {
    return running;
  }

  /** Returns whether it is paused. */
  public boolean isPaused() {
    return loop.isPaused();
  }

  /** Returns the number of its open streams. */
  public int streams() {
    return sockets.streams();
  }

  /** Returns all events that it has published. */
  public List<Published> events() {
    return Collections.unmodifiableList(events);
  }

  /** Returns the events of this kind about a member, in order. */
  public <E extends MembershipEvent> List<E> events(Class<E> kind, SimNode about) {
    List<E> found = new ArrayList<>();
    for (Published published : events) {
      if (kind.isInstance(published.event())
          && published.event().member().id().equals(about.id())) {
        found.add(kind.cast(published.event()));
      }
    }
    return found;
  }

  /**
   * Returns how it sees another process; {@code null} if it has no record of its current
   * generation.
   */
  public @Nullable MemberStatus status(SimNode other) {
    Member record = record(other.id());
    return record != null && record.generation() == other.self().generation()
        ? record.status()
        : null;
  }

  /** Returns its record of this id, active or departed. */
  public @Nullable Member record(NodeId name) {
    Member active = view().find(name).orElse(null);
    if (active != null) {
      return active;
    }
    for (Member departed : view().departed()) {
      if (departed.id().equals(name)) {
        return departed;
      }
    }
    return null;
  }

  /** Returns the state of another member as it knows it; empty if it does not know the member. */
  public Map<String, String> stateOf(SimNode other) {
    Member record = record(other.id());
    return record == null ? Map.of() : record.state();
  }

  /** Returns whether it sees another process as ALIVE. */
  public boolean sees(SimNode other) {
    return status(other) == MemberStatus.ALIVE;
  }

  @Override
  public String toString() {
    return id() + (running ? isPaused() ? " (paused)" : "" : " (gone)");
  }

  // Calls of its application

  /** Returns what it publishes and receives. */
  public SimMessages messages() {
    return messages;
  }

  /** Returns its settings of the cluster. */
  public SimTable settings() {
    return settings;
  }

  /** Returns its revocations. */
  public SimTable revocations() {
    return revocations;
  }

  /** Returns its leases and statuses. */
  public SimRegistry registry() {
    return registry;
  }

  /** Returns its numbers. */
  public SimNumbers numbers() {
    return numbers;
  }

  /** Writes a key of its state. */
  public void put(String key, String value) {
    update(Map.of(key, value));
  }

  /** Removes a key of its state. */
  public void removeKey(String key) {
    update(Collections.singletonMap(key, null));
  }

  /** Changes its state; {@code null} removes a key. */
  public void update(Map<String, @Nullable String> changes) {
    call("update", (machine, now) -> machine.update(now, changes));
  }

  /** Starts to measure how far its state has spread. */
  public void spread() {
    call("spread", (machine, now) -> machine.spread(now));
  }

  /** Returns whether the last of these measurements is still running. */
  public boolean isSpreading() {
    return swim.isSpreading();
  }

  /** Returns how many members are known to have the state. */
  public int spreadConfirmed() {
    return swim.spreadConfirmed();
  }

  /** Changes its key ring. It must use encryption. */
  public void keyring(Keyring keys) {
    requireCipher().keyring(keys);
  }

  /** Returns the statistics of its encrypted datagrams. It must use encryption. */
  public PacketStats sealStats() {
    return requireCipher().stats();
  }

  private SimCipher requireCipher() {
    if (cipher == null) {
      throw new IllegalStateException(this + " does not use encryption");
    }
    return cipher;
  }

  /** Lets it leave the cluster. */
  public void leave() {
    call("leave", Swim::leave);
  }

  /** Reports that a member could not be reached. */
  public void reportFailure(NodeId member) {
    call("reportFailure", (machine, now) -> machine.reportFailure(now, member));
  }

  /** Lets it forget a departed member. */
  public void forget(NodeId member) {
    call("forget", (machine, now) -> machine.forget(now, member));
  }

  /** Lets it ask the seeds again. */
  public void rejoin() {
    call("rejoin", Swim::rejoin);
  }

  void call(String what, Input.Action action) {
    if (!running) {
      throw new IllegalStateException(this + " is not running");
    }
    offer(new Input.Call(what, action));
  }

  void offer(Input input) {
    sockets.offer(input);
  }

  // Methods for the simulation

  void begin() {
    loop.begin();
  }

  /** Adds its counters to the rare events of the world. */
  void countInto(RareEventCounts rareEvents) {
    rareEvents.counted(self(), phase(), stats());
  }

  /** Checks every record of its view, also if it has only light checks. */
  void checkWholeView() {
    loop.checkWholeView();
  }

  Loop loop() {
    return loop;
  }

  /**
   * Sets whether messages are held after they were received and before they are sent, while timers
   * run.
   */
  void block(boolean held) {
    output.block(held);
    loop.block(held);
  }

  /** Changes the clock of its machine, which the process notices within a second. */
  void jumpWallClock(Duration ahead) {
    spec = spec.withClockOffset(spec.clockOffset().plus(ahead));
    atNextCheck(() -> call("clockSet", (machine, now) -> machine.clockSet(now, wallMillis())));
  }

  long wallMillis() {
    return world.wallMillis() + spec.clockOffset().toMillis();
  }

  /** Changes its address, which the process notices within a second. */
  void movedTo(InetSocketAddress address) {
    spec = spec.at(address);
    atNextCheck(() -> {
      if (spec.address().equals(address)) {
        call("moved", (machine, now) -> machine.moved(now, address));
      }
    });
  }

  /** Runs an action when the process checks its machine the next time, if it still runs then. */
  private void atNextCheck(Runnable action) {
    world
        .queue()
        .after(
            CHECK_NANOS,
            () -> {
              if (running) {
                action.run();
              }
            });
  }

  void end() {
    running = false;
    countInto(world.rareEventCounts());
    loop.end();
    output.end();
  }

  SimOutput output() {
    return output;
  }

  Sockets sockets() {
    return sockets;
  }

  int number() {
    return number;
  }

  /** Returns its slot; -1 as long as it has none. */
  int slot() {
    return slot;
  }

  void slot(int place) {
    slot = place;
  }

  /** Records an event that its state machine publishes. */
  void published(MembershipEvent event) {
    if (world.keepsEvents()) {
      events.add(new Published(Duration.ofNanos(world.now()), event));
    }
    loop.published(event);
    world.published(this, event);
  }
}
