package io.gossip.swim.kernel;

import io.gossip.wire.ProbeMessage.Ping;
import io.gossip.wire.Update;
import java.net.InetSocketAddress;

/**
 * Finds out whether a process answers at the address in its record: to one of three pings, or over
 * TCP.
 */
public final class ReachCheck {

  private static final long SECOND_PING_NANOS = 150_000_000L;
  private static final long THIRD_PING_NANOS = 250_000_000L;

  /** Gets the result, once. */
  public interface Outcome {
    void ended(long now, boolean isReached);
  }

  private final Kernel kernel;
  private final long handle;
  private final InetSocketAddress address;
  private final long deadline;
  private final Outcome outcome;
  private final Requests.Request request;
  private final Alarm nextPing;
  private int pings;
  private boolean hasEnded;

  /**
   * Begins the check. Its first ping is no direct reply, because it may be longer than the packet
   * of an unknown sender.
   */
  public static ReachCheck begin(
      Kernel kernel, long now, Update.Alive record, long nanos, Outcome outcome) {
    ReachCheck check = new ReachCheck(kernel, record, now + nanos, outcome);
    check.nextPing.at(now);
    return check;
  }

  private ReachCheck(Kernel kernel, Update.Alive record, long deadline, Outcome outcome) {
    this.kernel = kernel;
    this.handle = record.handle();
    this.address = record.address();
    this.deadline = deadline;
    this.outcome = outcome;
    request =
        kernel.requests.ask(
            handle,
            address,
            deadline,
            then -> {
              end(then, true);
              return Requests.Result.PROOF;
            });
    request.orElse(Timers.Scope.WHILE_MEMBER, then -> end(then, false));
    nextPing = kernel.timers.alarm(Timers.Scope.WHILE_MEMBER, this::ping);
  }

  /** Ends the check without a result. */
  public void cancel() {
    hasEnded = true;
    request.end();
    nextPing.cancel();
  }

  private void ping(long now) {
    kernel.outbox.sendBare(now, address, new Ping(request.nonce, handle));
    if (++pings == 1) {
      nextPing.at(now + SECOND_PING_NANOS);
    } else if (pings == 2) {
      nextPing.at(now + THIRD_PING_NANOS);
      kernel.streamPings.ping(
          address,
          request.nonce,
          handle,
          deadline,
          (then, result) -> {
            if (result.evidence() == null) {
              end(then, true);
            }
          });
    }
  }

  private void end(long now, boolean isReached) {
    if (!hasEnded) {
      cancel();
      outcome.ended(now, isReached);
    }
  }
}
