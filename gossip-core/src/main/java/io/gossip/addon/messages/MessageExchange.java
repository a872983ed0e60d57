package io.gossip.addon.messages;

import io.gossip.addon.messages.protocol.stream.Batch;
import io.gossip.addon.messages.protocol.stream.MessageStreams;
import io.gossip.addon.messages.protocol.stream.StreamMember;
import io.gossip.internal.delivery.EventDispatcher;
import io.gossip.internal.run.AddOn;
import io.gossip.internal.run.NodeDriver;
import io.gossip.membership.NodeId;
import io.gossip.membership.OneLine;
import io.gossip.membership.Problem;
import io.gossip.message.MessageListener;
import io.gossip.message.MessageRefusedException;
import io.gossip.message.MessageRefusedException.Reason;
import io.gossip.message.MessageStats;
import io.gossip.message.MissedMessages;
import io.gossip.message.Publication;
import io.gossip.netty.Protection;
import io.gossip.netty.ShellStats;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.engine.Swim;
import io.gossip.wire.Limits;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps publishers to the limits, and tells the cluster whether this node listens. Thread-safe; it
 * stays the same across stops and starts of the node.
 */
public final class MessageExchange implements AddOn {

  private static final Duration RETRY = Duration.ofMillis(100);

  private final MessageCounter counter = new MessageCounter();
  private final LocalListeners listeners;
  private final MessageParts parts;

  /** A lock of its own, so that the loop of membership never waits for publishers. */
  private final Object listening = new Object();

  private volatile long subscribedAt = MessageStreams.NOT_LISTENING;
  private volatile long askedListenersAt;
  private volatile @Nullable MessageRun run;

  // Guarded by this
  private @Nullable MessageRun accepting;
  private boolean hasRun;
  private @Nullable String lastName;
  private byte[] lastNameBytes = {};

  /**
   * Creates the add-on.
   *
   * @param state changes the state of this member
   */
  public MessageExchange(
      EventDispatcher dispatcher,
      Protection protection,
      long bufferBytes,
      ShellStats stats,
      Consumer<Map<String, @Nullable String>> state) {
    MessageMemory memory = new MessageMemory(bufferBytes);
    this.listeners = new LocalListeners(dispatcher, protection, stats, memory, counter);
    this.parts =
        new MessageParts(
            dispatcher,
            protection,
            memory,
            counter,
            listeners,
            dispatcher.addQueue(MessageExchange.class),
            state);
  }

  /** Publishes a message, or throws the reason why not. */
  public synchronized Publication publish(String name, byte[] payload) {
    byte[] nameBytes = bytesOf(name);
    Publication publication =
        admit(name, nameBytes.length + payload.length).publish(nameBytes, payload);
    counter.published.increment();
    return publication;
  }

  private byte[] bytesOf(String name) {
    if (!name.equals(lastName)) {
      if (!Limits.isMessageName(name)) {
        throw new IllegalArgumentException(
            "the name of a message must have 1 to "
                + Limits.KEY_BYTES
                + " bytes and no control characters, but was '"
                + OneLine.of(name)
                + "'");
      }
      lastNameBytes = name.getBytes(StandardCharsets.UTF_8);
      lastName = name;
    }
    return lastNameBytes;
  }

  private MessageRun admit(String name, int bytes) {
    if (bytes > Batch.MESSAGE_BYTES) {
      throw refuse(
          Reason.TOO_LARGE,
          String.format(
              Locale.ROOT,
              "%s has %,d bytes, a message has room for %,d: publish where to find it instead",
              name,
              bytes,
              Batch.MESSAGE_BYTES));
    }
    if (accepting == null || accepting.isSilent()) {
      throw refuse(
          Reason.NOT_RUNNING,
          name
              + " cannot be published, because gossip node "
              + self()
              + (accepting == null
                  ? " is not running: publish after its start and before it leaves"
                  : " is silent: another process has its id"));
    }
    if (!parts.memory().hasRoomForUnheld(bytes)) {
      throw refuse(
          Reason.TOO_MANY,
          name
              + " cannot be published, because the buffer of "
              + (parts.memory().total() >> 20)
              + " MiB is full of messages that too few members hold yet: wait for held() now and then,"
              + " or raise gossip.messages.buffer-size");
    }
    return accepting;
  }

  private MessageRefusedException refuse(Reason reason, String text) {
    MessageRefusedException refusal =
        new MessageRefusedException(
            reason, reason == Reason.TOO_MANY ? RETRY : Duration.ZERO, text);
    counter.refused(self(), refusal);
    return refusal;
  }

  private NodeId self() {
    return parts.dispatcher().view().self().id();
  }

  /** Calls the listener for each message, until the returned action is run. */
  public Runnable subscribe(MessageListener listener) {
    Runnable removal = listeners.add(listener);
    try {
      askListeners(parts.now());
    } catch (RuntimeException e) { // the state has no room
      removal.run();
      throw e;
    }
    return () -> {
      removal.run();
      askListeners(askedListenersAt);
    };
  }

  @Override
  public void keep(boolean keeps) {
    listeners.keep(keeps);
    askListeners(parts.now());
  }

  /**
   * Announces whether this node listens. If it begins to, it wants the messages since this time.
   */
  private void askListeners(long since) {
    synchronized (listening) {
      askedListenersAt = parts.now();
      boolean listens = listeners.isAnyListening();
      if (listens != (subscribedAt != MessageStreams.NOT_LISTENING)) {
        parts.announce(StreamMember.LISTENS, listens ? "" : null);
        subscribedAt = listens ? since : MessageStreams.NOT_LISTENING;
      }
    }
  }

  /** Returns the counts over all runs. */
  public MessageStats stats() {
    return counter.stats(listeners.waiting());
  }

  @Override
  public List<Problem> problems() {
    return counter.problems();
  }

  @Override
  public void prepare() {
    listeners.mute(false);
    askListeners(askedListenersAt);
  }

  @Override
  public void extend(Swim engine) {
    run = new MessageRun(parts, engine, () -> subscribedAt);
  }

  /** Begins a run of the node. What was published since the last one does not arrive. */
  @Override
  public synchronized void begin(NodeDriver driver, SwimConfig config) {
    accepting = Objects.requireNonNull(run);
    accepting.begin(driver, config);
    if (hasRun) {
      parts.announce(StreamMember.UNDELIVERED, null);
      listeners.missed(new MissedMessages(MissedMessages.Reason.AWAY, null, 0));
    }
    hasRun = true;
  }

  @Override
  public void sweep() {
    Objects.requireNonNull(run).sweep();
    counter.warnIfStateIsFull(() -> askListeners(askedListenersAt));
  }

  @Override
  public synchronized void refuseFurther() {
    accepting = null;
  }

  @Override
  public void windDown() {
    refuseFurther();
    listeners.mute(true);
    askListeners(askedListenersAt);
  }

  @Override
  public void end() {
    MessageRun ended = run;
    run = null;
    if (ended != null) {
      ended.end();
    }
  }
}
