package io.gossip.internal.run;

import io.gossip.crypto.Keyring;
import io.gossip.internal.address.AddressChooser;
import io.gossip.internal.address.AddressMonitor;
import io.gossip.internal.address.AdvertisedAddress;
import io.gossip.internal.address.LocalPorts;
import io.gossip.internal.address.SeedResolver;
import io.gossip.internal.address.ServiceRecords;
import io.gossip.internal.io.Breakdown;
import io.gossip.internal.io.EngineFaults;
import io.gossip.internal.io.NodeLoop;
import io.gossip.internal.io.RunIo;
import io.gossip.internal.io.Sockets;
import io.gossip.internal.io.StreamLimits;
import io.gossip.internal.io.Transport;
import io.gossip.membership.AddressText;
import io.gossip.membership.NodeId;
import io.gossip.membership.OneLine;
import io.gossip.membership.Problem;
import io.gossip.netty.Protection;
import io.gossip.netty.ShellStartException;
import io.gossip.swim.SwimReport;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.FastThreadLocal;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of a node, from start to stop, with its sockets and threads. For any thread; the {@link
 * NodeDriver} does the work, on the event loop.
 */
public final class Shell {

  /** Time beyond the leave timeout in which a close waits for the result of the leave. */
  private static final long LEAVE_SLACK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private static final Logger log = LoggerFactory.getLogger(Shell.class);

  private final Protection protection;
  private final RunSettings settings;
  private final RunIo io;
  private final Breakdown breakdown;
  private final NodeParts parts;
  final EventLoop loop;
  final Sockets sockets;
  private final InetSocketAddress bound;
  private final AddressMonitor address;
  public final NodeDriver driver;
  private final Set<NodeId> failing = ConcurrentHashMap.newKeySet();
  private final Recovery recovery;
  private volatile boolean isLeaving;

  Shell(RunSettings settings, RunIo io, NodeParts parts, Recovery recovery)
      throws ShellStartException {
    this.protection = parts.protection();
    this.settings = settings;
    this.io = io;
    this.breakdown = io.faults().breakdown;
    this.parts = parts;
    this.loop = io.loop();
    this.recovery = recovery;
    AddressChooser chooser = new AddressChooser(settings.address(), io.resolver());
    AdvertisedAddress chosen = chooser.choose(settings.bindHost(), settings.seeds());
    this.sockets = bind(recovery.before());
    this.bound = sockets.bound();
    Integer port = settings.address().port();
    this.address =
        new AddressMonitor(settings.id(), chooser, chosen, port != null ? port : bound.getPort());
    io.resolver().ownAddress(address.address());
    this.driver = new NodeDriver(settings, address, io, sockets, parts, recovery.before());
  }

  /** A run that replaces another one keeps its port if it can: the others know that one. */
  private Sockets bind(@Nullable Failure before) throws ShellStartException {
    if (before != null) {
      try {
        return bind(before.port(), 1);
      } catch (ShellStartException e) {
        log.debug("Gossip node {} cannot keep port {}", settings.id(), before.port(), e);
      }
    }
    return bind(settings.bindPort(), settings.portAttempts());
  }

  private Sockets bind(int port, int attempts) throws ShellStartException {
    return Sockets.bind(
        io.transport(), loop, settings.bindHost(), port, attempts, settings.swim().maxPacketSize());
  }

  /**
   * Opens the sockets and begins to join the cluster.
   *
   * @param onFailure is called on a thread of the node when an error has ended this run, and again
   *     after a pause as long as it throws; it may call {@link #replacement}
   * @throws ShellStartException if the node cannot listen, has no address to announce, or can look
   *     up none of its seeds
   */
  public static Shell start(RunSettings settings, NodeParts parts, Consumer<Shell> onFailure)
      throws ShellStartException {
    RunSettings usable = settings.withSeeds(ServiceRecords.usable(settings.seeds()));
    boolean usesNetty = FastThreadLocal.size() > 0;
    try {
      return start(usable, StreamLimits.DEFAULT, parts, onFailure, null);
    } finally {
      if (!usesNetty) {
        // On a thread of a servlet container, Netty's caches would keep all classes of the WAR.
        FastThreadLocal.removeAll();
      }
    }
  }

  static Shell start(
      RunSettings settings,
      StreamLimits limits,
      NodeParts parts,
      Consumer<Shell> onFailure,
      @Nullable Failure before)
      throws ShellStartException {
    Transport transport = Transport.of(settings.transport());
    String threadName = "gossip-" + settings.id();
    LocalPorts local = new LocalPorts(settings.bindPort(), settings.portAttempts());
    SeedResolver resolver = new SeedResolver(threadName + "-resolver", parts.stats(), local);
    EngineFaults faults = new EngineFaults(parts.stats());
    Recovery recovery = new Recovery(settings.id(), faults.breakdown, before);
    NodeLoop loop = new NodeLoop(threadName, transport.handlers(), faults, recovery);
    try {
      Shell shell =
          new Shell(
              settings, new RunIo(transport, loop, faults, resolver, limits), parts, recovery);
      shell.logStart();
      recovery.replaceWith(() -> onFailure.accept(shell));
      NodeLoop.await(loop, loop.submit(shell::begin)).syncUninterruptibly();
      return shell;
    } catch (Throwable e) {
      recovery.replaceWith(null);
      loop.fail(e); // frees the port even if there is no memory for the next lines
      end(loop, TimeUnit.SECONDS.toNanos(5));
      resolver.close();
      throw e;
    }
  }

  /**
   * Starts the run that replaces this one, which has failed and was {@linkplain #release released}.
   *
   * @throws ShellStartException as {@link #start} does
   */
  public Shell replacement(long generation, Map<String, String> state, Consumer<Shell> onFailure)
      throws ShellStartException {
    Failure failure = recovery.failure(bound.getPort());
    return start(settings.run(generation, state), io.limits(), parts, onFailure, failure);
  }

  private void begin() {
    driver.begin();
    if (recovery.before() != null) {
      parts.afterFailure();
    }
    parts.begin(driver, settings.swim());
  }

  private void logStart() {
    log.info(
        "Gossip node {} of cluster {} listens on {} ({}), announces {} ({}); seeds: {}",
        settings.id(),
        OneLine.of(settings.swim().cluster()),
        AddressText.of(bound()),
        transport(),
        AddressText.of(address.address()),
        address.source(),
        settings.seeds());
    Keyring keys = protection.keyring();
    if (bound().getAddress().isLoopbackAddress() && (keys == null || keys.weakKey() != null)) {
      log.info(
          "The gossip node stays on this machine, because it has {}. For a cluster on several"
              + " machines, set gossip.encryption.keys",
          keys == null ? "no key" : "a key that can be guessed");
    }
    if (protection.seals()) {
      log.info(
          "Gossip packets are encrypted: {}{}",
          keys,
          protection.refusesPlain() ? "" : "; packets without encryption are accepted as well");
    } else if (!bound().getAddress().isLoopbackAddress()) {
      log.info(
          "Gossip packets are sent without encryption ({}), and each process that reaches port {}"
              + " can join",
          keys == null ? "gossip.security.insecure" : "gossip.encryption.verify-outgoing",
          bound().getPort());
    }
  }

  /** Returns the address that the node listens on. */
  public InetSocketAddress bound() {
    return bound;
  }

  /** Returns the address that the node announces to the others. */
  public InetSocketAddress advertised() {
    return address.address();
  }

  /** Returns why this address was chosen, in words. */
  public String addressSource() {
    return address.source();
  }

  /** Returns {@code epoll} or {@code nio}. */
  public String transport() {
    return io.transport().name();
  }

  /** Returns the problems that the last check found. */
  public List<Problem> problems() {
    Problem failed = recovery.problem();
    return failed == null ? driver.problems.current() : isLeaving ? List.of() : List.of(failed);
  }

  /** Ends this run because of an error on another thread. Needs no memory. */
  public void fail(Throwable error) {
    breakdown.note(error); // the loop wakes at least once a second
  }

  /** Returns whether an error has ended this run. */
  public boolean hasFailed() {
    return breakdown.cause() != null;
  }

  /** Returns whether the node has been told to leave. */
  public boolean isLeaving() {
    return isLeaving;
  }

  /** Returns whether the caller is the I/O thread, which must not wait for itself. */
  public boolean isIoThread() {
    return loop.inEventLoop();
  }

  /**
   * Probes a member that the application could not reach. Reports that come before the probe count
   * as one.
   */
  public void reportFailure(NodeId id) {
    if (failing.add(id)) {
      try {
        driver.post((swim, now) -> {
          failing.remove(id);
          swim.reportFailure(now, id);
        });
      } catch (OutOfMemoryError e) {
        failing.remove(id); // or no later report would count
        throw e;
      }
    }
  }

  /**
   * Sends this node's state to the other members.
   *
   * @return completes on the I/O thread when all members that can be reached have the state, after
   *     the leave timeout, or when the node is stopped
   */
  public CompletableFuture<BroadcastProgress.Result> spread() {
    BroadcastProgress progress = new BroadcastProgress();
    if (!driver.execute(() -> driver.spread(progress))) {
      progress.end(0, 0);
    }
    return progress.result();
  }

  /**
   * Leaves the cluster. Further calls start nothing new.
   *
   * @return completes on the I/O thread when all members that can be reached know it, after the
   *     leave timeout, or when the node is stopped
   */
  public CompletableFuture<BroadcastProgress.Result> leave() {
    isLeaving = true;
    parts.refuseFurther();
    driver.execute(driver::leave);
    return driver.left();
  }

  /** Leaves the cluster. Waits for the result, but not on the I/O thread. */
  public void leaveAndWait() {
    SwimReport.Phase phase = driver.phase();
    if (phase == SwimReport.Phase.CONFLICT || phase == SwimReport.Phase.LEFT) {
      return;
    }
    CompletableFuture<BroadcastProgress.Result> leaving = leave();
    if (isIoThread() || hasFailed()) {
      return;
    }
    try {
      leaving.get(
          settings.swim().leaveTimeout().toNanos() + LEAVE_SLACK_NANOS, TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      log.debug("Gossip node {} closes before the result of its leave is known", settings.id(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      throw new IllegalStateException("the future of a leave must not fail", e);
    }
  }

  /** Closes sockets and threads. Waits for at most this time, and not at all on the I/O thread. */
  public void stop(long nanos) {
    long deadline = System.nanoTime() + nanos;
    breakdown.giveUp();
    parts.refuseFurther();
    if (loop.inEventLoop()) {
      driver.end();
    } else {
      // First the driver: a loop that shuts down closes the sockets before it runs waiting tasks.
      try {
        loop.submit(driver::end).awaitUninterruptibly(nanos, TimeUnit.NANOSECONDS);
      } catch (RejectedExecutionException e) {
        log.debug("The loop of gossip node {} has ended already", settings.id(), e);
      }
    }
    end(loop, deadline - System.nanoTime());
    io.resolver().close();
    if (hasFailed()) {
      release();
    }
  }

  /** Gives back what a run that has failed still holds, and ends the waits of its callers. */
  public void release() {
    parts.refuseFurther();
    driver.abandon();
    io.resolver().close();
  }

  private static void end(EventLoop loop, long nanos) {
    loop.shutdownGracefully(0, 2, TimeUnit.SECONDS);
    if (loop.inEventLoop()) {
      return;
    }
    try {
      if (!loop.awaitTermination(Math.max(0, nanos), TimeUnit.NANOSECONDS)) {
        log.warn(
            "The gossip I/O thread is still busy; the stop does not wait for it any longer. A"
                + " thread dump shows what blocks it");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
