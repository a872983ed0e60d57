package io.gossip.spring.loadbalancer.portcheck;

import io.gossip.spring.diagnostics.InstanceLostException;
import io.gossip.spring.loadbalancer.calls.Callee;
import java.time.Duration;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A call that {@link LostCalls} watches until it is closed. It can be ended only between {@link
 * #begin} and {@link #pause}, and only silence in that time counts. Thread-safe.
 */
public final class Wait implements AutoCloseable {

  final Callee instance;

  /** Whether another registry listed the instance at an earlier round. Only rounds use it. */
  boolean wasListed;

  private final Set<Wait> all;
  private @Nullable Consumer<InstanceLostException> end;

  /** When the first of the probes in a row began that the host has not answered. */
  private @Nullable Long silentSince;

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

  @Override
  public void close() {
    pause();
    all.remove(this);
  }

  synchronized void probeBegins(long now) {
    if (silentSince == null && end != null) {
      silentSince = now;
    }
  }

  synchronized void hostAnswers() {
    silentSince = null;
  }

  /** Returns what ends the call, once, if the host has been silent for this long. */
  synchronized @Nullable Consumer<InstanceLostException> endAfter(Duration silence, long now) {
    if (silentSince == null || now - silentSince < silence.toNanos()) {
      return null;
    }
    Consumer<InstanceLostException> ending = end;
    pause();
    return ending;
  }
}
