package io.gossip.spring.actuate;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RareCountersTest {

  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final RareCounters counters = new RareCounters(registry);
  private final AtomicLong drops = new AtomicLong();

  @Test
  void aRareCounterGetsItsSeriesWithAllThatItHasCounted() {
    counters.add(FunctionCounter.builder("drops", drops, AtomicLong::get), drops::get, false);
    counters.update();
    assertThat(registry.getMeters()).isEmpty();

    drops.set(3);
    counters.update();
    assertThat(registry.get("drops").functionCounter().count()).isEqualTo(3);
  }

  @Test
  void aUsualCounterHasItsSeriesBeforeItHasCounted() {
    counters.add(FunctionCounter.builder("drops", drops, AtomicLong::get), drops::get, true);
    assertThat(registry.get("drops").functionCounter().count()).isZero();
  }
}
