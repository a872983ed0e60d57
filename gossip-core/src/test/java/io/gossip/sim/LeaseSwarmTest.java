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

  @Test
  void noteOfAnExpiredLeaseDoesNotReturnWhenItsClientRegistersAtANewKeeper() {
    assertThatCode(() -> LeaseSwarm.play(34_778_702_559_252L)).doesNotThrowAnyException();
  }

  @Test
  void twoMembersThatAreCutOffKeepLivingClientsBeforeTheySuspectAKeeper() {
    assertThatCode(() -> LeaseSwarm.play(34_778_702_561_136L)).doesNotThrowAnyException();
  }
}
