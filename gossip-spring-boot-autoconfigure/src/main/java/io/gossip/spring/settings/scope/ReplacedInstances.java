package io.gossip.spring.settings.scope;

import io.gossip.membership.OneLine;
import io.gossip.spring.batch.Background;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.function.SingletonSupplier;

/**
 * The replaced instances of beans, each of which is destroyed when its work has ended. Thread-safe.
 */
final class ReplacedInstances {

  /** So that an instance usually ends before the next one opens the same resources. */
  private static final int SHORT_WAIT_MILLIS = 500;

  private static final long LONGEST_NANOS = TimeUnit.HOURS.toNanos(1);
  private static final Duration PAUSE = Duration.ofMillis(200);

  private static final Logger log = LoggerFactory.getLogger(ReplacedInstances.class);

  private record Instance(
      String name, BooleanSupplier hasEnded, SingletonSupplier<Boolean> destruction, long since) {}

  private final Set<Instance> waiting = ConcurrentHashMap.newKeySet();
  private final Background thread = new Background("gossip-settings-destroy");

  ReplacedInstances() {
    thread.start();
  }

  /**
   * Adds an instance. The result destroys it on its thread if the work ends soon, and else later.
   */
  Runnable add(String name, BooleanSupplier hasEnded, Runnable destruction) {
    Instance instance =
        new Instance(
            name, hasEnded, SingletonSupplier.of(() -> run(name, destruction)), System.nanoTime());
    waiting.add(instance);
    return () -> destroySoon(instance);
  }

  private void destroySoon(Instance instance) {
    for (int i = 0; i < SHORT_WAIT_MILLIS; i++) {
      if (instance.hasEnded.getAsBoolean()) {
        destroy(instance::equals);
        return;
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    }

    thread.once(this::destroyEnded, PAUSE);
  }

  /** Destroys the instances of a bean at once, and returns whether there were any. */
  boolean destroyNow(String name) {
    return destroy(each -> each.name.equals(name));
  }

  /** Destroys all, because the context closes. */
  void close() {
    thread.stopAfterCurrentTask();
    destroy(any -> true);
  }

  private void destroyEnded() {
    if (!waiting.isEmpty()) {
      thread.once(this::destroyEnded, PAUSE);
      destroy(
          each -> System.nanoTime() - each.since > LONGEST_NANOS || each.hasEnded.getAsBoolean());
    }
  }

  private boolean destroy(Predicate<Instance> isDue) {
    List<Instance> due = waiting.stream().filter(isDue).toList();
    due.forEach(each -> each.destruction.get()); // runs once, and a second caller waits for it
    due.forEach(waiting::remove);
    return !due.isEmpty();
  }

  private static boolean run(String name, Runnable destruction) {
    try {
      destruction.run();
      return true;
    } catch (RuntimeException e) {
      log.warn("The old instance of bean {} has failed to stop", name, OneLine.trace(e));
      return false;
    }
  }
}
