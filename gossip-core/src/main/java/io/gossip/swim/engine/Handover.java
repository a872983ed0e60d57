package io.gossip.swim.engine;

import io.gossip.swim.SwimReport.Phase;
import io.gossip.swim.detect.LocalMember;
import io.gossip.swim.extension.LastingData;
import io.gossip.swim.join.Joining;
import io.gossip.swim.join.SeedList;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.spread.Leaving;
import io.gossip.swim.spread.Reconnecting;
import java.util.List;

/**
 * The step before a leave, in which this node makes sure that a member that stays has its {@link
 * LastingData}. That usually takes one round trip. If no member confirms, it asks the seeds and the
 * addresses of departed members, where a restarted process may not yet have found this one.
 */
final class Handover {
  private static final long ROUND_NANOS = 100_000_000L;
  private static final int ROUNDS_PER_SEARCH = 4;

  private final Kernel kernel;
  private final LocalMember self;
  private final List<LastingData> data;
  private final SeedList seeds;
  private final Joining joining;
  private final Reconnecting reconnecting;
  private final Leaving leaving;
  private boolean isUnderWay;
  private long since;

  Handover(
      Kernel kernel,
      LocalMember self,
      List<LastingData> data,
      SeedList seeds,
      Joining joining,
      Reconnecting reconnecting,
      Leaving leaving) {
    this.kernel = kernel;
    this.self = self;
    this.data = data;
    this.seeds = seeds;
    this.joining = joining;
    this.reconnecting = reconnecting;
    this.leaving = leaving;
  }

  void begin(long now) {
    if (!isUnderWay && !self.isLeaving()) {
      isUnderWay = true;
      since = now;
      ask(now, 0);
    }
  }

  /** Begins the leave when it is due. It has to be called after every input. */
  void proceed(long now) {
    if (isUnderWay && (!lacksSuccessor() || now - since >= patienceNanos())) {
      isUnderWay = false;
      data.forEach(LastingData::endSuccessorSearch);
      leaving.begin(now, Math.max(now, since + kernel.config.leaveTimeout().toNanos()));
    }
  }

  private void ask(long now, int round) {
    if (!isUnderWay || self.isInConflict()) {
      return;
    }
    data.forEach(each -> each.askForSuccessor(now));
    if (lacksSuccessor()) {
      if (round % ROUNDS_PER_SEARCH == 1) {
        seeds.begin(now);
        reconnecting.tryAll(now);
      }
      kernel.timers.always(now + ROUND_NANOS, then -> ask(then, round + 1));
    }
  }

  private boolean lacksSuccessor() {
    return data.stream().anyMatch(LastingData::lacksSuccessor);
  }

  /** The last third of the leave timeout is for the leave itself. */
  private long patienceNanos() {
    long third = kernel.config.leaveTimeout().toNanos() / 3;
    if (self.isInConflict()) {
      return 0;
    }
    if (kernel.list.activeCount() > 1 || joining.isConnected()) {
      return 2 * third;
    }
    return self.phase() == Phase.ALONE && kernel.list.departedCount() == 0 ? 0 : third;
  }
}
