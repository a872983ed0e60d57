package io.gossip.internal.run;

import io.gossip.internal.io.SocketShortage;
import io.gossip.membership.NodeId;
import io.gossip.membership.Problem;
import io.gossip.netty.ProblemLog;
import io.gossip.swim.engine.Swim;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The present problems of one node. The event loop checks for them; any thread may read them. */
final class ProblemMonitor {
  /** Problems that blame seeds or the network, and that a shortage of sockets explains. */
  private static final Set<Problem.Kind> NEED_SOCKETS =
      EnumSet.of(Problem.Kind.NOT_JOINED, Problem.Kind.TCP_BLOCKED);

  private final Swim swim;
  private final NodeParts parts;
  private final SocketShortage shortage;
  private final @Nullable Failure failure;
  private final ProblemLog log = new ProblemLog();
  private volatile List<Problem> current = List.of();

  ProblemMonitor(Swim swim, NodeParts parts, SocketShortage shortage, @Nullable Failure failure) {
    this.swim = swim;
    this.parts = parts;
    this.shortage = shortage;
    this.failure = failure;
  }

  void check(long now) {
    NodeId id = swim.membership().self().id();
    List<Problem> found = new ArrayList<>(swim.problems(now));
    Problem noSockets = shortage.problem(id);
    if (noSockets != null) {
      found.removeIf(problem -> NEED_SOCKETS.contains(problem.kind()));
      found.add(noSockets);
    }
    Problem failed = failure == null ? null : failure.problem(id);
    if (failed != null) {
      found.add(failed);
    }
    parts.addOns().forEach(addOn -> found.addAll(addOn.problems()));
    found.addAll(parts.dispatcher().blockedListeners(System.nanoTime()));
    found.sort(Comparator.comparing(Problem::kind));
    current = List.copyOf(found);
    log.update(now, id, current);
  }

  List<Problem> current() {
    return current;
  }
}
