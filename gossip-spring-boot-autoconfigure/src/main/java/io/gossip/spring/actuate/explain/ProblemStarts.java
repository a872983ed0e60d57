package io.gossip.spring.actuate.explain;

import io.gossip.membership.NodeId;
import io.gossip.membership.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** When each present problem was first reported. Thread-safe. */
final class ProblemStarts {

  /** A problem that returns within this time has not been over, as in the log. */
  private static final Duration OVER = Duration.ofSeconds(3);

  private record Key(Problem.Kind kind, NodeId member) {}

  private record Seen(Instant first, Instant last) {}

  private final Map<Key, Seen> seen = new HashMap<>();

  /** Notes all problems that are present now, and forgets those that are over. */
  synchronized void update(Instant now, List<Problem> present) {
    present.forEach(each -> note(now, each));
    seen.values().removeIf(each -> Duration.between(each.last, now).abs().compareTo(OVER) >= 0);
  }

  /** Notes that a problem is present now, and returns its start. */
  synchronized Instant note(Instant now, Problem problem) {
    return seen.merge(
            new Key(problem.kind(), problem.member()),
            new Seen(now, now),
            (known, latest) -> new Seen(known.first, now))
        .first;
  }
}
