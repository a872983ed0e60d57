package io.gossip.swim.spread;

import io.gossip.swim.kernel.Kernel;
import io.gossip.wire.Update;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A broadcast of this node about itself, whose caller wants to know how many members have it: its
 * state, or its leave.
 */
public final class Announcement {

  private final Broadcasts broadcasts;
  private final long timeout;
  private @Nullable Broadcast broadcast;

  public Announcement(Kernel kernel, Broadcasts broadcasts) {
    this.broadcasts = broadcasts;
    this.timeout = Math.max(1, kernel.config.leaveTimeout().toNanos());
  }

  /** Tells all members, if there is news. An announcement that is still under way ends. */
  public void begin(long now, @Nullable Update news) {
    if (broadcast != null) {
      broadcast.cancel();
    }
    broadcast = news == null ? null : broadcasts.begin(now, News.of(List.of(news)), timeout);
  }

  public boolean isUnderWay() {
    return broadcast != null && !broadcast.isDone();
  }

  /** Returns the number of members that are known to have the news. */
  public int confirmed() {
    return broadcast == null ? 0 : broadcast.reached();
  }
}
