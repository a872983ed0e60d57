package io.gossip.spring.actuate;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;

/**
 * Counters that get their series when they have counted something. Most reasons and types never
 * occur in an application, and each series costs its monitoring. Thread-safe.
 */
final class RareCounters {

  private record Rare(LongSupplier count, Runnable registration) {}

  private final Queue<Rare> waiting = new ConcurrentLinkedQueue<>();
  private final MeterRegistry registry;

  RareCounters(MeterRegistry registry) {
    this.registry = registry;
  }

  /**
   * Adds a counter.
   *
   * @param isUsual whether it has its series from the beginning
   */
  void add(FunctionCounter.Builder<?> counter, LongSupplier count, boolean isUsual) {
    if (isUsual) {
      counter.register(registry);
    } else {
      waiting.add(new Rare(count, () -> counter.register(registry)));
    }
  }

  /** Registers the counters that have counted something. */
  void update() {
    List<Rare> due = waiting.stream().filter(each -> each.count.getAsLong() > 0).toList();
    waiting.removeAll(due);
    due.forEach(each -> each.registration.run());
  }
}
