package io.gossip.internal.address;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CaseVariantsTest {

  @Test
  void nameHasANewSpellingEachSecondForLongerThanTheJvmCachesIt() {
    assertThat(LongStream.range(0, 60).mapToObj(second -> CaseVariants.of("seeds.shop", second)))
        .doesNotHaveDuplicates()
        .allMatch("seeds.shop"::equalsIgnoreCase);
  }

  @Test
  void onlyLettersChange() {
    assertThat(CaseVariants.of("a-1.b_2", -1)).isEqualTo("A-1.B_2");
  }
}
