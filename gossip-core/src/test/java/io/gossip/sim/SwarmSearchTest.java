package io.gossip.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;

class SwarmSearchTest {
  private final Queue<Long> played = new ConcurrentLinkedQueue<>();
  private final Queue<String> log = new ConcurrentLinkedQueue<>();
  private final SwarmSearch search = new SwarmSearch(this::failIfEven, log::add);

  private void failIfEven(long seed) {
    played.add(seed);
    if (seed % 2 == 0) {
      throw new Violation("S1: broken\nand the views");
    }
  }

  @Test
  void everySeedIsPlayedOnceAndAllFailuresAreListed() {
    List<Long> failed = search.play(10, 4, Duration.ofHours(1));

    assertThat(played).containsExactlyInAnyOrder(10L, 11L, 12L, 13L);
    assertThat(failed).containsExactly(10L, 12L);
    assertThat(log)
        .containsExactlyInAnyOrder(
            "seed 10: S1: broken",
            "seed 12: S1: broken",
            "Played 4 seeds from 10 on. Failed: [10, 12]");
  }

  @Test
  void noSeedBeginsWhenTheTimeIsOver() {
    assertThat(search.play(10, Long.MAX_VALUE, Duration.ZERO)).isEmpty();
    assertThat(played).isEmpty();
  }
}
