package io.gossip.addon.table;

import io.gossip.revocation.Revocation;
import io.gossip.wire.TableEntry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Names the writers whose entries show that their clock differs from this node's. Thread-safe. */
public final class WriterClocks {
  private static final Duration TOLERANCE = Duration.ofMinutes(1);
  private static final long QUIET_NANOS = Duration.ofMinutes(10).toNanos();
  private static final int MOST_NAMED = 20;

  /**
   * Each write that follows a stamp from the future adds one to it, whatever its own clock says.
   */
  private static final int MOST_FOLLOWING_WRITES = 1_000;

  private static final Logger log = LoggerFactory.getLogger(WriterClocks.class);

  private final Clock clock;
  private final Set<String> named = new HashSet<>();
  private long namedSince = System.nanoTime();

  public WriterClocks(Clock clock) {
    this.clock = clock;
  }

  /** Warns of a setting from the future. */
  public void checkSetting(TableEntry entry) {
    String ahead = whyAhead(entry);
    if (ahead != null && !hasInheritedStamp(entry) && isDue(entry.writer())) {
      log.warn(
          "Setting {} can win against later writes after a network partition. {}",
          entry.key(),
          ahead);
    }
  }

  /** Returns a text that names the clock; {@code null} if the entry is not from the future. */
  public @Nullable String whyAhead(TableEntry entry) {
    Instant written = Instant.ofEpochMilli(entry.stamp());
    Instant now = Instant.ofEpochMilli(clock.millis());
    if (!written.isAfter(now.plus(TOLERANCE))) {
      return null;
    }
    return "The clock of "
        + (hasInheritedStamp(entry) ? "an earlier writer of this key" : entry.writer())
        + " was ahead of this node's: the write has the time "
        + written
        + ", but here it is "
        + now
        + ". Synchronize the clocks";
  }

  /** Warns of a new revocation that has ended before it arrives. */
  public void checkRevocation(TableEntry entry, Revocation revocation) {
    Instant now = Instant.ofEpochMilli(clock.millis());
    if (!revocation.until().isAfter(now) && isDue(entry.writer())) {
      log.warn(
          "The revocation of {} has no effect here: it ends at {}, but here it is {}. Unless this"
              + " node was down or unreachable, the clock of {} is behind this node's: synchronize the"
              + " clocks, and revoke again",
          revocation.subject(),
          revocation.until(),
          now,
          entry.writer());
    }
  }

  private static boolean hasInheritedStamp(TableEntry entry) {
    return !entry.replaced().isEmpty()
        && entry.stamp() - entry.replaced().get(0).stamp() <= MOST_FOLLOWING_WRITES;
  }

  private synchronized boolean isDue(String writer) {
    if (System.nanoTime() - namedSince > QUIET_NANOS) {
      named.clear();
      namedSince = System.nanoTime();
    }
    return named.size() < MOST_NAMED && named.add(writer);
  }
}
