package io.gossip.spring.bus;

import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.membership.NodeId;
import io.gossip.spring.batch.Background;
import io.gossip.spring.service.ServiceRecord;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Delays a refresh until the wave of this instance, because a refresh blocks callers and loads the
 * configuration server. Each instance finds its wave in its own view. Thread-safe.
 */
public final class RefreshWaves {

  private static final int MAX_WAVES = 10;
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

  /** Returns the wave of this instance, from 0, for a refresh that no instance does at once. */
  public static int wave(Membership view) {
    return wave(view.self(), view.members(), null);
  }

  /** Returns the wave of a member, from 0. The publisher is first, because it refreshes at once. */
  static int wave(Member self, List<Member> members, @Nullable NodeId publisher) {
    Comparator<Member> order =
        Comparator.comparing((Member member) -> !member.id().equals(publisher))
            .thenComparingLong(member -> member.identity().handle());
    String service = ServiceRecord.serviceId(self);
    int count = 1;
    int rank = 0;
    for (Member other : members) {
      if (!other.id().equals(self.id())
          && Objects.equals(service, ServiceRecord.serviceId(other))) {
        count++;
        rank += order.compare(other, self) < 0 ? 1 : 0;
      }
    }
    return rank * Math.min(count, MAX_WAVES) / count;
  }

  private Duration delay(@Nullable NodeId publisher) {
    Membership now = view.get();
    return properties.waveInterval().multipliedBy(wave(now.self(), now.members(), publisher));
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
