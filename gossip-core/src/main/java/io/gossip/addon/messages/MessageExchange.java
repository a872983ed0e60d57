package io.gossip.addon.messages;

import io.gossip.addon.messages.protocol.journal.MessageOutput;
import io.gossip.addon.messages.protocol.journal.MessageQuota;
import io.gossip.addon.messages.protocol.journal.Messaging;
import io.gossip.internal.delivery.CallQueue;
import io.gossip.internal.delivery.EventDispatcher;
import io.gossip.internal.run.AddOn;
import io.gossip.internal.run.NodeDriver;
import io.gossip.membership.Membership;
import io.gossip.membership.NodeId;
import io.gossip.membership.OneLine;
import io.gossip.message.MessageListener;
import io.gossip.message.MessageRefusedException;
import io.gossip.message.MessageRefusedException.Reason;
import io.gossip.message.MessageStats;
import io.gossip.message.MissedMessages;
import io.gossip.message.Publication;
import io.gossip.message.ReceivedMessage;
import io.gossip.netty.Protection;
import io.gossip.netty.ShellStats;
import io.gossip.revocation.RevocationList;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimReport.Phase;
import io.gossip.swim.TokenBucket;
import io.gossip.swim.engine.Swim;
import io.gossip.wire.JournalEntry;
import io.gossip.wire.Limits;
import io.gossip.wire.Protocol;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes messages between the threads of the application and the I/O thread, keeps publishers to
 * the limits, and counts. Thread-safe; it stays the same across stops and starts of the node.
 */
public final class MessageExchange implements AddOn, MessageOutput {

  private static final long MINUTE = TimeUnit.MINUTES.toNanos(1);
  private static final MissedMessages OVERFLOW =
      new MissedMessages(MissedMessages.Reason.SLOW_LISTENER, null, 0);
  private static final Logger log = LoggerFactory.getLogger(MessageExchange.class);

  private final EventDispatcher dispatcher;
  private final Protection protection;
  private final int capacity;
  private final ShellStats stats;
  private final long createdAt = System.nanoTime();

  /**
   * Completes the futures of publishers on one thread. Each entry is a message that the quota has
   * allowed.
   */
  private final CallQueue receipts;

  // Guarded by this
  private final Map<Long, CompletableFuture<Void>> unconfirmed = new HashMap<>();
  private final Map<CallQueue, MessageListener> listeners = new LinkedHashMap<>();
  private final TokenBucket logLines = new TokenBucket(10, 1.0 / 6);
  private @Nullable List<Consumer<MessageListener>> kept;
  private @Nullable Messaging protocol;
  private @Nullable Run run;
  private boolean hasRun;
  private long published;
  private long delivered;
  private long missed;
  private long refused;
  private Duration totalLag = Duration.ZERO;
  private long minute;
  private long lagOfMinute;
  private long lagOfLastMinute;

  private record Run(NodeDriver driver, Messaging protocol, MessageQuota quota) {}

  public MessageExchange(
      EventDispatcher dispatcher, Protection protection, int capacity, ShellStats stats) {
    this.dispatcher = dispatcher;
    this.protection = protection;
    this.capacity = capacity;
    this.stats = stats;
    this.receipts = dispatcher.addQueue(MessageExchange.class);
  }

  /** Publishes a message, or throws the reason why not. */
  public synchronized Publication publish(String name, byte[] payload) {
    if (!JournalEntry.isValidName(name)) {
      throw new IllegalArgumentException(
          "the name of a message must have 1 to "
              + Limits.KEY_BYTES
              + " bytes and no control characters, but was '"
              + OneLine.of(name)
              + "'");
    }
    Membership view = dispatcher.view();
    Run current = admit(name, name.getBytes(StandardCharsets.UTF_8).length + payload.length, view);
    long ticket = published++;
    byte[] copy = payload.clone();
    CompletableFuture<Void> held = new CompletableFuture<>();
    unconfirmed.put(ticket, held);
    current.driver.postToExtension(now -> current.protocol.publish(now, ticket, name, copy));
    int tooOld = tooOld(view);
    return new Publication(
        Math.max(0, view.members().size() - 1 - tooOld), tooOld, held.minimalCompletionStage());
  }

  private Run admit(String name, int bytes, Membership view) {
    if (bytes > Limits.MESSAGE_BYTES) {
      throw refuse(
          Reason.TOO_LARGE,
          0,
          String.format(
              Locale.ROOT,
              "%s has %,d bytes, a message has room for %,d: publish where to find it instead",
              name,
              bytes,
              Limits.MESSAGE_BYTES));
    }
    if (run == null || run.driver.phase() == Phase.CONFLICT) {
      throw refuse(
          Reason.NOT_RUNNING,
          0,
          name
              + " cannot be published, because gossip node "
              + view.self().id()
              + (run == null
                  ? " is not running: publish after its start and before it leaves"
                  : " is silent: another process has its id"));
    }
    long wait = run.quota.take(now(), bytes, view.members().size());
    if (wait > 0) {
      throw refuse(
          Reason.TOO_MANY,
          wait,
          String.format(
              Locale.ROOT,
              "%s cannot be published for %,d ms, because the cluster publishes more than %,d bytes"
                  + " a second (a message counts as at least %d): publish less, or raise"
                  + " gossip.swim.bandwidth on all members",
              name,
              wait / 1_000_000 + 1,
              run.quota.bytesPerSecond(),
              MessageQuota.LEAST_BYTES));
    }
    return run;
  }

  private MessageRefusedException refuse(Reason reason, long waitNanos, String text) {
    refused++;
    return new MessageRefusedException(reason, Duration.ofNanos(waitNanos), text);
  }

  /** Calls the listener for each message, until the returned action is run. */
  public synchronized Runnable subscribe(MessageListener listener) {
    CallQueue queue = dispatcher.addQueue(listener.getClass());
    listeners.put(queue, listener);
    if (kept != null) {
      kept.forEach(call -> queue.add(() -> call.accept(listener)));
      dispatcher.deliver();
    }
    return () -> unsubscribe(queue);
  }

  @Override
  public synchronized void keep(boolean keeps) {
    kept = keeps ? new ArrayList<>() : null;
  }

  private synchronized void unsubscribe(CallQueue queue) {
    listeners.remove(queue);
    dispatcher.removeQueue(queue);
  }

  /** Returns the counts over all runs. */
  public synchronized MessageStats stats() {
    forgetOldLag();
    return new MessageStats(
        published,
        delivered,
        missed,
        refused,
        totalLag,
        Duration.ofNanos(Math.max(lagOfMinute, lagOfLastMinute)),
        listeners.keySet().stream().mapToInt(CallQueue::waiting).max().orElse(0),
        tooOld(dispatcher.view()));
  }

  @Override
  public synchronized void extend(Swim engine) {
    protocol = engine.extend(host -> new Messaging(host, this));
  }

  /** Begins a run of the node. What was published since the last one does not arrive. */
  @Override
  public synchronized void begin(NodeDriver driver, SwimConfig config) {
    run = new Run(driver, Objects.requireNonNull(protocol), new MessageQuota(config));
    if (hasRun) {
      missed(new MissedMessages(MissedMessages.Reason.AWAY, null, 0));
    }
    hasRun = true;
  }

  /**
   * Refuses further messages. Those accepted so far reach the I/O thread before a leave or a stop
   * that follows.
   */
  @Override
  public synchronized void refuseFurther() {
    run = null;
  }

  @Override
  public synchronized void end() {
    List.copyOf(unconfirmed.keySet()).forEach(ticket -> held(ticket, false));
  }

  @Override
  public void received(ReceivedMessage message) {
    if (!message.isOwn() && isRevoked(message.publisher())) {
      missed(new MissedMessages(MissedMessages.Reason.REVOKED, message.publisher(), 1));
    } else {
      deliver(message);
    }
  }

  private boolean isRevoked(NodeId id) {
    RevocationList revoked = protection.revoked();
    return dispatcher
        .view()
        .find(id)
        .map(revoked::find)
        .orElseGet(() -> revoked.find(id))
        .isPresent();
  }

  private synchronized void deliver(ReceivedMessage message) {
    if (run != null) {
      run.quota.received(now(), message);
    }
    delivered++;
    totalLag = totalLag.plus(message.age());
    forgetOldLag();
    lagOfMinute = Math.max(lagOfMinute, message.age().toNanos());
    offer(listener -> listener.onMessage(message));
  }

  @Override
  public synchronized void missed(MissedMessages report) {
    count(report);
    offer(listener -> listener.onMissed(report));
  }

  @Override
  public synchronized void held(long ticket, boolean isHeld) {
    CompletableFuture<Void> held = unconfirmed.remove(ticket);
    if (held != null) {
      receipts.add(() -> complete(held, isHeld));
      dispatcher.deliver();
    }
  }

  private static void complete(CompletableFuture<Void> held, boolean isHeld) {
    if (isHeld) {
      held.complete(null);
    } else {
      held.completeExceptionally(
          new IllegalStateException(
              "too few members have confirmed the message before it expired or this node stopped;"
                  + " it may be lost"));
    }
  }

  /**
   * When a queue is full, its messages are dropped, and its listener is told that it has missed
   * them.
   */
  private void offer(Consumer<MessageListener> call) {
    if (kept != null && kept.size() < capacity) {
      kept.add(call);
    } else if (kept != null) {
      kept.clear();
      kept.add(listener -> listener.onMissed(OVERFLOW));
    }
    listeners.forEach(
        (queue, listener) -> {
          if (queue.waiting() < capacity) {
            queue.add(() -> call.accept(listener));
            return;
          }
          stats.add(ShellStats.Counter.EVENTS_DROPPED, queue.waiting() + 1);
          count(OVERFLOW);
          queue.clear();
          queue.add(() -> listener.onMissed(OVERFLOW));
        });
    dispatcher.deliver();
  }

  private void count(MissedMessages report) {
    if (report.reason() == MissedMessages.Reason.AWAY && delivered == 0) {
      return; // as far as this node knows, the cluster does not use messages
    }
    missed++;
    if (logLines.take(now(), 1)) {
      log.warn(
          "{}. Listeners are told, so that they can load their data again", report.description());
    }
  }

  private void forgetOldLag() {
    long current = now() / MINUTE;
    if (current != minute) {
      lagOfLastMinute = current == minute + 1 ? lagOfMinute : 0;
      lagOfMinute = 0;
      minute = current;
    }
  }

  private static int tooOld(Membership view) {
    return (int)
        view.members().stream()
            .filter(member -> !Protocol.hasBroadcasts(member.protocol()))
            .count();
  }

  private long now() {
    return System.nanoTime() - createdAt;
  }
}
