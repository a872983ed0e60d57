package io.gossip.spring.revocation;

import io.gossip.revocation.Revocation;
import io.gossip.revocation.RevocationSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A source with a timeout. An answer that comes later is dropped. Each call has a virtual thread,
 * whose interruption also ends a read from a socket.
 */
final class TimedSource implements RevocationSource {

  /** The most calls at a time: a call may ignore its interruption. */
  static final int MAX_CALLS = 4;

  private final RevocationSource source;
  private final Duration timeout;
  private final Semaphore calls = new Semaphore(MAX_CALLS);

  TimedSource(RevocationSource source, Duration timeout) {
    this.source = source;
    this.timeout = timeout;
  }

  @Override
  public List<Revocation> revocations() throws Exception {
    if (!calls.tryAcquire()) {
      throw new TimeoutException(
          MAX_CALLS + " earlier calls still hang: give its client a timeout");
    }
    FutureTask<List<Revocation>> call;
    try {
      call = begin();
    } catch (OutOfMemoryError e) {
      calls.release();
      throw e;
    }
    try {
      return call.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      // An interruption of the source's thread must not pass for one of the caller's.
      throw e.getCause() instanceof Exception cause && !(cause instanceof InterruptedException)
          ? cause
          : e;
    } catch (TimeoutException e) {
      throw new TimeoutException(
          "no answer within gossip.revocation.source-timeout, " + timeout.toMillis() + " ms");
    } finally {
      call.cancel(true);
    }
  }

  private FutureTask<List<Revocation>> begin() {
    FutureTask<List<Revocation>> call = new FutureTask<>(() -> List.copyOf(source.revocations()));
    Thread.ofVirtual()
        .name("gossip-revocation-call")
        .start(() -> {
          try {
            call.run();
          } finally {
            calls.release();
          }
        });
    return call;
  }
}
