package io.gossip.spring.loadbalancer.calls;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The answers of one instance whose bodies are still arriving, such as streams. They are noted only
 * after {@link LeastBusy} has asked for them. Readers need no lock; counting needs that of the
 * service.
 */
final class OpenBodies {

  private static final long SWEEP_NANOS = Duration.ofSeconds(1).toNanos();

  private final Set<Call> calls = ConcurrentHashMap.newKeySet();
  private volatile boolean isWanted;
  private volatile long sweptAt;

  void add(Call call) {
    if (isWanted && !isOld(call)) {
      calls.add(call);
    }
  }

  void remove(Call call) {
    if (isWanted) {
      calls.remove(call);
    }
  }

  int count(long now) {
    if (!isWanted || now - sweptAt >= SWEEP_NANOS) {
      sweptAt = now;
      isWanted = true;
      calls.removeIf(this::isOld);
    }
    return calls.size();
  }

  /** Idle subscriptions at the older instances must not send all calls to a new one. */
  private boolean isOld(Call call) {
    return sweptAt - call.since > InstanceTable.LONGEST_CALL.toNanos();
  }
}
