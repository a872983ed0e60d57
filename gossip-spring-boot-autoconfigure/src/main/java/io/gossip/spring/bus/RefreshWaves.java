package io.gossip.spring.bus;

import io.gossip.membership.Membership;
import io.gossip.membership.NodeId;
import io.gossip.spring.service.Waves;
import io.gossip.spring.support.tasks.Background;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Delays a refresh until the wave of this instance, because a refresh blocks callers and loads the
 * configuration server. Thread-safe.
 */
public final class RefreshWaves {

  private static final long CATCH_UP_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final Supplier<Membership> view;
  private final GossipBusProperties properties;
  private final Slot requested = new Slot("gossip-bus-refresh");
  private final Slot catchUp = new Slot("gossip-bus-catch-up");
  private long nextCatchUp = System.nanoTime();

  /** Starts no thread until a refresh waits. */
  public RefreshWaves(Supplier<Membership> view, GossipBusProperties properties) {
    this.view = view;
    this.properties = properties;
  }

  /** Runs a refresh in the wave of this instance. Returns {@code false} if one waits already. */
  synchronized boolean request(NodeId publisher, Runnable refresh) {
    return requested.offer(refresh, delay(publisher));
  }

  /** Runs a refresh for missed messages, at most one a minute. */
  synchronized void catchUp(Runnable refresh) {
    if (!properties.refreshWhenMissed()) {
      return;
    }
    long now = System.nanoTime();
    Duration delay = delay(null).plusNanos(Math.max(0, nextCatchUp - now));
    if (catchUp.offer(refresh, delay)) {
      nextCatchUp = now + delay.toNanos() + CATCH_UP_PAUSE_NANOS;
    }
  }

  /** Also schedules what was asked for before the start. */
  synchronized void start() {
    requested.start();
    catchUp.start();
  }

  synchronized void stop() {
    requested.thread.stop();
    catchUp.thread.stop();
  }

  boolean isRunning() {
    return requested.thread.isRunning();
  }

  private Duration delay(@Nullable NodeId publisher) {
    Membership now = view.get();
    return properties.waveInterval().multipliedBy(Waves.of(now.self(), now.members(), publisher));
  }

  /** Holds at most one refresh that has not begun. */
  private final class Slot {
    private final Background thread;
    private @Nullable Runnable waiting;
    private Duration delay = Duration.ZERO;

    Slot(String name) {
      this.thread = new Background(name);
    }

    boolean offer(Runnable refresh, Duration after) {
      if (waiting != null) {
        return false;
      }
      thread.once(this::run, after); // first: on a full heap it throws, and the slot stays free
      waiting = refresh;
      delay = after;
      return true;
    }

    void start() {
      if (thread.start() && waiting != null) {
        thread.once(this::run, delay);
      }
    }

    private void run() {
      Runnable refresh;
      synchronized (RefreshWaves.this) {
        refresh = waiting;
        waiting = null;
      }
      if (refresh != null) {
        refresh.run();
      }
    }
  }
}
