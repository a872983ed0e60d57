package io.gossip.spring.bus;

import io.gossip.membership.OneLine;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts what happens to the events of the bus, and limits the warnings about them. Thread-safe.
 */
public final class BusCounts {

  /** What has happened to an event. */
  public enum Outcome {
    /** It was published to the cluster. */
    SENT,
    /** It was refused in the application that published it. */
    UNSENT,
    /** It came from another member, and was accepted. */
    RECEIVED,
    /** It came from another member, and is not allowed here. */
    REFUSED,
    /** This application has no class for it. */
    UNKNOWN,
    /** It could not be read, or a listener threw an exception. */
    FAILED,
    /** It asked for a refresh while another one was waiting. */
    MERGED
  }

  private static final int MAX_WARNINGS_PER_MINUTE = 10;
  private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final Logger log = LoggerFactory.getLogger(GossipBusBridge.class);

  private final Map<Outcome, Long> counts = new EnumMap<>(Outcome.class);
  private final Map<Outcome, Integer> warnings = new EnumMap<>(Outcome.class);
  private long minuteStart = System.nanoTime();

  /** Returns the number of events with this outcome. */
  public synchronized long of(Outcome outcome) {
    return counts.getOrDefault(outcome, 0L);
  }

  synchronized void count(Outcome outcome) {
    counts.merge(outcome, 1L, Long::sum);
  }

  void warn(Outcome outcome, String sentence, @Nullable Throwable cause) {
    if (mayWarn(outcome)) {
      log.warn(OneLine.of(sentence), cause == null ? null : OneLine.trace(cause));
    }
    count(outcome);
  }

  private synchronized boolean mayWarn(Outcome outcome) {
    long now = System.nanoTime();
    if (now - minuteStart >= MINUTE_NANOS) {
      minuteStart = now;
      warnings.clear();
    }
    return warnings.merge(outcome, 1, Integer::sum) <= MAX_WARNINGS_PER_MINUTE;
  }
}
