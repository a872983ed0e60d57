package io.gossip.spring.discovery;

import io.gossip.GossipNode;
import io.gossip.MembershipListener;
import io.gossip.Subscription;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.spring.service.LastOutsideInstances;
import io.gossip.spring.service.RevocationObserver;
import io.gossip.spring.support.tasks.Background;
import io.gossip.spring.support.tasks.Debouncer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Publishes a {@link HeartbeatEvent} when the instances that the discovery client shows have
 * changed. Gateways and other caches then read the instances again. Changes that follow each other
 * quickly lead to one event, which is published after a short time without changes.
 *
 * <p>Each event has its own value, different from those of other discovery clients, because
 * receivers ignore an event whose value they already know.
 */
public final class HeartbeatPublisher
    implements MembershipListener,
        RevocationObserver,
        ApplicationListener<ApplicationContextEvent>,
        DisposableBean {

  private static final Logger log = LoggerFactory.getLogger(HeartbeatPublisher.class);

  private final GossipNode node;
  private final DiscoveryClient client;
  private final ApplicationContext context;
  private final Debouncer debouncer;
  private final Debouncer afterLastInstances;
  private final Subscription registrations;

  private Map<String, List<Object>> published = Map.of();
  private long count;
  private final AtomicBoolean haveOthersChanged = new AtomicBoolean();
  private volatile boolean open;

  /**
   * Creates a publisher that publishes nothing before the context is ready.
   *
   * @param debounce time without changes before the event is published
   * @param maxDelay longest time from a change until the event is published; never shorter than
   *     {@code debounce}
   */
  public HeartbeatPublisher(
      GossipNode node,
      DiscoveryClient client,
      ApplicationContext context,
      Duration debounce,
      Duration maxDelay) {
    this.node = node;
    this.client = client;
    this.context = context;
    this.debouncer = new Debouncer("gossip-heartbeat", debounce, maxDelay, this::publishIfChanged);
    this.afterLastInstances =
        new Debouncer(
            "gossip-heartbeat",
            LastOutsideInstances.KEPT.plus(debounce).plus(maxDelay).plusSeconds(1),
            Duration.ofDays(1),
            this::changed);
    this.registrations = node.leases().subscribe(this::registrationsChanged);
  }

  @Override
  public void onApplicationEvent(ApplicationContextEvent event) {
    if (!context.equals(event.getApplicationContext())) {
      return;
    }
    if (event instanceof ContextRefreshedEvent) {
      open();
    } else if (event instanceof ContextClosedEvent) {
      close();
    }
  }

  private void open() {
    open = true;
    debouncer.trigger(); // for the instances that were found while the context started
  }

  @Override
  public void onEvent(MembershipEvent event, Membership view) {
    changed();
  }

  @Override
  public void onResync(Membership view, int dropped) {
    changed();
  }

  @Override
  public void onRevocations() {
    changed();
  }

  /** Publishes an event soon, because readers have missed a change in another registry. */
  public void otherInstancesChanged() {
    haveOthersChanged.set(true);
    changed();
  }

  private void registrationsChanged() {
    changed();
    afterLastInstances.trigger();
  }

  private void changed() {
    if (open) {
      debouncer.trigger();
    }
  }

  private void publishIfChanged() {
    Map<String, List<Object>> now = visibleInstances();
    if (!open || (!haveOthersChanged.getAndSet(false) && now.equals(published))) {
      return;
    }
    String value = "gossip:" + node.id() + ":" + ++count;
    try {
      context.publishEvent(new HeartbeatEvent(client, value));
    } catch (Exception e) { // also checked ones, as other languages throw them
      Background.countFailure();
      log.error(
          "A listener of the heartbeat event {} threw an exception: gateways and other caches may"
              + " keep old instances until the next change. Correct the listener in the stack"
              + " trace",
          value,
          e);
    }
    published = now; // not after an error, so that the event is published again
  }

  /** Returns everything that a caller can see of the instances. */
  private Map<String, List<Object>> visibleInstances() {
    Map<String, List<Object>> shown = new TreeMap<>();
    for (String service : client.getServices()) {
      List<Object> instances = new ArrayList<>();
      for (ServiceInstance instance : client.getInstances(service)) {
        instances.add(
            List.of(
                String.valueOf(instance.getInstanceId()),
                instance.getUri(),
                instance.getMetadata()));
      }
      if (!instances.isEmpty()) {
        shown.put(service, instances);
      }
    }
    return shown;
  }

  private void close() {
    open = false;
    registrations.close();
    afterLastInstances.close();
    debouncer.close();
  }

  @Override
  public void destroy() {
    close();
  }
}
