package io.gossip.netty;

import io.gossip.membership.Problem;
import io.gossip.swim.engine.Swim;
import java.util.ArrayList;
import java.util.List;

/** The present problems of one node. The event loop checks for them; any thread may read them. */
final class ProblemMonitor {
  private final Swim swim;
  private final EventDispatcher dispatcher;
  private final DefaultNameWarning nameWarning;
  private final ProblemLog log = new ProblemLog();
  private volatile List<Problem> current = List.of();

  ProblemMonitor(Swim swim, EventDispatcher dispatcher, String cluster) {
    this.swim = swim;
    this.dispatcher = dispatcher;
    this.nameWarning = new DefaultNameWarning(cluster);
  }

  void check(long now) {
    List<Problem> found = new ArrayList<>(swim.problems(now));
    found.addAll(dispatcher.blockedListeners(System.nanoTime()));
    current = List.copyOf(found);
    log.update(now, swim.membership().self().id(), current);
    nameWarning.checkClusterName(swim.membership());
  }

  List<Problem> current() {
    return current;
  }
}
