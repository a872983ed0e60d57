package io.gossip.swim.spread;

import io.gossip.swim.SwimReport.Phase;
import io.gossip.swim.detect.IncomingWatchLinks;
import io.gossip.swim.detect.LocalMember;
import io.gossip.swim.join.Joining;
import io.gossip.swim.kernel.Kernel;

/** The leave of this node. It tells the members by a broadcast and over watch links. */
public final class Leaving {

  private final Joining joining;
  private final Kernel kernel;
  private final LocalMember self;
  private final IncomingWatchLinks incomingLinks;
  private final Announcement announcement;

  public Leaving(
      Kernel kernel,
      Joining joining,
      LocalMember self,
      IncomingWatchLinks incomingLinks,
      Announcement announcement) {
    this.kernel = kernel;
    this.joining = joining;

    this.self = self;
    this.incomingLinks = incomingLinks;
    this.announcement = announcement;
  }

  /** Begins the leave, which ends at the deadline or before. */
  public void begin(long now, long deadline) {
    self.leave(now);
    incomingLinks.leave(now);
    joining.leave(now);
    announcement.begin(now, kernel.list.self().left());
    kernel.timers.always(deadline, then -> self.enter(Phase.LEFT));
  }

  /** Ends the leave early if all members know of it. */
  public void endIfKnown() {
    if (self.phase() == Phase.LEAVING && !announcement.isUnderWay()) {
      self.enter(Phase.LEFT);
    }
  }

  public int confirmed() {
    return announcement.confirmed();
  }
}
