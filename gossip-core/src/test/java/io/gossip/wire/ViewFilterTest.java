package io.gossip.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ViewFilterTest {
  private final long[] held = new SplittableRandom(1).longs(1_000).toArray();
  private final long[] missing = new SplittableRandom(2).longs(10_000).toArray();

  @Test
  void neverAsksForWhatItsSenderHas() {
    assertThat(LongStream.of(held)).noneMatch(ViewFilter.of(1, 0, -1, held)::lacks);
  }

  @Test
  void hidesFewDifferencesAndOtherOnesWithAnotherNonce() {
    long[] hidden = hiddenBy(1, missing);

    assertThat(hidden.length).isBetween(400, 800);
    assertThat(hiddenBy(2, hidden).length).isLessThan(80);
  }

  @Test
  void aFullFilterFitsItsRoom() {
    for (int bytes = 100; bytes < 1_500; bytes++) {
      ViewFilter full = ViewFilter.of(1, 0, -1, new long[ViewFilter.capacity(bytes)]);
      assertThat(PacketWriter.sizeOf(full)).isLessThanOrEqualTo(bytes);
    }
  }

  private long[] hiddenBy(long nonce, long[] terms) {
    ViewFilter filter = ViewFilter.of(nonce, 0, -1, held);
    return LongStream.of(terms).filter(term -> !filter.lacks(term)).toArray();
  }
}
