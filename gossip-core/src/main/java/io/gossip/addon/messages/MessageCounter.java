package io.gossip.addon.messages;

import io.gossip.membership.NodeId;
import io.gossip.membership.Problem;
import io.gossip.message.MessageRefusedException;
import io.gossip.message.MessageStats;
import io.gossip.message.MissedMessages;
import io.gossip.swim.TokenBucket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts what happens to messages over all runs, and tells operators of missed and refused ones.
 * Thread-safe.
 */
final class MessageCounter {

  private static final long MINUTE = TimeUnit.MINUTES.toNanos(1);
  private static final long PROBLEM_NANOS = 5 * MINUTE;
  private static final Logger log = LoggerFactory.getLogger(MessageExchange.class);

  final LongAdder published = new LongAdder();

  private final long createdAt = System.nanoTime();
  private final TokenBucket logLines = new TokenBucket(10, 1.0 / 6);
  private long delivered;
  private long missed;
  private long refused;
  private @Nullable Problem lastRefusal;
  private long refusedAt;
  private Duration totalLag = Duration.ZERO;
  private long minute;
  private long lagOfMinute;
  private long lagOfLastMinute;

  /** Returns the time of this add-on. */
  long now() {
    return System.nanoTime() - createdAt;
  }

  synchronized void delivered(int count, long ageNanos) {
    delivered += count;
    totalLag = totalLag.plusNanos((long) ((double) ageNanos * count));
    forgetOldLag();
    lagOfMinute = Math.max(lagOfMinute, ageNanos);
  }

  synchronized void missed(MissedMessages report) {
    if (report.count() == 0 && delivered == 0) {
      return; // as far as this node knows, the cluster does not use messages
    }
    missed++;
    if (logLines.take(now(), 1)) {
      log.warn(
          "{}. Listeners are told, so that they can load their data again", report.description());
    }
  }

  /**
   * Counts a refusal. It is also a problem, because frameworks only log what is thrown after a
   * commit.
   */
  synchronized void refused(NodeId self, MessageRefusedException refusal) {
    refused++;
    if (refusal.reason() != MessageRefusedException.Reason.NOT_RUNNING) {
      refusedAt = now();
      lastRefusal =
          new Problem(
              Problem.Kind.MESSAGES_REFUSED,
              self,
              "Message " + refusal.getMessage(),
              "No listener has got it: publish it again, or let the listeners load their data again");
    }
  }

  /** Runs a change of this member's state for which no caller could handle an exception. */
  void warnIfStateIsFull(Runnable change) {
    try {
      change.run();
    } catch (IllegalArgumentException e) {
      synchronized (this) {
        if (logLines.take(now(), 10)) {
          log.warn(
              "Messages may be lost, because they need a key in the state of this member: {}. Announce less metadata",
              e.getMessage());
        }
      }
    }
  }

  synchronized List<Problem> problems() {
    return lastRefusal != null && now() - refusedAt < PROBLEM_NANOS
        ? List.of(lastRefusal)
        : List.of();
  }

  synchronized MessageStats stats(int waiting) {
    forgetOldLag();
    return new MessageStats(
        published.sum(),
        delivered,
        missed,
        refused,
        totalLag,
        Duration.ofNanos(Math.max(lagOfMinute, lagOfLastMinute)),
        waiting);
  }

  private void forgetOldLag() {
    long current = now() / MINUTE;
    if (current != minute) {
      lagOfLastMinute = current == minute + 1 ? lagOfMinute : 0;
      lagOfMinute = 0;
      minute = current;
    }
  }
}
