package io.gossip.sim.tool;

import io.gossip.membership.MembershipEvent;
import io.gossip.membership.MembershipEvent.Failed;
import io.gossip.membership.MembershipEvent.Joined;
import io.gossip.membership.MembershipEvent.Left;
import io.gossip.membership.MembershipEvent.Restarted;
import io.gossip.membership.MembershipEvent.Updated;
import io.gossip.swim.SwimStats;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.wire.MessageType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The number of events and the counters of all nodes together. */
final class EventCounts {
  private static final List<MessageType> UPDATES =
      List.of(MessageType.ALIVE, MessageType.STATE, MessageType.DEAD, MessageType.LEFT);

  private final Map<String, Integer> events = new TreeMap<>();
  private final List<SwimStats> stats = new ArrayList<>();
  private long updatesBefore;
  private long updatesNeeded;

  /** Adds the counters of a new process; they are kept after it ends. */
  void started(SwimStats counters) {
    stats.add(counters);
  }

  /** Counts an event of any node. */
  void published(MembershipEvent event) {
    events.merge(event.getClass().getSimpleName(), 1, Integer::sum);
    if (event instanceof Joined || event instanceof Restarted) {
      updatesNeeded += event.member().stateVersion() > 0 ? 2 : 1;
    } else if (event instanceof Updated || event instanceof Failed || event instanceof Left) {
      updatesNeeded++;
    }
  }

  /** Begins to count the updates that are sent. */
  void begin() {
    updatesBefore = updatesSent();
  }

  /**
   * Returns the records, states, deaths and leaves that were sent for each one that was news to a
   * node; NaN without news.
   */
  double copiesOfNews() {
    return updatesNeeded == 0
        ? Double.NaN
        : (double) (updatesSent() - updatesBefore) / updatesNeeded;
  }

  private long updatesSent() {
    return stats.stream().mapToLong(each -> UPDATES.stream().mapToLong(each::sent).sum()).sum();
  }

  /** Returns the number of events by the names of their types. */
  Map<String, Integer> events() {
    return Collections.unmodifiableMap(events);
  }

  int events(String type) {
    return events.getOrDefault(type, 0);
  }

  /** Returns the sum of a counter over all processes, including those that have ended. */
  long sum(Counter counter) {
    long sum = 0;
    for (SwimStats counters : stats) {
      sum += counters.count(counter);
    }
    return sum;
  }
}
