package io.gossip.netty;

import io.gossip.membership.NodeId;
import io.gossip.membership.Problem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;

/** Logs each problem once when it begins, and once when it is over. Not thread-safe. */
public final class ProblemLog {
  /** A problem that returns within this time has not been over. */
  private static final long OVER_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** A node that cannot join logs a new reason at most once in this time. */
  private static final long NEW_REASON_NANOS = TimeUnit.SECONDS.toNanos(30);

  private static final Logger log = LoggerFactory.getLogger(ProblemLog.class);

  private record Key(Problem.Kind kind, NodeId member) {}

  private static final class Entry {
    final long since;
    String logged = "";
    long loggedAt;
    long seenAt;

    Entry(long since) {
      this.since = since;
    }
  }

  private final Map<Key, Entry> entries = new LinkedHashMap<>();

  /** Creates a log that knows no problem yet. */
  public ProblemLog() {}

  /** Logs what has changed since the last call. */
  public void update(long now, NodeId node, List<Problem> problems) {
    for (Problem problem : problems) {
      // Lost large datagrams stay one problem while further paths are found.
      boolean isOnePerNode = problem.kind() == Problem.Kind.LARGE_DATAGRAMS_LOST;
      Key key = new Key(problem.kind(), isOnePerNode ? node : problem.member());
      Entry entry = entries.computeIfAbsent(key, absent -> new Entry(now));
      entry.seenAt = now;
      if (entry.logged.isEmpty() || hasNewReason(now, problem, entry)) {
        entry.logged = problem.description();
        entry.loggedAt = now;
        line(key.kind == Problem.Kind.ID_CONFLICT ? Level.ERROR : Level.WARN, key)
            .log("Gossip problem {} at {}: {}", key.kind, node, problem);
      }
    }
    entries.entrySet().removeIf(each -> logIfOver(now, node, each.getKey(), each.getValue()));
  }

  private static boolean hasNewReason(long now, Problem problem, Entry entry) {
    return problem.kind() == Problem.Kind.NOT_JOINED
        && now - entry.loggedAt >= NEW_REASON_NANOS
        && !problem.description().equals(entry.logged);
  }

  private static boolean logIfOver(long now, NodeId node, Key key, Entry entry) {
    boolean isOver = now - entry.seenAt >= OVER_NANOS;
    if (isOver) {
      line(Level.INFO, key)
          .log(
              "Gossip problem {} at {}{} is over; it was reported {} s ago",
              key.kind,
              node,
              key.member.equals(node) ? "" : " with " + key.member,
              TimeUnit.NANOSECONDS.toSeconds(now - entry.since));
    }
    return isOver;
  }

  private static LoggingEventBuilder line(Level level, Key key) {
    return log.atLevel(level)
        .addKeyValue("gossip.problem", key.kind.name())
        .addKeyValue("gossip.member", key.member.value());
  }
}
