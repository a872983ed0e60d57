package io.gossip;

import io.gossip.crypto.Key;
import io.gossip.crypto.Keyring;
import io.gossip.internal.delivery.EventDispatcher;
import io.gossip.internal.delivery.Mailbox;
import io.gossip.internal.run.AddOn;
import io.gossip.internal.run.BroadcastProgress;
import io.gossip.internal.run.NodeParts;
import io.gossip.internal.run.RunSettings;
import io.gossip.internal.run.Shell;
import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.membership.NodeId;
import io.gossip.membership.Problem;
import io.gossip.membership.TrailEntry;
import io.gossip.netty.Protection;
import io.gossip.netty.ShellStartException;
import io.gossip.netty.ShellStats;
import io.gossip.netty.Signing;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimReport;
import io.gossip.swim.SwimStats;
import io.gossip.wire.Protocol;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A node of a gossip cluster: it finds the other members, notices which of them fail, and shares
 * its own state with them. Thread-safe.
 *
 * <pre>{@code
 * GossipNode node = GossipNode.builder().cluster("shop").seeds("10.0.0.1", "10.0.0.2")
 *     .encryption(Encryption.with(Keyring.of(Key.ofBase64(key))))
 *     .build();
 * node.subscribe((event, view) -> log.info("{}", event));
 * node.start();
 * node.put("role", "stock");
 * node.joined().toCompletableFuture().get(10, TimeUnit.SECONDS); // unless it is the first node
 * node.members().members().forEach(System.out::println);
 * node.close();
 * }</pre>
 *
 * <p>Its threads do not keep the JVM alive. Call {@link #close} before the process ends, for
 * example in a shutdown hook; otherwise the others take the end for a crash.
 */
public final class GossipNode implements AutoCloseable {

  /** The default port, for UDP and TCP: 7946, as in memberlist. */
  public static final int DEFAULT_PORT = 7946;

  private static final long STOP_NANOS = TimeUnit.SECONDS.toNanos(4);
  private static final long LISTENERS_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final SpreadResult NOBODY = new SpreadResult(0, 0, Duration.ZERO);

  private final ShellStats shellStats = new ShellStats();
  private final EventDispatcher dispatcher;
  private final OwnState state;
  private final Protection protection;
  private final AddOns addOns;
  private final NodeParts parts;

  /** Held during a start or a stop. The I/O thread never waits for it. */
  private final ReentrantLock lifecycle = new ReentrantLock();

  private volatile RunSettings settings;
  private volatile @Nullable Shell shell;
  private volatile Runs runs = Runs.NONE;
  private volatile CompletableFuture<Membership> joined = new CompletableFuture<>();
  private volatile boolean closed;
  private volatile boolean isWoundDown;

  /** How long the stop of this run may still wait for listeners. */
  private volatile long listenersNanos;

  GossipNode(GossipNodeBuilder builder) {
    this.protection = BuilderValues.protection(builder);
    SwimConfig swim = BuilderValues.swim(builder);
    this.state = new OwnState(builder.state);
    this.settings = BuilderValues.run(builder, swim, state.current());
    this.dispatcher =
        new EventDispatcher(
            "gossip-" + settings.id() + "-events-",
            builder.eventQueueCapacity,
            shellStats,
            BuilderValues.unstarted(settings));
    this.addOns = new AddOns(builder, settings, state, dispatcher, protection, shellStats);
    this.parts = new NodeParts(dispatcher, protection, shellStats, addOns.all);
  }

  /** Returns a builder with default settings. */
  public static GossipNodeBuilder builder() {
    return new GossipNodeBuilder();
  }

  /**
   * Begins to listen and to join the cluster, without waiting for the join. Does nothing if
   * running. After {@link #stop} it starts again with the same id and state, as a new generation.
   *
   * @throws PortInUseException if the port is in use
   * @throws GossipStartException if it cannot listen for another reason, or has no address to
   *     announce
   * @throws IllegalStateException if it has been closed
   */
  public void start() {
    lifecycle.lock();
    try {
      if (closed) {
        throw new IllegalStateException("node " + id() + " has been closed");
      }
      if (!isRunning()) {
        halt();
        startRun();
      }
    } finally {
      lifecycle.unlock();
    }
  }

  private void startRun() {
    if (joined.isDone()) {
      joined = new CompletableFuture<>();
    }
    isWoundDown = false;
    listenersNanos = LISTENERS_NANOS;
    addOns.all.forEach(AddOn::prepare);
    dispatcher.open();
    try {
      Map<String, String> initial = state.current();
      adopt(Shell.start(settings.run(nextGeneration(), initial), parts, this::replace), initial);
    } catch (ShellStartException e) {
      throw cannotStart(e);
    } finally {
      if (shell == null) {
        dispatcher.close(0);
      }
    }
  }

  /** Starts a new run in place of one that an error has ended, unless the node leaves or stops. */
  private void replace(Shell failed) {
    lifecycle.lock();
    try {
      if (shell == failed) {
        failed.release();
        if (!closed && !failed.isLeaving()) {
          Map<String, String> initial = state.current();
          adopt(failed.replacement(nextGeneration(), initial, this::replace), initial);
          if (isWoundDown) {
            addOns.all.forEach(AddOn::windDown);
          }
        }
      }
    } catch (ShellStartException e) {
      throw cannotStart(e);
    } finally {
      lifecycle.unlock();
    }
  }

  private long nextGeneration() {
    return Math.max(System.currentTimeMillis(), members().self().generation() + 1);
  }

  private void adopt(Shell started, Map<String, String> initial) {
    shell = started;
    try {
      runs = runs.next(started.driver.swimStats());
      started.driver.joined().thenAcceptAsync(joined::complete, dispatcher::execute);
      state.attach(started.driver, initial);
    } catch (OutOfMemoryError e) {
      started.fail(e); // it is replaced in turn
    }
  }

  private GossipStartException cannotStart(ShellStartException e) {
    return e.isPortInUse()
        ? new PortInUseException(settings.bindPort(), settings.portAttempts(), e)
        : new GossipStartException("Gossip node " + id() + " cannot start: " + e.getMessage(), e);
  }

  /**
   * Returns whether the node has been started, and neither stopped nor closed since then. After an
   * error such as {@link OutOfMemoryError} it is {@code false} until the node has started again by
   * itself; {@link #problems} then says why.
   */
  public boolean isRunning() {
    return running() != null;
  }

  private @Nullable Shell running() {
    Shell current = shell;
    return current == null || current.hasFailed() ? null : current;
  }

  /** Returns this node's id. */
  public NodeId id() {
    return settings.id();
  }

  /** Returns the name of this node's cluster. */
  public String cluster() {
    return settings.swim().cluster();
  }

  /**
   * Gives the node another id and another signing key from its next start on. For processes that
   * are copies of one process, such as those restored from a checkpoint.
   *
   * @throws IllegalStateException if the node is running
   */
  public void rename(NodeId id, @Nullable Signing signing) {
    lifecycle.lock();
    try {
      if (shell != null) {
        throw new IllegalStateException("node " + id() + " is running; stop it first");
      }
      protection.signing(signing);
      settings = settings.named(id);
    } finally {
      lifecycle.unlock();
    }
  }

  /**
   * Returns the latest view. Never blocks; costs one volatile read. Before the first start it
   * contains only this node; after a stop it is the last view of that run.
   */
  public Membership members() {
    return dispatcher.view();
  }

  /**
   * Returns {@code null} unless the view may be old, because this process has just been paused for
   * over five seconds. The result then completes when another member has shown the same view, or
   * after three seconds.
   */
  public @Nullable CompletionStage<Void> catchingUp() {
    Shell running = running();
    CompletableFuture<Void> end = running == null ? null : running.driver.whenCaughtUp();
    return end == null || end.isDone() ? null : end.minimalCompletionStage();
  }

  /** Completes with the view once another member has been heard; never, if there is none. */
  public CompletionStage<Membership> joined() {
    return joined.minimalCompletionStage();
  }

  /**
   * Returns up to {@code count} active members other than this one, each equally likely to be
   * chosen (a peer sampling service).
   */
  public List<Member> sample(int count) {
    return members().sample(count, ThreadLocalRandom.current());
  }

  /** Calls the listener for each event from now on, also after a stop and a new start. */
  public Subscription subscribe(MembershipListener listener) {
    Mailbox mailbox =
        dispatcher.subscribe(listener.getClass(), listener::onEvent, listener::onResync);
    return () -> dispatcher.unsubscribe(mailbox);
  }

  /**
   * Keeps events and messages for listeners that subscribe later, until the result is closed. Such
   * a listener first gets what was kept, as if it had subscribed now and been slow.
   */
  public Subscription keepEvents() {
    keep(true);
    return () -> keep(false);
  }

  private void keep(boolean keeps) {
    addOns.all.forEach(addOn -> addOn.keep(keeps));
    dispatcher.keepEvents(keeps);
  }

  /** Returns where this node publishes messages to all members, and receives theirs. */
  public Messages messages() {
    return new NodeMessages(addOns.messages);
  }

  /** Returns the settings that all members hold together. */
  public Settings settings() {
    return new NodeSettings(addOns.settings);
  }

  /** Returns the numbers of this node and of the other members. */
  public Numbers numbers() {
    return new NodeNumbers(addOns.numbers, this);
  }

  /** Returns the processes that have registered without being members. */
  public Leases leases() {
    return new Leases(addOns.leases);
  }

  /** Returns the way to set the status of another member. */
  public StatusRequests statusRequests() {
    return new StatusRequests(addOns.statuses);
  }

  /** Returns the members and certificates that must not serve. */
  public Revocations revocations() {
    return new NodeRevocations(addOns.revocations, state);
  }

  /** Returns how many events wait for the slowest listener; at most the capacity of its queue. */
  public int eventsWaiting() {
    return dispatcher.waiting();
  }

  /**
   * Sets one key of this node's state; see {@link #update}.
   *
   * @throws IllegalArgumentException if the state would exceed a limit
   */
  public void put(String key, String value) {
    update(Map.of(key, value));
  }

  /** Removes one key of this node's state. */
  public void remove(String key) {
    update(Collections.singletonMap(key, null));
  }

  /**
   * Changes this node's state and tells the others at once. Can be called before the start.
   *
   * @param changes new values by key; {@code null} removes the key
   * @throws IllegalArgumentException if the state would exceed a limit (64 keys, 128 bytes a key, 1
   *     KiB a value, 8 KiB in all); then nothing is changed
   */
  public void update(Map<String, @Nullable String> changes) {
    state.change(changes);
  }

  /** Returns this node's state as it was last set. */
  public Map<String, String> state() {
    return state.current();
  }

  /** Reports that a call to a member failed; the node probes it at once. Never blocks. */
  public void reportFailure(NodeId id) {
    Shell running = running();
    if (running != null) {
      running.reportFailure(id);
    }
  }

  /** Forgets a member that failed or left: the node no longer shows it or tries to reach it. */
  public void forget(NodeId id) {
    Shell running = shell;
    if (running != null) {
      running.driver.forget(id);
    }
  }

  /** Asks the seeds again, now, to take this node into the cluster. */
  public void rejoin() {
    Shell running = shell;
    if (running != null) {
      running.driver.rejoin();
    }
  }

  /** Returns the phase of this node; {@link SwimReport.Phase#LEFT} when it is not running. */
  public SwimReport.Phase phase() {
    Shell running = running();
    return running == null ? SwimReport.Phase.LEFT : running.driver.phase();
  }

  /**
   * Returns whether this node knows no other member, and is a seed: it is among its own seeds, a
   * source lists it, or it has no seeds. It may then be the first member of its cluster.
   */
  public boolean isSeedAlone() {
    Shell running = running();
    return running != null && running.driver.isSeedAlone();
  }

  /**
   * Returns whether a member has accepted this node, and is still sending its list of members.
   * Meanwhile {@link #members()} may lack most of the cluster.
   */
  public boolean isFetchingMembers() {
    Shell running = running();
    return running != null && running.driver.isFetchingMembers();
  }

  /** Returns what is wrong at this node, the most serious first; at most a second old. */
  public List<Problem> problems() {
    Shell running = shell;
    return running == null ? List.of() : running.problems();
  }

  /** Returns the counters since the last start; all are 0 before the first start. */
  public SwimStats stats() {
    return runs.latest();
  }

  /** Returns the counters over all runs of this node; they never decrease. */
  public SwimStats totalStats() {
    return runs.total();
  }

  /** Returns the counters of sockets, streams and listeners, over all runs of this node. */
  public ShellStats shellStats() {
    return shellStats;
  }

  /** Returns the security settings of this node, its keys, and what it has refused. */
  public Protection protection() {
    return protection;
  }

  /** Returns the address on which this node listens; {@code null} for all of its machine. */
  public @Nullable InetAddress bindHost() {
    return settings.bindHost();
  }

  /** Returns whether only processes of this machine can reach the node. */
  public boolean isOnLoopback() {
    InetAddress host = bindHost();
    return host != null && host.isLoopbackAddress();
  }

  /**
   * Checks keys that this node is to get.
   *
   * @throws KeyRequiredException if one can be guessed, and the node is not on loopback
   */
  public void checkKeys(Keyring keys) {
    Key weak = keys.weakKey();
    if (weak != null && !isOnLoopback()) {
      throw LoopbackRule.weakKey(weak);
    }
  }

  /**
   * Replaces the encryption keys. Traffic under a key that stays is not lost; traffic under a
   * removed key is refused. See {@link Keyring} for the order of a key change.
   *
   * @throws IllegalStateException if the node was built without encryption
   * @throws KeyRequiredException as {@link #checkKeys} does
   */
  public void keyring(Keyring keys) {
    checkKeys(keys);
    lifecycle.lock();
    try {
      protection.keyring(keys);
      Shell running = shell;
      if (running != null) {
        running.driver.keyring(keys);
      }
    } finally {
      lifecycle.unlock();
    }
  }

  /**
   * Reports everything that this node knows, for people to read.
   *
   * @return completes on the I/O thread; fails with {@link IllegalStateException} when not running
   */
  public CompletionStage<NodeReport> report() {
    Shell running = running();
    if (running == null) {
      return notRunning();
    }
    return running
        .driver
        .report()
        .thenApply(swim ->
            new NodeReport(
                settings.swim().cluster(),
                members(),
                swim,
                running.bound(),
                running.advertised(),
                running.addressSource(),
                running.transport(),
                Protocol.VERSION));
  }

  /**
   * Returns the evidence trail of a member: at most 8 entries, the latest last. It is empty if the
   * member is not known or was never accused.
   *
   * @return completes on the I/O thread; fails with {@link IllegalStateException} when not running
   */
  public CompletionStage<List<TrailEntry>> trail(NodeId id) {
    Shell running = running();
    return running == null ? notRunning() : running.driver.trail(id);
  }

  /**
   * Ends all but membership until the next start, for an application that shuts down and still
   * calls others. The node refuses messages and writes, takes no more messages, and asks no source
   * of seeds. Its members, registrations and revocations stay current until it leaves. Gives the
   * listeners up to a second for what waits for them.
   */
  public void windDown() {
    if (!lockLifecycle()) {
      return;
    }
    try {
      Shell running = shell;
      isWoundDown = true;
      addOns.all.forEach(AddOn::windDown);
      if (running != null && !running.isIoThread()) {
        addOns.awaitEnd();
        listenersNanos = dispatcher.awaitListeners(listenersNanos) ? LISTENERS_NANOS : 0;
      }
    } finally {
      lifecycle.unlock();
    }
  }

  /**
   * Leaves the cluster: the others see {@code LEFT}. The node still answers until it is stopped.
   *
   * @return completes when all members that can be reached have confirmed, or after the leave
   *     timeout; at once when alone or not running
   */
  public CompletionStage<SpreadResult> leave() {
    return broadcast(Shell::leave);
  }

  /**
   * Sends this node's state to the others, and reports how many have confirmed it. The state also
   * spreads without this call, which is for callers that need the result.
   *
   * @return completes when all that can be reached have it, or after the leave timeout; at once
   *     when alone or not running
   */
  public CompletionStage<SpreadResult> spread() {
    return broadcast(Shell::spread);
  }

  private <T> CompletionStage<T> notRunning() {
    return CompletableFuture.failedFuture(
        new IllegalStateException("node " + id() + " is not running"));
  }

  private CompletionStage<SpreadResult> broadcast(
      Function<Shell, CompletableFuture<BroadcastProgress.Result>> begin) {
    Shell running = shell;
    if (running == null) {
      return CompletableFuture.completedFuture(NOBODY);
    }
    CompletableFuture<BroadcastProgress.Result> result = begin.apply(running);
    if (running.hasFailed()) { // after the call, so that a node that leaves does not start again
      return CompletableFuture.completedFuture(NOBODY);
    }
    return result.thenApplyAsync(
        done -> new SpreadResult(done.members(), done.informed(), done.took()),
        dispatcher::execute);
  }

  /** Closes sockets and threads without leaving. Takes at most 5 seconds. Can be started again. */
  public void stop() {
    if (lockLifecycle()) {
      try {
        halt();
      } finally {
        lifecycle.unlock();
      }
    }
  }

  /** Leaves the cluster, waiting at most the leave timeout, and stops the node for good. */
  @Override
  public void close() {
    closed = true;
    if (lockLifecycle()) {
      try {
        Shell running = shell;
        if (running != null) {
          running.leaveAndWait();
          halt();
        }
      } finally {
        lifecycle.unlock();
      }
    }
  }

  /**
   * Locks {@link #lifecycle}. The I/O thread does not wait for the lock, because the thread that
   * holds it may wait for the I/O thread: then this returns {@code false}.
   */
  private boolean lockLifecycle() {
    Shell running = shell;
    if (running != null && running.isIoThread()) {
      return lifecycle.tryLock();
    }
    lifecycle.lock();
    return true;
  }

  private void halt() {
    Shell running = shell;
    if (running == null) {
      return;
    }
    shell = null;
    state.detach();
    running.stop(STOP_NANOS);
    if (!running.isIoThread()) {
      addOns.awaitEnd();
    }
    dispatcher.close(running.isIoThread() ? 0 : listenersNanos);
  }
}
