package io.gossip.swim.spread;

import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Timers;
import io.gossip.swim.view.Peer;
import io.gossip.wire.RepairMessage.Fetch;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Requests for records that came while this node had no bandwidth left. Each is answered once there
 * is some. A member that asks lacks something, while rumors mostly repeat what is known already.
 */
final class DelayedReplies {

  /**
   * The members that can wait for an answer. Others ask again when their next repair finds the
   * same.
   */
  private static final int MAX_WAITING = 8;

  /** A request for records by a member. */
  record Question(Peer from, Fetch fetch) {}

  private final Kernel kernel;
  private final Timers.Action answer;
  private final Map<Long, Question> waiting = new LinkedHashMap<>();

  /**
   * Creates an empty list.
   *
   * @param answer sends the {@linkplain #next next} answer
   */
  DelayedReplies(Kernel kernel, Timers.Action answer) {
    this.kernel = kernel;
    this.answer = answer;
  }

  /**
   * Keeps a request that cannot be answered now. Only the last request of a member is kept: the
   * next repair finds again what the earlier ones asked for.
   */
  void add(long now, Peer from, Fetch fetch) {
    if (waiting.size() == MAX_WAITING && !waiting.containsKey(from.handle)) {
      kernel.stats.drop(Drop.LIMIT);
      return;
    }
    if (waiting.isEmpty()) {
      kernel.timers.whileStaying(kernel.outbox.roomAt(now), answer);
    }
    waiting.put(from.handle, new Question(from, fetch));
  }

  /** Returns the request that has waited longest, if there is bandwidth for its answer now. */
  @Nullable Question next(long now) {
    if (waiting.isEmpty()) {
      return null;
    }
    Question next = null;
    if (kernel.outbox.hasRoom(now)) {
      Iterator<Question> first = waiting.values().iterator();
      next = first.next();
      first.remove();
    }
    if (!waiting.isEmpty()) {
      kernel.timers.whileStaying(Math.max(now + 1, kernel.outbox.roomAt(now)), answer);
    }
    return next;
  }
}
