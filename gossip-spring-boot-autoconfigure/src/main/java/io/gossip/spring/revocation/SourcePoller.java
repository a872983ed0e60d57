package io.gossip.spring.revocation;

import io.gossip.GossipNode;
import io.gossip.message.MessageListener;
import io.gossip.message.MessageRefusedException;
import io.gossip.message.MissedMessages;
import io.gossip.message.ReceivedMessage;
import io.gossip.revocation.Revocation;
import io.gossip.revocation.RevocationSource;
import io.gossip.spring.service.RevocationChange;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks this member's source, if it has one, and tells the others when to ask theirs. That message
 * has no content, so it cannot change a list.
 */
final class SourcePoller implements MessageListener {

  static final String ASK_NOW = "gossip.revocation.ask";

  private static final Duration RETRY = Duration.ofSeconds(5);
  private static final Logger log = LoggerFactory.getLogger(SourcePoller.class);

  private final GossipNode node;
  private final @Nullable TimedSource source;
  private final Duration interval;
  private final PacedTask asking = new PacedTask("gossip-revocation-source", this::ask);
  private final PacedTask telling = new PacedTask("gossip-revocation-message", this::tell);
  private final Failures failures =
      new Failures("The RevocationSource", "Its last answer stays in force. Check the issuer");
  private final AtomicBoolean othersAreTold = new AtomicBoolean();
  private volatile CompletableFuture<Boolean> firstCall = new CompletableFuture<>();
  private volatile long lastCall;

  SourcePoller(
      GossipNode node, @Nullable RevocationSource source, GossipRevocationProperties properties) {
    this.node = node;
    this.source = source == null ? null : new TimedSource(source, properties.sourceTimeout());
    this.interval = properties.interval();
  }

  /** Returns a future that completes when the source has answered or failed once. */
  CompletableFuture<?> start() {
    telling.start();
    if (source == null) {
      return CompletableFuture.completedFuture(true);
    }
    firstCall = new CompletableFuture<>();
    lastCall = System.nanoTime();
    asking.start();
    askHere();
    return firstCall;
  }

  void stop() {
    asking.stop();
    telling.stop();
  }

  void askIfDue() {
    long waited = System.nanoTime() - lastCall;
    if (waited >= interval.toNanos() || (failures.problem() != null && waited >= RETRY.toNanos())) {
      asking.request();
    }
  }

  void askEverywhere() {
    askHere();
    telling.request();
  }

  /** Asks without telling the others of a change. */
  void askHere() {
    othersAreTold.set(true);
    asking.request();
  }

  @Override
  public void onMessage(ReceivedMessage message) {
    if (message.name().equals(ASK_NOW) && !message.isOwn()) {
      askHere();
    }
  }

  @Override
  public void onMissed(MissedMessages missed) {
    // Otherwise each message of a revoked member would make all members call the issuer.
    if (missed.reason() != MissedMessages.Reason.REVOKED) {
      askHere();
    }
  }

  boolean hasSource() {
    return source != null;
  }

  Failures failures() {
    return failures;
  }

  private synchronized void ask() {
    CompletableFuture<Boolean> call = firstCall;
    lastCall = System.nanoTime();
    boolean wereTold = othersAreTold.getAndSet(false);
    List<Revocation> before = answer();
    try {
      node.revocations().ask(Objects.requireNonNull(source));
      failures.succeeded();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return;
    } catch (Exception e) {
      failures.failed(e);
    }
    call.complete(true);
    if (!wereTold
        && !othersAreTold.get()
        && !RevocationChange.between(before, answer()).isEmpty()) {
      telling.request();
    }
  }

  private List<Revocation> answer() {
    Instant now = Instant.now();
    return node.revocations().stored().answer().stream()
        .filter(entry -> entry.until().isAfter(now))
        .toList();
  }

  private void tell() {
    try {
      node.messages().publish(ASK_NOW, "");
    } catch (MessageRefusedException e) {
      log.debug("The other members are told later to ask their sources", e);
      telling.request();
    }
  }
}
