package io.gossip.spring.loadbalancer.portcheck;

import io.gossip.spring.diagnostics.InstanceLostException;
import io.gossip.spring.loadbalancer.calls.Callee;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A call that {@link LostCalls} watches until it is closed. It can be ended only between {@link
 * #begin} and {@link #pause}, and only silence in that time counts. Thread-safe.
 *
 * <p>The reads of a body share a wait, because one for each would cost more than reading a byte.
 * After the first {@link #beginRead}, only silence within one read counts.
 */
public final class Wait implements AutoCloseable {

  final Callee instance;

  /** Whether another registry listed the instance at an earlier round. Only rounds use it. */
  boolean wasListed;

  private final Set<Wait> all;
  private @Nullable Consumer<InstanceLostException> end;

  /** When the first of the probes in a row began that the host has not answered. */
  private @Nullable Long silentSince;

  /** Counts the begins and ends of reads, so it is odd during one. Only the reader writes it. */
  private final AtomicLong steps = new AtomicLong();

  private long stepsAtRound;

  /** Whether a round has found no read since the one before. The next one may close it. */
  private volatile boolean isStale;

  Wait(Set<Wait> all, Callee instance) {
    this.all = all;
    this.instance = instance;
  }

  /**
   * Notes that the call waits for the network from now on.
   *
   * @param ending ends the call without waiting; it may still be called just after a pause
   */
  public synchronized void begin(Consumer<InstanceLostException> ending) {
    end = ending;
    silentSince = null;
  }

  /** Notes that the call does something else. */
  public synchronized void pause() {
    end = null;
    silentSince = null;
  }

  /** Notes that a read begins. Returns {@code false} if the reader has to take a new wait. */
  public boolean beginRead() {
    steps.setRelease(steps.getPlain() + 1);
    return !isStale;
  }

  /** Notes that the read has ended. */
  public void endRead() {
    steps.setRelease(steps.getPlain() + 1);
  }

  @Override
  public void close() {
    pause();
    all.remove(this);
  }

  /**
   * Looks at the reads, and closes the wait of a reader that has stopped. That takes two rounds, so
   * that a read which begins just now is seen without a memory fence.
   */
  synchronized void roundBegins() {
    long before = stepsAtRound;
    stepsAtRound = steps.get();
    if (stepsAtRound != before) {
      silentSince = null;
    } else if (isBetweenReads() && isStale) {
      close();
    } else if (isBetweenReads()) {
      isStale = true;
    }
  }

  private boolean isBetweenReads() {
    return stepsAtRound != 0 && stepsAtRound % 2 == 0;
  }

  synchronized void probeBegins(long now) {
    if (silentSince == null && end != null && !isBetweenReads()) {
      silentSince = now;
    }
  }

  synchronized void hostAnswers() {
    silentSince = null;
  }

  /** Returns what ends the call, once, if the host has been silent for this long. */
  synchronized @Nullable Consumer<InstanceLostException> endAfter(Duration silence, long now) {
    if (silentSince == null
        || now - silentSince < silence.toNanos()
        || steps.get() != stepsAtRound) {
      return null;
    }
    Consumer<InstanceLostException> ending = end;
    pause();
    return ending;
  }
}
