package io.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.sim.Seeds;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests how soon 63 other members remove a killed process; {@link WatchingTest} has smaller
 * clusters.
 */
@Tag("slow")
class KilledAmongManyTest {

  private static final int MEMBERS = 64;

  @Test
  void afterAQuarterOfASecondAtMostOneMemberSeesAKilledProcessAndInNineOfTenCasesNone() {
    List<Long> late = new ArrayList<>();
    Seeds.each(
        40,
        seed -> {
          Simulation sim = Clusters.grown(seed, MEMBERS);
          SimNode killed = sim.node(MEMBERS - 1);
          sim.crash(killed);
          sim.run(Duration.ofMillis(250));
          long seeing = seeing(sim, killed);
          assertThat(seeing).isLessThanOrEqualTo(1);
          late.add(seeing);

          sim.runUntil("known", () -> seeing(sim, killed) == 0, Duration.ofSeconds(2));
          WatchingTest.assertFoundByRefusal(sim, killed);
        });
    // Other seeds are a random sample, which may be off by four standard deviations.
    double chance = Seeds.isWholeRun() ? 0 : Math.ceil(4 * Math.sqrt(late.size() * 0.1 * 0.9));
    assertThat(late.stream().mapToDouble(Long::doubleValue).sum())
        .isLessThanOrEqualTo(late.size() / 10.0 + chance);
  }

  private static long seeing(Simulation sim, SimNode gone) {
    return sim.running().stream().filter(node -> node.sees(gone)).count();
  }
}
