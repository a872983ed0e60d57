package io.gossip.spring.event;

import io.gossip.GossipNode;
import io.gossip.MembershipListener;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.OneLine;
import io.gossip.membership.Problem;
import io.gossip.netty.ListenerWatch;
import io.gossip.spring.GossipProperties;
import io.gossip.spring.batch.MemberChange;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.OutsideInstance;
import io.gossip.spring.service.RevocationObserver;
import io.gossip.spring.support.tasks.Debouncer;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.ContextStartedEvent;

/**
 * Publishes the changes in the cluster as application events: in order, not before the context has
 * been refreshed, and not after it has begun to close. Changes of members are published at once,
 * one by one, and again together after a short time without changes: see {@link
 * MembersChangedEvent}.
 *
 * <p>The publisher subscribes before the node starts. Until the context is ready, its listener
 * thread waits, and the node's bounded queue keeps the events. So the members that were found
 * during the start are published once and like any other member.
 */
public final class GossipEventPublisher
    implements MembershipListener,
        RevocationObserver,
        ApplicationListener<ApplicationContextEvent>,
        DisposableBean {

  private static final Logger log = LoggerFactory.getLogger(GossipEventPublisher.class);

  private final GossipNode node;
  private final ApplicationContext context;
  private final GossipProperties.Events properties;
  private final EventTranslator translator;
  private final @Nullable Batch batch;
  private final Debouncer debouncer;
  private final CountDownLatch ready = new CountDownLatch(1);
  private final DispatchTimes successes = new DispatchTimes();
  private final DispatchTimes failures = new DispatchTimes();

  /**
   * Held while events are published, because batches come from another thread than the other
   * events.
   */
  private final ReentrantLock publishLock = new ReentrantLock();

  private final ListenerWatch batchWatch = new ListenerWatch(GossipEventPublisher.class);
  private volatile boolean closed;
  private volatile @Nullable GossipServices services;
  private List<OutsideInstance> publishedOutside = List.of();

  /**
   * Creates a publisher that publishes nothing before the context is ready.
   *
   * @param includeSelf whether this node's own instance belongs to its service
   */
  public GossipEventPublisher(
      GossipNode node,
      ApplicationContext context,
      GossipProperties.Events properties,
      boolean includeSelf) {
    GossipProperties.Batch batching = properties.batch();
    this.node = node;
    this.context = context;
    this.properties = properties;
    this.translator = new EventTranslator(node, properties.suspicion(), includeSelf);
    this.batch = batching.enabled() ? new Batch(batching.maxSize()) : null;
    this.debouncer =
        new Debouncer(
            "gossip-batches", batching.debounce(), batching.maxDelay(), this::publishPending);
  }

  /**
   * Publishes the changes of the instances that have registered from outside too, with the batches.
   */
  public GossipEventPublisher withOutsideInstances(GossipServices of) {
    services = of;
    node.leases().subscribe(debouncer::trigger);
    return this;
  }

  @Override
  public void onApplicationEvent(ApplicationContextEvent event) {
    if (!context.equals(event.getApplicationContext())) {
      return; // child contexts publish their events to their parents, too
    }
    if (event instanceof ContextRefreshedEvent || event instanceof ContextStartedEvent) {
      runLocked(() -> publish(translator.started(node.members())));
      ready.countDown();
    } else if (event instanceof ContextClosedEvent) {
      close();
    }
  }

  @Override
  public void onEvent(MembershipEvent event, Membership view) {
    if (isOpen()) {
      runLocked(() -> {
        publish(translator.translate(event, view));
        addToBatch(event, view);
      });
    }
  }

  @Override
  public void onResync(Membership view, int dropped) {
    if (isOpen()) {
      runLocked(() -> publish(translator.resync(view, dropped)));
    }
  }

  @Override
  public void onRevocations() {
    if (isOpen()) {
      runLocked(() -> publish(translator.started(node.members())));
    }
  }

  private void publishPending() {
    if (isOpen()) {
      batchWatch.begin();
      try {
        runLocked(this::publishBatch);
        runLocked(this::publishOutside);
      } finally {
        batchWatch.end();
      }
    }
  }

  private boolean isOpen() {
    try {
      ready.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
    return !closed;
  }

  private void runLocked(Runnable action) {
    publishLock.lock();
    try {
      action.run();
    } finally {
      publishLock.unlock();
    }
  }

  private void publishOutside() {
    GossipServices known = services;
    List<OutsideInstance> before = publishedOutside;
    publishedOutside =
        known == null || node.leases().all().isEmpty() ? List.of() : known.outside().all();
    if (!before.equals(publishedOutside)) {
      publish(new OutsideInstancesChangedEvent(node, before, publishedOutside));
    }
  }

  private void publish(List<GossipEvent> events) {
    if (!node.leases().all().isEmpty()) {
      debouncer.trigger(); // a member or a revocation may hide a registration
    }
    for (GossipEvent event : events) {
      if (event instanceof ServiceInstancesChangedEvent changed) {
        publish(changed);
        addToBatch(changed);
      } else {
        if (event instanceof GossipNodeEvent) {
          publishBatch(); // earlier changes are published first
        }
        publish(event);
      }
    }
  }

  private void addToBatch(MembershipEvent event, Membership view) {
    MemberChange change = MemberChange.of(event);
    if (batch != null && change != null && isPublished(change.kind())) {
      batch.add(change, view);
      if (batch.isFull()) {
        publishBatch();
      } else {
        debouncer.trigger();
      }
    }
  }

  private boolean isPublished(MemberChange.Kind kind) {
    boolean suspicion = kind == MemberChange.Kind.SUSPECTED || kind == MemberChange.Kind.RECOVERED;
    return properties.suspicion() || !suspicion;
  }

  private void addToBatch(ServiceInstancesChangedEvent changed) {
    if (batch != null) {
      batch.add(changed.change(), changed.view());
      debouncer.trigger();
    }
  }

  private void publishBatch() {
    MembersChangedEvent event = batch == null ? null : batch.take(node);
    if (event != null) {
      publish(event);
    }
  }

  private void publish(GossipEvent event) {
    if (closed) {
      return;
    }
    long began = System.nanoTime();
    DispatchTimes outcome = failures;
    boolean wasInterrupted = Thread.currentThread().isInterrupted();
    try {
      context.publishEvent(event);
      outcome = successes;
    } catch (Throwable e) { // later events must still be published
      log.error(
          "A listener threw an exception on {}. Later events are still published."
              + " Correct the listener in the stack trace",
          event,
          OneLine.trace(e));
    } finally {
      outcome.add(System.nanoTime() - began);
      if (!wasInterrupted) {
        Thread.interrupted(); // by the listener: it must not reach the next one
      }
    }
  }

  /**
   * Returns the listener that blocks the thread of batches; {@code null} if none does. The node
   * itself watches the thread of the other events.
   */
  public @Nullable Problem blockedBatchListener(long now) {
    return batchWatch.check(now, node.id(), node.eventsWaiting());
  }

  /** Returns count and time of the events that all listeners handled without an exception. */
  public DispatchTimes successes() {
    return successes;
  }

  /** Returns count and time of the events on which a listener threw an exception. */
  public DispatchTimes failures() {
    return failures;
  }

  private void close() {
    closed = true;
    debouncer.close();
    ready.countDown();
  }

  @Override
  public void destroy() {
    close();
  }
}
