package io.gossip.swim.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.MembershipEvent.Connected;
import io.gossip.membership.MembershipEvent.Isolated;
import io.gossip.membership.NodeId;
import io.gossip.swim.SingleNodeHarness;
import io.gossip.swim.SwimReport;
import io.gossip.swim.SwimReport.MemberReport;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReporterTest {

  @Test
  void nodeThatWasAloneForLongIsNotIsolatedWhenTheFirstMemberComes() {
    SingleNodeHarness harness = new SingleNodeHarness();
    harness.advanceTime(Duration.ofSeconds(30));
    SingleNodeHarness.Actor first = harness.stranger("b");
    first.answers = false; // its answer would end an isolation
    first.says(first.alive());
    harness.advanceTime(Duration.ofSeconds(1));

    assertThat(harness.events())
        .hasAtLeastOneElementOfType(Connected.class)
        .doesNotHaveAnyElementsOfTypes(Isolated.class);
    assertThat(harness.swim.phase()).isEqualTo(SwimReport.Phase.JOINED);
  }

  @Test
  void membersAreReportedInTheOrderOfTheirIds() {
    SingleNodeHarness harness = new SingleNodeHarness();
    harness.members(20);

    List<MemberReport> members = harness.swim.report(harness.now()).members();

    List<NodeId> ids = members.stream().map(report -> report.member().id()).toList();
    assertThat(ids).hasSize(21).isSorted();
  }
}
