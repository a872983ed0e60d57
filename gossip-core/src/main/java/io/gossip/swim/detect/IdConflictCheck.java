package io.gossip.swim.detect;

import io.gossip.swim.kernel.Alarm;
import io.gossip.swim.kernel.Kernel;
import io.gossip.swim.kernel.Requests;
import io.gossip.swim.kernel.Timers;
import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.Update;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether another process with this node's id is alive. If a newer one answers at another
 * address, this node gives up the id and takes no part for as long as the other process answers. If
 * there is no answer, the record was of a previous process, and this node takes a newer generation.
 */
public final class IdConflictCheck {

  private static final int PINGS = 5;
  private static final long PING_NANOS = 300_000_000L;

  /**
   * The time between two pings to the other process while this node takes no part. After {@link
   * #UNANSWERED_PINGS} pings without an answer the other process is taken for gone.
   */
  private static final long WATCH_NANOS = 3_000_000_000L;

  private static final int UNANSWERED_PINGS = 3;

  /**
   * The most pings to wait for. If only the path to the other process is cut, the two processes
   * would take the id from each other again and again. So each time that this node loses the id
   * again soon, it waits for twice as many unanswered pings, up to ten minutes.
   */
  private static final int MAX_UNANSWERED_PINGS = 200;

  private static final long SOON_NANOS = 600_000_000_000L;

  /** The intervals until this node tries again if it does not know the other process. */
  private static final int INTERVALS_IF_UNKNOWN = 20;

  /**
   * A process with this node's id.
   *
   * @param generation 0 if it is not known
   */
  public record OtherProcess(long handle, long generation, InetSocketAddress address) {}

  private final LocalMember self;
  private final Kernel kernel;
  private final Timers.Action resumption;

  /** The process that is checked for being alive; {@code null} for none. */
  private @Nullable OtherProcess otherProcess;

  private long latestNonce;
  private final Alarm nextPing;
  private int pingsSent;
  private boolean isWatching;
  private int resumptions;
  private long resumedAt;

  /**
   * Creates a check that does nothing yet.
   *
   * @param resumption what the other parts do when this node takes part again
   */
  public IdConflictCheck(Kernel kernel, LocalMember self, Timers.Action resumption) {
    this.kernel = kernel;
    this.self = self;
    this.nextPing = kernel.timers.alarm(Timers.Scope.ALWAYS, this::ask);
    this.resumption = resumption;
  }

  /** Begins to check a newer record with this node's id. Only one check runs at a time. */
  void checkNewerRecord(long now, Update.Alive record) {
    if (otherProcess == null) {
      otherProcess = new OtherProcess(record.handle(), record.generation(), record.address());

      pingsSent = 0;
      ask(now);
    }
  }

  /** Gives up the id for as long as this process answers, of which a seed has told. */
  public void giveWayTo(OtherProcess other) {
    if (!self.isLeaving() && !self.isInConflict()) {
      otherProcess = other;
      self.conflict(other.address());
    }
  }

  /**
   * Begins to watch the other process while this node takes no part, to find out when it is gone.
   */
  public void watch(long now) {
    if (!isWatching) {
      isWatching = true;
      resumptions = now - resumedAt < SOON_NANOS ? resumptions : 0;

      pingsSent = 0;
      nextPing.at(now + WATCH_NANOS);
    }
  }

  /** Sends the next ping, or ends the check if no ping was answered. */
  private void ask(long now) {
    if (self.isInConflict()) {
      askWhileSilent(now);
      return;
    }
    OtherProcess other = otherProcess;
    if (other == null || self.isLeaving()) {
      otherProcess = null;
    } else if (pingsSent++ < PINGS) {
      ping(now, other);
      nextPing.at(now + PING_NANOS);
    } else {
      otherProcess = null;
      self.renew(now, other.generation(), other.address());
    }
  }

  private void askWhileSilent(long now) {
    OtherProcess other = otherProcess;
    int first = other == null ? INTERVALS_IF_UNKNOWN : UNANSWERED_PINGS;
    int awaitedPings = Math.min(MAX_UNANSWERED_PINGS, first << resumptions);
    if (pingsSent++ < awaitedPings) {
      if (other != null) {
        ping(now, other);
      }
      nextPing.at(now + WATCH_NANOS);
      return;
    }
    otherProcess = null;
    isWatching = false;
    resumptions += awaitedPings < MAX_UNANSWERED_PINGS ? 1 : 0;
    resumedAt = now;
    self.resume(now, other == null ? 0 : other.generation());
    resumption.run(now);
  }

  /** Returns whether an answer may come while this node takes no part. */
  public boolean isAwaited() {
    return isWatching && otherProcess != null;
  }

  /** Returns whether an ack with this nonce counts although this node takes no part. */
  public boolean awaits(long nonce) {
    return nonce == latestNonce;
  }

  private void ping(long now, OtherProcess other) {
    latestNonce =
        kernel.requests.ask(other.handle, other.address, now + WATCH_NANOS, _ -> answered(other))
            .nonce;
    kernel.outbox.sendBare(now, other.address, new Ping(latestNonce, other.handle));
  }

  private Requests.Result answered(OtherProcess other) {
    if (!other.equals(otherProcess)) {
      return Requests.Result.UNEXPECTED;
    }
    pingsSent = 0;
    self.conflict(other.address);
    return Requests.Result.PROOF;
  }
}
