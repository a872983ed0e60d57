package io.gossip.swim.join;

import static io.gossip.swim.Clusters.grown;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.AddressText;
import io.gossip.membership.MemberStatus;
import io.gossip.sim.Effect;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import io.gossip.swim.Seed;
import io.gossip.swim.SingleNodeHarness;
import io.gossip.swim.SingleNodeHarness.Actor;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimReport.Phase;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.wire.JoinMessage.Join;
import io.gossip.wire.JoinMessage.JoinRefused;
import io.gossip.wire.RefusalReason;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Tests joiners that announce an IPv6 address to a seed that announces an IPv4 address. */
class AddressFamilyTest {
  private static final InetSocketAddress IPV6 = new InetSocketAddress("fd44::3", Simulation.PORT);
  private static final long STREAM = -1;

  @Test
  @DisplayName("a joiner that does not reach the seed's address family is refused")
  void joinerWithOnlyTheOtherFamilyIsToldTheCauseAndNoMemberLearnsOfIt() {
    Simulation sim = grown(1, 3);
    SimNode joiner = sim.start(sim.spec(3).at(IPV6));
    sim.run(Duration.ofSeconds(45));

    assertThat(joiner.phase()).isEqualTo(Phase.JOINING);
    assertThat(joiner.problems())
        .singleElement()
        .asString()
        .contains("you announce an IPv6 address", "gossip.advertise.family");
    assertThat(joiner.stats().count(Counter.JOINS_ATTEMPTED)).isLessThan(60);
    assertThat(sim.nodes().subList(0, 3)).allMatch(node -> node.status(joiner) == null);
  }

  @Test
  void refusedJoinerTriesTheAddressThatTheSeedAnnounces() {
    Seed name = new Seed("seed.test", Simulation.PORT);
    SingleNodeHarness harness = new SingleNodeHarness(SwimConfig.lan(), List.of(name));
    Actor seed = harness.stranger("seed");
    harness.swim.resolved(0, name, List.of(IPV6));
    harness.swim.connected(0, 1);
    harness.react();
    List<Effect> effects = harness.effects();
    Join join = (Join) ((Effect.Wrote) effects.get(effects.size() - 1)).messages().get(0);

    String detail = "… at " + AddressText.of(seed.address);
    seed.writes(1, new JoinRefused(join.nonce(), RefusalReason.FAMILY, 0, detail));

    assertThat(harness.effects()).contains(new Effect.Connected(2, seed.address));
  }

  @Test
  void joinerThatHasBothFamiliesIsAccepted() {
    Join join = new Join(1, false, Join.SEED);
    assertThat(joinerAfter(join, Simulation.address(3)).status()).isEqualTo(MemberStatus.ALIVE);
  }

  private static Actor joinerAfter(Join join, InetSocketAddress connectsFrom) {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor joiner = harness.stranger("joiner", IPV6);
    harness.accepts(STREAM, connectsFrom);
    joiner.writes(STREAM, join, joiner.alive());
    harness.advanceTime(Duration.ofMillis(100));
    return joiner;
  }
}
