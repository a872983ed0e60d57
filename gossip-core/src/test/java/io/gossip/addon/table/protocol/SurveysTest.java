package io.gossip.addon.table.protocol;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.NodeId;
import io.gossip.sim.Link;
import io.gossip.sim.SimTable;
import io.gossip.sim.Simulation;
import io.gossip.swim.Clusters;
import io.gossip.wire.EntryUse;
import io.gossip.wire.TableMessage.TableAnswer;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Questions about an entry in simulated clusters. */
class SurveysTest {
  @Test
  void allOfThreeHundredMembersAnswerInTwoSecondsThoughPacketsAreLost() {
    Simulation sim =
        new Simulation(1).assembled(300).run(ofSeconds(3)).links(Link.lan().withLoss(0.02));
    sim.node(7).settings().refuse("too high");
    Map<NodeId, TableAnswer> answers = writeAndAsk(sim);
    assertThat(answers.values())
        .filteredOn(answer -> answer.use() == EntryUse.APPLIED)
        .hasSize(298);
    assertThat(answers.get(sim.node(7).id()))
        .extracting(TableAnswer::use, TableAnswer::detail)
        .containsExactly(EntryUse.REFUSED, "too high");
  }

  @Test
  void aPausedMemberHasNoAnswer() {
    Simulation sim = Clusters.grown(1, 3);
    sim.pause(sim.node(2));
    assertThat(writeAndAsk(sim)).containsOnlyKeys(sim.node(1).id());
  }

  private static Map<NodeId, TableAnswer> writeAndAsk(Simulation sim) {
    SimTable writer = sim.node(0).settings();
    writer.write("limit", "5");
    writer.survey("limit", sim.nodes());
    sim.runUntil("answered", () -> !writer.surveys().isEmpty(), ofMillis(2_010));
    return writer.surveys().get(0);
  }
}
