package io.gossip.swim;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.sim.Link;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A newcomer is behind a link of 100 kbit/s, on which its streams are slow, but move. */
class SlowLinkTest {

  private static final Link SLOW = Link.lan().withBandwidth(12_500);

  @Test
  void joinGoesOnAsLongAsPagesArrive() {
    Simulation sim =
        new Simulation(1).seeds(2).initialState(Map.of("text", "t".repeat(1_000))).assembled(100);
    sim.run(ofSeconds(5));

    SimNode newcomer = addBehindSlowLink(sim);
    sim.run(ofSeconds(12));

    assertThat(newcomer.stats().count(SwimStats.Counter.JOINS_FAILED)).isZero();
    assertThat(newcomer.view().members()).hasSize(101);
  }

  @Test
  void tableComesOverOneStreamAsLongAsPagesArrive() {
    Simulation sim = Clusters.grown(1, 1);
    for (int i = 0; i < 1_000; i++) {
      sim.node(0).settings().write("key" + i, "v".repeat(600));
    }
    sim.run(ofSeconds(5));

    SimNode newcomer = addBehindSlowLink(sim);
    newcomer.settings().fetch();
    sim.runUntil("fetched", newcomer.settings()::isFetched, ofSeconds(60));

    assertThat(newcomer.settings().values()).hasSize(1_000);
    long sent = sim.run(ofSeconds(10)).node(0).stats().count(SwimStats.Counter.FRAMES_SENT);
    assertThat(sent - newcomer.stats().count(SwimStats.Counter.FRAMES_RECEIVED))
        .as("frames that were sent in vain")
        .isLessThanOrEqualTo(1);
  }

  private static SimNode addBehindSlowLink(Simulation sim) {
    for (SimNode member : sim.nodes()) {
      sim.paths().between(member.address(), Simulation.address(sim.nodes().size()), SLOW);
    }
    return sim.add();
  }
}
