package io.gossip.spring.lifecycle;

import io.gossip.GossipNode;
import io.gossip.Subscription;
import io.gossip.membership.Membership;
import io.gossip.spring.support.tasks.Timeouts;
import io.gossip.swim.SwimReport.Phase;
import io.gossip.swim.join.SourceContact;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;

/**
 * Starts the node: when {@link GossipLifecycle} says so, or earlier if a bean looks a service up
 * while it is created. Look-ups wait briefly until the node knows the cluster, also after a long
 * pause of the process. Thread-safe.
 */
public final class NodeStart implements DisposableBean {

  /*
   * A thread of its own starts the node for a look-up, and waits for the cluster. The caller may be
   * an event loop, which must not wait, or may hold Spring's lock for singletons. So that thread
   * asks for no bean. Listeners may not exist yet: the node keeps its events until the lifecycle
   * has subscribed them.
   */

  /** How long after the start of the node look-ups wait, unless the start may wait for longer. */
  private static final Duration BRIEFLY = Duration.ofSeconds(3);

  /** Time without news after which the view counts as complete. Others may be starting too. */
  private static final Duration QUIET = Duration.ofMillis(200);

  /** Longest wait for that, because a large cluster may always have news. */
  private static final Duration LONGEST_TO_QUIET = Duration.ofSeconds(1);

  /** Time after which look-ups go on although the thread is stuck, for example in the log. */
  private static final Duration STUCK = Duration.ofSeconds(30);

  private static final long CHECK_MILLIS = 10;
  private static final Logger log = LoggerFactory.getLogger(NodeStart.class);

  private final GossipNode node;
  private final JoinWait joinWait;
  private final Duration timeout;
  private final @Nullable LookUpPreparation preparation;

  /** Guards {@link #keptEvents}, and is held while the node starts. Look-ups never wait for it. */
  private final Object startLock = new Object();

  /** The events for later listeners; not null while the node runs only because of a look-up. */
  private @Nullable Subscription keptEvents;

  private volatile boolean startsOnLookUp = true;
  private volatile boolean hasStartedEarly;
  private volatile long startedAt;
  private volatile @Nullable CompletableFuture<Void> known;
  private volatile @Nullable Thread waiter;

  /**
   * Creates the start of a node that does not run yet.
   *
   * @param preparation {@code null} if look-ups need only the members
   */
  public NodeStart(GossipNode node, JoinWait joinWait, @Nullable LookUpPreparation preparation) {
    this.node = node;
    this.joinWait = joinWait;
    this.timeout = joinWait.timeout().compareTo(BRIEFLY) > 0 ? joinWait.timeout() : BRIEFLY;
    this.preparation = preparation;
  }

  /**
   * Starts the node for a look-up, unless it has been started before. Never blocks.
   *
   * @return completes when the look-up can go on; fails if the node cannot start
   */
  public CompletableFuture<Void> lookUp() {
    CompletableFuture<Void> current = known;
    if (current == null) {
      return firstLookUp();
    }
    CompletionStage<Void> afterPause = node.catchingUp();
    return afterPause != null && current.state() == Future.State.SUCCESS
        ? afterPause.toCompletableFuture()
        : current;
  }

  private synchronized CompletableFuture<Void> firstLookUp() {
    CompletableFuture<Void> current = known;
    if (current != null) {
      return current;
    }
    CompletableFuture<Void> first = new CompletableFuture<>();
    if (!startsOnLookUp && !isWorthWaiting()) {
      first.complete(null);
    } else {
      Timeouts.completeAfter(timeout.plus(STUCK), first, null);
      Thread thread = new Thread(() -> prepare(first), "gossip-first-look-up");
      thread.setDaemon(true);
      thread.start();
      waiter = thread;
    }
    known = first;
    return first;
  }

  private void prepare(CompletableFuture<Void> result) {
    try {
      boolean isEarly = startEarly();
      awaitCluster();
      if (isEarly && node.isRunning()) {
        warnIfAlone();
        if (preparation != null) {
          preparation.prepareLookUp();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the context closes
    } catch (Throwable e) {
      result.completeExceptionally(e);
    } finally {
      result.complete(null);
    }
  }

  /** Returns {@code false} if the lifecycle has started the node, or the context has closed. */
  private boolean startEarly() {
    synchronized (startLock) {
      if (!startsOnLookUp) {
        return false;
      }
      log.info("The gossip node starts before the application, because a service is looked up");
      keptEvents = node.keepEvents();
      startNode();
      return true;
    }
  }

  private void startNode() {
    node.start();
    startedAt = System.nanoTime();
  }

  @SuppressWarnings("ReferenceEquality") // the node creates a new view for each change
  private void awaitCluster() throws InterruptedException {
    while (isWorthWaiting()) {
      Thread.sleep(CHECK_MILLIS);
    }
    long end = System.nanoTime() + LONGEST_TO_QUIET.toNanos();
    Membership seen = null;
    while (node.phase() == Phase.JOINED && node.members() != seen && System.nanoTime() - end < 0) {
      seen = node.members();
      Thread.sleep(QUIET.toMillis());
    }
    while (isWorthWaiting()) { // only the whole view shows whether there are registrations
      Thread.sleep(CHECK_MILLIS);
    }
  }

  private boolean isWorthWaiting() {
    return node.isRunning()
        && node.phase() != Phase.CONFLICT
        && (!joinWait.isEnough(node, node.members())
            || joinWait.mayBeFound(node, startedAt)
            || node.isFetchingMembers()
            || node.leases().isAwaited())
        && System.nanoTime() - startedAt < timeout.toNanos();
  }

  private void warnIfAlone() {
    if (node.phase() == Phase.JOINING) {
      log.warn(
          "A service is looked up while the application starts, but this node has not joined the"
              + " cluster within {} ms. The lookup goes on without its instances.{} To wait longer"
              + " for members that already run, raise gossip.join.startup-timeout",
          timeout.toMillis(),
          JoinWait.reasons(node));
    }
  }

  /** Starts the node unless a look-up has done that. All listeners must have subscribed. */
  void start() {
    synchronized (startLock) {
      hasStartedEarly = keptEvents != null && node.isRunning();
      if (!hasStartedEarly) {
        startRun();
      }
      startsOnLookUp = false;
      forgetEvents();
    }
  }

  /**
   * A listener may look a service up before the start returns, and must wait for the new run too.
   */
  private void startRun() {
    CompletableFuture<Void> meanwhile = new CompletableFuture<>();
    boolean isRestart = known != null && !startsOnLookUp;
    if (isRestart) {
      known = Timeouts.completeAfter(timeout, meanwhile, null);
    }
    try {
      startNode();
    } finally {
      known = null;
      if (isRestart) {
        lookUp().whenComplete((none, failure) -> meanwhile.complete(null));
      }
    }
  }

  /**
   * Waits as the properties ask. The time for which look-ups have waited counts as well, unless the
   * start would fail: a source of seeds may work only now that all beans exist.
   */
  void awaitJoin() {
    boolean waitsAgain = hasStartedEarly && joinWait.failFast();
    joinWait.await(
        node, waitsAgain ? System.nanoTime() + SourceContact.LONGEST_ALONE_PAUSE_NANOS : startedAt);
  }

  /** Gives members that search for their seed the time to find this node, if it is alone. */
  void awaitSearch() {
    try {
      while (joinWait.mayBeFound(node, startedAt)) {
        Thread.sleep(CHECK_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Ends the work for a look-up that has started the node.
   *
   * @return whether there was such a look-up; the caller then stops the node
   */
  boolean abandonLookUp() {
    synchronized (startLock) {
      if (!forgetEvents()) {
        return false;
      }
    }
    Thread thread = waiter;
    if (thread != null) {
      thread.interrupt();
      try {
        thread.join(STUCK.toMillis());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    return true;
  }

  private boolean forgetEvents() {
    Subscription kept = keptEvents;
    keptEvents = null;
    if (kept != null) {
      kept.close();
    }
    return kept != null;
  }

  /** Lets the node leave if the context fails before the lifecycle has started. */
  @Override
  public void destroy() {
    startsOnLookUp = false;
    if (abandonLookUp()) {
      node.close();
    }
  }
}
