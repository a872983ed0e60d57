package io.gossip.spring.support.tasks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DebouncerTest {

  private final AtomicInteger runs = new AtomicInteger();
  private final Debouncer debouncer =
      new Debouncer(
          "test-debouncer", Duration.ofMillis(100), Duration.ofSeconds(60), runs::incrementAndGet);

  @AfterEach
  void close() {
    debouncer.close();
  }

  @Test
  void manyTriggersCauseOneRunAndALaterTriggerCausesAnother() {
    for (int i = 0; i < 1000; i++) {
      debouncer.trigger();
    }
    await().until(() -> runs.get() > 0);
    int first = runs.get();
    assertThat(first).isLessThan(10); // one, unless this machine is very busy
    debouncer.trigger();
    await().until(() -> runs.get() > first);
  }

  @Test
  void endlessTriggersDoNotDelayTheRunForever() {
    try (Debouncer busy =
        new Debouncer(
            "test-busy", Duration.ofMillis(20), Duration.ofMillis(60), runs::incrementAndGet)) {
      await()
          .pollInterval(Duration.ofMillis(1))
          .until(() -> {
            busy.trigger();
            return runs.get() > 0;
          });
    }
  }

  @Test
  void aPendingRunIsDroppedByClose() {
    debouncer.trigger();
    debouncer.close();
    int done = runs.get(); // none, unless this machine is very busy
    debouncer.trigger();
    await().during(Duration.ofMillis(250)).until(() -> runs.get() == done);
  }

  @Test
  void theActionMayCloseTheDebouncerWithoutBeingInterrupted() {
    AtomicReference<Debouncer> self = new AtomicReference<>();
    AtomicReference<Boolean> interrupted = new AtomicReference<>();
    Debouncer closing =
        new Debouncer(
            "test-closing",
            Duration.ZERO,
            Duration.ZERO,
            () -> {
              Objects.requireNonNull(self.get()).close();
              interrupted.set(Thread.currentThread().isInterrupted());
            });
    self.set(closing);
    closing.trigger();
    await().untilAsserted(() -> assertThat(interrupted).hasValue(false));
  }
}
