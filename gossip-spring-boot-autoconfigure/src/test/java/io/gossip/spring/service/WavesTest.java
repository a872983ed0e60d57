package io.gossip.spring.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Member;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WavesTest {

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 10, 19, 100})
  void eachWaveHasATenthOfOneServiceAndThePublisherIsInTheFirst(int count) {
    List<Member> shops =
        IntStream.range(0, count).mapToObj(i -> Members.serving("shop-" + i, "shop", 80)).toList();
    List<Member> all = new ArrayList<>(shops);
    IntStream.range(0, 50).forEach(i -> all.add(Members.serving("stock-" + i, "stock", 80)));
    List<Integer> waves =
        shops.stream().map(shop -> Waves.of(shop, all, shops.get(0).id())).toList();
    assertThat(waves)
        .startsWith(0)
        .allMatch(wave -> wave < Math.min(count, 10))
        .allMatch(wave -> Collections.frequency(waves, wave) <= (count + 9) / 10);
  }
}
