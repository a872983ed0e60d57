package io.gossip.spring.lifecycle;

import io.gossip.GossipNode;
import io.gossip.MembershipListener;
import io.gossip.SpreadResult;
import io.gossip.Subscription;
import io.gossip.swim.SwimReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.SmartLifecycle;

/**
 * Starts the node before all other components and stops it after them, so that it answers as long
 * as the application does anything. Can be started again.
 *
 * <p>When the context closes, beans can still call services after the last phase. So the node only
 * winds down in its phase, and leaves {@link AfterLastBean}.
 */
public final class GossipLifecycle implements SmartLifecycle, DisposableBean {

  /**
   * Phase in which the node starts first and stops last, unless a component asks for a lower phase.
   */
  public static final int PHASE = Integer.MIN_VALUE + 1000;

  private static final Logger log = LoggerFactory.getLogger(GossipLifecycle.class);
  private static final Duration MARGIN = Duration.ofSeconds(1);

  private final GossipNode node;
  private final ServiceAnnouncement announcement;
  private final NodeStart start;
  private final BooleanSupplier isClosing;
  private final AfterLastBean last;
  private final Duration leaveTimeout;
  private final List<MembershipListener> listeners;
  private final List<Subscription> subscriptions = new ArrayList<>();
  private volatile boolean running;
  private volatile @Nullable Runnable beforeStart;

  /**
   * Creates the lifecycle.
   *
   * @param listeners receive all events from the first start on
   */
  public GossipLifecycle(
      GossipNode node,
      ServiceAnnouncement announcement,
      NodeStart start,
      Duration leaveTimeout,
      List<MembershipListener> listeners,
      BooleanSupplier isClosing,
      AfterLastBean last) {
    this.isClosing = isClosing;
    this.last = last;
    this.node = node;
    this.announcement = announcement;
    this.start = start;
    this.leaveTimeout = leaveTimeout;
    this.listeners = List.copyOf(listeners);
  }

  /** Sets an action that runs once, before the next start. Ends a run that a look-up has begun. */
  void beforeNextStart(Runnable action) {
    beforeStart = action;
    if (start.abandonLookUp()) {
      leaveAndStop();
    }
  }

  @Override
  public void start() {
    if (running) {
      return;
    }
    Runnable first = beforeStart;
    if (first != null) {
      beforeStart = null;
      first.run();
    }
    if (subscriptions.isEmpty()) {
      listeners.forEach(listener -> subscriptions.add(node.subscribe(listener)));
    }
    start.start();
    try {
      announcement.nodeStarted();
      start.awaitJoin();
    } catch (RuntimeException e) {
      node.stop();
      throw e;
    }
    running = true;
  }

  @Override
  public void stop() {
    if (!running) {
      return;
    }
    running = false;
    if (isClosing.getAsBoolean()) {
      node.windDown();
      destroy();
      last.add(this::leaveAndStop);
    } else {
      leaveAndStop();
    }
  }

  private void leaveAndStop() {
    // In a conflict, the other process keeps the id.
    if (node.isRunning() && node.phase() != SwimReport.Phase.CONFLICT) {
      leave();
    }
    node.stop();
  }

  private void leave() {
    try {
      SpreadResult result =
          node.leave()
              .toCompletableFuture()
              .get(leaveTimeout.plus(MARGIN).toMillis(), TimeUnit.MILLISECONDS);
      log.info(
          "Left the cluster in {} ms, {}/{} members informed",
          result.took().toMillis(),
          result.informed(),
          result.members());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      log.warn(
          "Interrupted while leaving the cluster; other members will find that this one failed");
    } catch (ExecutionException | TimeoutException e) {
      log.warn(
          "Could not leave the cluster within gossip.shutdown.leave-timeout;"
              + " other members will find that this one failed",
          e);
    }
  }

  @Override
  public void destroy() {
    subscriptions.forEach(Subscription::close);
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @Override
  public int getPhase() {
    return PHASE;
  }
}
