package io.gossip.spring.lifecycle;

import io.gossip.GossipNode;
import io.gossip.SpreadResult;
import io.gossip.spring.support.tasks.Timeouts;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;

/**
 * Lets callers stop calling before the web server stops. It tells the other members as soon as the
 * application begins to close, and delays the shutdown until the news can have reached them. Until
 * then, each call is answered. After that it waits for the {@link WaitingRequests}.
 *
 * <p>When the context closes, it waits in the first listener of that event, because executors and
 * others begin to stop in later ones. For a stop or a pause of the context, its phase is above that
 * of the web server's graceful shutdown. So it also starts when the web server listens.
 */
public final class GossipLeaveLifecycle
    implements SmartLifecycle, ApplicationListener<ContextClosedEvent>, Ordered {

  /** Phase half-way between the default phase and the web server's graceful shutdown. */
  public static final int PHASE = DEFAULT_PHASE - 512;

  private static final Logger log = LoggerFactory.getLogger(GossipLeaveLifecycle.class);
  private static final Duration SHORTEST = Duration.ofMillis(200);
  private static final Duration LONGEST = Duration.ofSeconds(5);

  private final GossipNode node;
  private final NodeStart start;
  private final ServiceAnnouncement announcement;
  private final ApplicationContext context;
  private final boolean readiness;
  private final @Nullable Duration drainDelay;
  private final Duration gossipInterval;
  private final AtomicBoolean hasDrained = new AtomicBoolean();
  private volatile boolean running;
  private volatile long leftAt;
  private volatile @Nullable WaitingRequests waiting;
  private volatile CompletionStage<@Nullable SpreadResult> spreadResult =
      CompletableFuture.completedStage(null);

  /**
   * Creates the lifecycle.
   *
   * @param readiness whether the application's readiness decides when the service is called
   * @param drainDelay how long to delay the shutdown; {@code null} to calculate it
   * @param gossipInterval time between two gossip rounds
   */
  public GossipLeaveLifecycle(
      GossipNode node,
      NodeStart start,
      ServiceAnnouncement announcement,
      ApplicationContext context,
      boolean readiness,
      @Nullable Duration drainDelay,
      Duration gossipInterval) {
    this.node = node;
    this.start = start;
    this.announcement = announcement;
    this.context = context;
    this.readiness = readiness;
    this.drainDelay = drainDelay;
    this.gossipInterval = gossipInterval;
  }

  void alsoWaitFor(@Nullable WaitingRequests requests) {
    waiting = requests;
  }

  @Override
  public void start() {
    running = true;
    start.awaitSearch();
    announcement.serving(!readiness);
  }

  @Override
  public void onApplicationEvent(ContextClosedEvent event) {
    ApplicationContext closing = event.getApplicationContext();
    if (running && (context.equals(closing) || announcement.isServedBy(closing))) {
      leave();
      if (hasDrained.compareAndSet(false, true)) {
        awaitDrained();
      }
      running = !context.equals(closing);
    }
  }

  /** A listener of the application can still come first, for example to tell a proxy. */
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE + 100;
  }

  @Override
  public boolean supportsAsyncExecution() {
    return false;
  }

  private void awaitDrained() {
    CountDownLatch drained = new CountDownLatch(1);
    afterDrain(drained::countDown);
    try {
      drained.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void leave() {
    if (announcement.leave()) {
      hasDrained.set(false);
      leftAt = System.nanoTime();
      // Limited, because a listener may block the thread that completes it.
      spreadResult = Timeouts.completeAfter(LONGEST, node.spread().toCompletableFuture(), null);
    }
  }

  /**
   * Leaves the cluster while the application keeps running. The service is withdrawn as at a
   * shutdown. When all members that can be reached know this, the node leaves with the status
   * {@code LEFT}. It takes part again only when it is started again. A later shutdown has no
   * callers to wait for.
   *
   * @return how many other members know; completed at once if the node does not run
   */
  public CompletionStage<SpreadResult> depart() {
    leave();
    return spreadResult.thenCompose(result -> node.leave());
  }

  @Override
  public void stop() {
    running = false;
    leave();
  }

  @Override
  public void stop(Runnable callback) {
    stop();
    afterDrain(callback);
  }

  private void afterDrain(Runnable callback) {
    if (announcement.isCalled()) {
      spreadResult.whenComplete((result, _) -> drain(result, () -> afterRequests(callback)));
    } else {
      callback.run(); // there are no callers to wait for
    }
  }

  /**
   * Waits for the rest of the drain time and then continues the shutdown. All members that can be
   * reached know by now; the rest is for callers that chose this instance before.
   */
  private void drain(@Nullable SpreadResult result, Runnable callback) {
    int others = node.members().members().size() - 1;
    Duration delay = drainDelay == null ? spreadTime(others, gossipInterval) : drainDelay;
    Duration rest = delay.minusNanos(System.nanoTime() - leftAt);
    boolean waits = !rest.isNegative() && !rest.isZero();
    if (result != null && result.members() > 0) {
      log.info(
          "Leaving: {}/{} members informed in {} ms; the web server still answers for {} ms",
          result.informed(),
          result.members(),
          result.took().toMillis(),
          waits ? rest.toMillis() : 0);
    }
    if (waits) {
      Timeouts.completeAfter(rest, new CompletableFuture<>(), callback).thenAccept(Runnable::run);
    } else {
      callback.run();
    }
  }

  private void afterRequests(Runnable callback) {
    WaitingRequests requests = waiting;
    if (requests == null) {
      callback.run();
      return;
    }
    Runnable wait =
        () -> {
          try {
            requests.await();
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          } finally {
            callback.run();
          }
        };
    try {
      Thread.ofPlatform().name("gossip-drain").daemon().start(wait);
    } catch (OutOfMemoryError _) { // no thread; the stop must go on
      callback.run();
    }
  }

  /**
   * Returns the time in which news reaches this many other members: one round for each doubling.
   */
  static Duration spreadTime(int others, Duration gossipInterval) {
    if (others <= 0) {
      return Duration.ZERO;
    }
    int rounds = Integer.SIZE - Integer.numberOfLeadingZeros(others); // ⌈log2(others + 1)⌉
    Duration time = gossipInterval.multipliedBy(rounds);
    if (time.compareTo(SHORTEST) < 0) {
      return SHORTEST;
    }
    return time.compareTo(LONGEST) > 0 ? LONGEST : time;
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
