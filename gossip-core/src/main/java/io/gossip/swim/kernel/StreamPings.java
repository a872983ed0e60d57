package io.gossip.swim.kernel;

import io.gossip.membership.Evidence;
import io.gossip.swim.StreamEnd;
import io.gossip.wire.ProbeMessage.Ping;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sends pings over streams, one stream for each ping. The answer of the peer's kernel shows whether
 * the host is gone, the process is paused, or the process has crashed.
 */
public final class StreamPings implements Streams.Owner {

  /**
   * The result of a ping.
   *
   * @param nonce the nonce of the ping
   * @param evidence the evidence that the ping found; {@code null} if the target answered
   * @param isHostThere whether the ping showed that the target's host is running
   */
  public record Outcome(long nonce, @Nullable Evidence evidence, boolean isHostThere) {}

  /** A part of this node that sends such pings. */
  public interface Caller {
    void ended(long now, Outcome outcome);
  }

  private static final int BLOCKED_SIGNS = 3;

  private static final class Attempt {
    final Caller caller;
    final long nonce;
    final long target;
    final long deadline;
    boolean reached;

    Attempt(Caller caller, long nonce, long target, long deadline) {
      this.caller = caller;
      this.nonce = nonce;
      this.target = target;
      this.deadline = deadline;
    }
  }

  private final Kernel kernel;
  private final Map<Long, Attempt> attempts = new LinkedHashMap<>();

  /**
   * The number of times in a row that TCP found silence at a member that then proved to be alive.
   */
  private int falseSilences;

  public StreamPings(Kernel kernel) {
    this.kernel = kernel;
  }

  /** Returns the number of pings that are under way. */
  public int underWay() {
    return attempts.size();
  }

  /** Records that TCP has reached another host. */
  public void tcpWorks() {
    falseSilences = 0;
  }

  /** Records that a member is alive although TCP has found silence there. */
  public void silenceWasFalse() {
    falseSilences++;
  }

  /** Returns whether silence means little, because a firewall seems to drop TCP. */
  public boolean seemBlocked() {
    return falseSilences >= BLOCKED_SIGNS;
  }

  /** Starts a ping with one deadline for the connection and the answer. */
  public void ping(InetSocketAddress to, long nonce, long target, long deadline, Caller caller) {
    ping(to, nonce, target, deadline, deadline, caller);
  }

  /**
   * Starts a ping.
   *
   * @param reached the time by which the host must have accepted the connection
   * @param deadline the time by which the answer must have arrived
   */
  public void ping(
      InetSocketAddress to, long nonce, long target, long reached, long deadline, Caller caller) {
    long stream = kernel.streams.next(this);
    attempts.put(stream, new Attempt(caller, nonce, target, deadline));
    kernel.timers.always(reached, then -> timedOut(then, stream));
    kernel.streams.connect(stream, to);
  }

  /**
   * Records that the target's host has accepted the connection. A stopped process gets no further
   * than this, because it cannot take part in the handshake that agrees on keys.
   */
  @Override
  public void reached(long stream) {
    Attempt attempt = attempts.get(stream);
    if (attempt != null) {
      attempt.reached = true;
    }
  }

  @Override
  public void connected(long now, long stream) {
    Attempt attempt = attempts.get(stream);
    if (attempt != null) {
      attempt.reached = true;
      kernel.outbox.frame(now, stream, List.of(new Ping(attempt.nonce, attempt.target)));
    }
  }

  /** Handles an answer; {@code sender} is the handle in the header of its frame. */
  public void answered(long now, long stream, long nonce, long sender) {
    Attempt attempt = attempts.get(stream);
    if (attempt != null && attempt.nonce == nonce) {
      attempts.remove(stream);
      kernel.streams.close(stream);
      Evidence evidence = sender == attempt.target ? null : Evidence.WRONG_IDENTITY;
      end(now, attempt, new Outcome(nonce, evidence, true));
    }
  }

  @Override
  public void closed(long now, long stream, StreamEnd how) {
    Attempt attempt = attempts.remove(stream);
    if (attempt != null) {
      Evidence evidence =
          attempt.reached
              ? Evidence.UNANSWERED
              : how == StreamEnd.REFUSED ? Evidence.REFUSED : Evidence.SILENT;
      end(now, attempt, unanswered(attempt, evidence));
    }
  }

  private void timedOut(long now, long stream) {
    Attempt attempt = attempts.get(stream);
    if (attempt == null) {
      return;
    }
    if (attempt.reached && now < attempt.deadline) {
      kernel.timers.always(attempt.deadline, then -> timedOut(then, stream));
      return;
    }
    attempts.remove(stream);
    kernel.streams.close(stream);
    Evidence evidence = attempt.reached ? Evidence.UNRESPONSIVE : Evidence.SILENT;
    end(now, attempt, unanswered(attempt, evidence));
  }

  private void end(long now, Attempt attempt, Outcome outcome) {
    if (outcome.evidence != Evidence.SILENT) {
      tcpWorks();
    }
    attempt.caller.ended(now, outcome);
  }

  /**
   * Returns the result of a ping without an answer. A proxy answers for itself: it refuses
   * connections if it is down, and accepts them for hosts that are gone. So behind a proxy the
   * evidence is reduced to UNANSWERED, except UNRESPONSIVE, because the target may still be a
   * stopped process.
   */
  private Outcome unanswered(Attempt attempt, Evidence evidence) {
    if (!kernel.proxy.isThere()) {
      return new Outcome(attempt.nonce, evidence, evidence != Evidence.SILENT);
    }
    Evidence left = evidence == Evidence.UNRESPONSIVE ? evidence : Evidence.UNANSWERED;
    return new Outcome(attempt.nonce, left, false);
  }
}
