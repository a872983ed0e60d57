package io.gossip.spring.bus;

import io.gossip.GossipNode;
import io.gossip.Subscription;
import io.gossip.membership.NodeId;
import io.gossip.message.MessageListener;
import io.gossip.message.MissedMessages;
import io.gossip.message.ReceivedMessage;
import io.gossip.spring.support.beans.SendsMessages;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.cloud.bus.event.RefreshRemoteApplicationEvent;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.cloud.bus.event.ShutdownRemoteApplicationEvent;
import org.springframework.context.SmartLifecycle;
import tools.jackson.databind.exc.InvalidTypeIdException;

/** Passes the events that arrive as messages to the bus of this application. */
public final class BusReceiver
    implements SendsMessages,
        MessageListener,
        SmartInitializingSingleton,
        SmartLifecycle,
        DisposableBean {

  private static final int MAX_UNKNOWN_TYPES_LOGGED = 20;
  private static final Logger log = LoggerFactory.getLogger(BusReceiver.class);

  private final GossipNode node;
  private final GossipBusBridge bridge;
  private final LocalBus bus;
  private final BusRules rules;
  private final RefreshWaves waves;
  private final BusCounts counts;
  private final Set<String> unknownTypes = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean shuttingDown = new AtomicBoolean();
  private volatile Subscription subscription = () -> {};

  /** Creates a receiver that subscribes before the node starts. */
  public BusReceiver(
      GossipNode node,
      GossipBusBridge bridge,
      LocalBus bus,
      BusRules rules,
      RefreshWaves waves,
      BusCounts counts) {
    this.node = node;
    this.bridge = bridge;
    this.bus = bus;
    this.rules = rules;
    this.waves = waves;
    this.counts = counts;
  }

  @Override
  public void afterSingletonsInstantiated() {
    subscription = node.messages().subscribe(this);
  }

  @Override
  public void start() {
    waves.start();
    String reason = rules.whyClosed();
    if (reason != null) {
      log.warn("Spring Cloud Bus sends and accepts no events: {}", reason);
    }
  }

  @Override
  public void stop() {
    waves.stop();
  }

  @Override
  public boolean isRunning() {
    return waves.isRunning();
  }

  @Override
  public void destroy() {
    subscription.close();
  }

  @Override
  public void onMessage(ReceivedMessage message) {
    RemoteApplicationEvent event = read(message);
    if (event == null) {
      return;
    }
    if (!message.isOwn()) {
      bus.markAsRemote(event, message.publisher());
      receive(event, message.publisher());
    } else if (bus.matcher().isFromSelf(event)) {
      deliver(event); // only for ack and trace: the listeners have had it
    }
  }

  @Override
  public void onMissed(MissedMessages missed) {
    // Otherwise each host that fails would refresh all applications, an hour later.
    if (missed.reason() != MissedMessages.Reason.MEMBER_LOST) {
      waves.catchUp(this::catchUp);
    }
  }

  private @Nullable RemoteApplicationEvent read(ReceivedMessage message) {
    try {
      return bridge.read(message);
    } catch (InvalidTypeIdException e) {
      if (!message.isOwn()) {
        unknown(String.valueOf(e.getTypeId()));
      }
    } catch (RuntimeException e) {
      counts.warn(
          BusCounts.Outcome.FAILED,
          "A bus event of "
              + message.publisher()
              + " cannot be read. Its class needs a constructor without parameters, and the same"
              + " types of fields as at the sender",
          e);
    }
    return null;
  }

  private void unknown(String type) {
    counts.count(BusCounts.Outcome.UNKNOWN);
    if (unknownTypes.size() < MAX_UNKNOWN_TYPES_LOGGED && unknownTypes.add(type)) {
      log.info(
          "Bus events of type {} are ignored. To get them, name their package in"
              + " @RemoteApplicationEventScan",
          type.replaceAll("\\P{Print}", "?"));
    }
  }

  private void receive(RemoteApplicationEvent event, NodeId publisher) {
    if (!bus.matcher().isForSelf(event)) {
      deliver(event); // only for the trace
      return;
    }
    String reason = rules.whyRefused(event);
    if (reason != null) {
      counts.warn(
          BusCounts.Outcome.REFUSED,
          event.getClass().getSimpleName() + " of " + publisher + " is refused: " + reason,
          null);
      return;
    }
    counts.count(BusCounts.Outcome.RECEIVED);
    if (event instanceof ShutdownRemoteApplicationEvent) {
      shutDown(event);
    } else if (!goesInWaves(event)) {
      deliver(event);
    } else if (!waves.request(publisher, () -> deliver(event))) {
      counts.count(BusCounts.Outcome.MERGED);
    }
  }

  /** A subclass may have data that merging would lose, and one instance alone needs no waves. */
  private boolean goesInWaves(RemoteApplicationEvent event) {
    return event.getClass() == RefreshRemoteApplicationEvent.class
        && !String.valueOf(event.getDestinationService()).endsWith(BusId.suffix(node.id()));
  }

  /** Uses another thread, because the node waits for this one when it stops. */
  private void shutDown(RemoteApplicationEvent event) {
    if (shuttingDown.compareAndSet(false, true)) {
      Thread thread =
          new Thread(
              () -> {
                deliver(event);
                shuttingDown.set(false);
              },
              "gossip-bus-shutdown");
      thread.setDaemon(false);
      thread.start();
    }
  }

  private void catchUp() {
    if (rules.whyClosed() == null) {
      log.info(
          "Refreshing, because a missed message may have been a refresh"
              + " (gossip.bus.refresh-when-missed). Send other missed bus events again");
      deliver(new RefreshRemoteApplicationEvent(this, "gossip:missed", bus.matcher()::getBusId));
    }
  }

  private void deliver(RemoteApplicationEvent event) {
    try {
      bus.consumer().accept(event);
    } catch (Throwable e) { // other languages throw checked exceptions
      if (event instanceof ShutdownRemoteApplicationEvent && !node.isRunning()) {
        return; // the bus publishes its ack to the context that it has just closed
      }
      counts.warn(
          BusCounts.Outcome.FAILED,
          "A listener of "
              + event.getClass().getSimpleName()
              + " threw an exception. Correct the cause, and send the event again",
          e);
    }
  }
}
