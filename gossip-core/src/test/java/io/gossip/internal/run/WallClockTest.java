package io.gossip.internal.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WallClockTest {

  private final AtomicLong millis = new AtomicLong(60_000);
  private final WallClock clock = new WallClock(millis::get, 0);

  @Test
  void clockThatRunsHasNotBeenSet() {
    millis.addAndGet(10_500);
    assertThat(clock.wasSet(TimeUnit.SECONDS.toNanos(10))).isFalse();
  }

  @Test
  void clockThatJumpsHasBeenSetOnce() {
    millis.set(1_790_000_000_000L);
    assertThat(clock.wasSet(TimeUnit.SECONDS.toNanos(10))).isTrue();
    assertThat(clock.wasSet(TimeUnit.SECONDS.toNanos(10))).isFalse();
    assertThat(clock.millis()).isEqualTo(1_790_000_000_000L);
  }
}
