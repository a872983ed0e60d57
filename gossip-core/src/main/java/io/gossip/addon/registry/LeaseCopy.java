package io.gossip.addon.registry;

import io.gossip.addon.registry.protocol.LeaseRow;
import io.gossip.internal.delivery.CallQueue;
import io.gossip.internal.delivery.EventDispatcher;
import io.gossip.registry.Lease;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The leases for the threads of the application. Only the I/O thread changes them. */
public final class LeaseCopy {
  /** The seconds that a new run has to get the leases, before those of the last one are dropped. */
  private static final int MOST_SWEEPS = 60;

  private record Subscriber(Runnable listener, CallQueue calls) {}

  private record Snapshot(long version, List<Lease> leases) {}

  private final EventDispatcher dispatcher;
  private final Map<String, LeaseRow> leases = new ConcurrentHashMap<>();
  private final Set<String> ofLastRun = ConcurrentHashMap.newKeySet();
  private final List<Subscriber> subscribers = new CopyOnWriteArrayList<>();
  private final AtomicLong version = new AtomicLong();
  private volatile Snapshot snapshot = new Snapshot(0, List.of());
  private int sweeps;

  LeaseCopy(EventDispatcher dispatcher) {
    this.dispatcher = dispatcher;
  }

  public List<Lease> all() {
    long now = version.get();
    Snapshot last = snapshot;
    if (last.version != now) {
      last = new Snapshot(now, List.copyOf(leases.values()));
      snapshot = last;
    }
    return last.leases;
  }

  /** Returns a lease that the present run holds, and so can renew. */
  public @Nullable Lease find(String key) {
    return ofLastRun.contains(key) ? null : leases.get(key);
  }

  /** Calls the listener until the returned action is run. */
  public Runnable subscribe(Runnable listener) {
    Subscriber subscriber = new Subscriber(listener, dispatcher.addQueue(listener.getClass()));
    subscribers.add(subscriber);
    return () -> {
      subscribers.remove(subscriber);
      dispatcher.removeQueue(subscriber.calls);
    };
  }

  /** Returns whether a new member would get any. */
  boolean hasAnyToGive() {
    return leases.values().stream()
        .anyMatch(each -> !each.isExpired() && !ofLastRun.contains(each.key()));
  }

  void endRun() {
    ofLastRun.addAll(leases.keySet());
    sweeps = 0;
  }

  /** Counts a second of a run that has had all leases for {@code heldSeconds}. */
  void sweep(int heldSeconds) {
    if (!ofLastRun.isEmpty() && Math.max(heldSeconds, ++sweeps) >= MOST_SWEEPS) {
      ofLastRun.forEach(key -> put(key, null));
    }
  }

  void put(String key, @Nullable LeaseRow lease) {
    Lease before = lease == null ? leases.remove(key) : leases.put(key, lease);
    ofLastRun.remove(key);
    if (before != null || lease != null) {
      version.incrementAndGet();
      subscribers.forEach(each -> each.calls.addOnce(each.listener));
      dispatcher.deliver();
    }
  }
}
