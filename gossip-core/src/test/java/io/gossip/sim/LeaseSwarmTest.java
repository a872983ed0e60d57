package io.gossip.sim;

import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class LeaseSwarmTest {
  @Test
  void rulesOfLeasesHoldInRandomWorlds() {
    assertThatCode(() -> Seeds.each(Integer.getInteger("sim.seeds", 100), LeaseSwarm::play))
        .doesNotThrowAnyException();
  }
}
