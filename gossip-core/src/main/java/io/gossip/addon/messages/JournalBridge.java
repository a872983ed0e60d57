package io.gossip.addon.messages;

import io.gossip.addon.messages.protocol.journal.JournalMembers;
import io.gossip.addon.messages.protocol.journal.MessageOutput;
import io.gossip.addon.messages.protocol.journal.MessageQuota;
import io.gossip.addon.messages.protocol.journal.Messaging;
import io.gossip.addon.messages.protocol.stream.Batch;
import io.gossip.internal.run.NodeDriver;
import io.gossip.membership.Member;
import io.gossip.message.MissedMessages;
import io.gossip.message.ReceivedMessage;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.engine.Swim;
import io.gossip.wire.Limits;
import io.gossip.wire.Protocol;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Passes messages to and from members without message streams, at the rate of their version. One
 * object serves one run. Thread-safe.
 */
final class JournalBridge implements MessageOutput {

  /** The clocks of two machines are taken to differ by less. */
  private static final long CLOCK_DOUBT_MILLIS = 60_000;

  private static final long NEVER = Long.MIN_VALUE / 2;

  private final MessageParts parts;
  private final Messaging protocol;
  private final Map<Long, CompletableFuture<Void>> unheld = new HashMap<>();
  private final AtomicBoolean isSkipDue = new AtomicBoolean();
  private @Nullable MessageQuota quota;
  private long tickets;
  private long toldUpTo = NEVER;

  /** The time of the last message that was published while no such member was active. */
  private volatile long unaddressedAt = NEVER;

  JournalBridge(MessageParts parts, Swim engine) {
    this.parts = parts;
    this.protocol = engine.extend(host -> new Messaging(host, this));
  }

  synchronized void begin(SwimConfig config) {
    quota = new MessageQuota(config);
  }

  /** Notes a message that needs no journal, as far as this node knows. */
  void leftOut(long now) {
    unaddressedAt = now;
  }

  /** Tells a member that joins or returns of what was left out during its life. */
  void checkArrivals(NodeDriver driver) {
    long last = unaddressedAt;
    if (last == NEVER || last == toldUpTo) {
      return;
    }
    long millis = System.currentTimeMillis() - (parts.now() - last) / 1_000_000;
    if (parts.dispatcher().view().members().stream()
        .anyMatch(member ->
            JournalMembers.needsJournal(member)
                && member.generation() < millis + CLOCK_DOUBT_MILLIS)) {
      toldUpTo = last;
      skip(driver);
    }
  }

  /**
   * Returns when the message is held; {@code null} if it is too large or too much, which these
   * members are told.
   */
  synchronized @Nullable CompletableFuture<Void> publish(
      NodeDriver driver, String name, byte[] payload, int bytes) {
    if (quota == null
        || bytes > Limits.MESSAGE_BYTES
        || quota.take(parts.now(), bytes, parts.dispatcher().view().members().size()) > 0) {
      skip(driver);
      return null;
    }
    long ticket = tickets++;
    byte[] copy = payload.clone();
    CompletableFuture<Void> held = new CompletableFuture<>();
    unheld.put(ticket, held);
    driver.postToExtension(now -> protocol.publish(now, ticket, name, copy));
    return held;
  }

  private void skip(NodeDriver driver) {
    if (isSkipDue.compareAndSet(false, true)) {
      driver.postToExtension(protocol::skip);
    }
  }

  @Override
  public void skipsTold() {
    isSkipDue.set(false);
  }

  synchronized void end() {
    List.copyOf(unheld.keySet()).forEach(ticket -> held(ticket, false));
  }

  @Override
  public synchronized void held(long ticket, boolean isHeld) {
    CompletableFuture<Void> held = unheld.remove(ticket);
    if (held != null) {
      parts.complete(held, isHeld);
    }
  }

  @Override
  public void received(ReceivedMessage message) {
    count(message);
    Batch.Builder single = new Batch.Builder();
    single.add(message.name().getBytes(StandardCharsets.UTF_8), message.payload());
    parts.listeners().deliver(message.publisher(), false, single.build(), message.age().toNanos());
  }

  @Override
  public void missed(MissedMessages report) {
    parts.listeners().missed(report);
  }

  @Override
  public MessageOutput of(@Nullable Member publisher) {
    return publisher != null
            && !Protocol.hasMessageStreams(publisher.protocol())
            && Protocol.hasBroadcasts(publisher.protocol())
        ? this
        : new NotDelivered(publisher == null);
  }

  private synchronized void count(ReceivedMessage message) {
    if (quota != null) {
      quota.received(parts.now(), message);
    }
  }

  /**
   * For a journal whose messages come over streams as well. Of an unknown publisher that is
   * uncertain, so its messages are reported.
   */
  private final class NotDelivered implements MessageOutput {
    private final boolean isUnknown;

    NotDelivered(boolean isUnknown) {
      this.isUnknown = isUnknown;
    }

    @Override
    public void received(ReceivedMessage message) {
      count(message);
      missed(new MissedMessages(MissedMessages.Reason.PUBLISHER_GONE, message.publisher(), 1));
    }

    @Override
    public void missed(MissedMessages report) {
      if (isUnknown) {
        parts.listeners().missed(report);
      }
    }

    @Override
    public void held(long ticket, boolean isHeld) {
      JournalBridge.this.held(ticket, isHeld);
    }
  }
}
