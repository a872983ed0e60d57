package io.gossip.swim.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.MembershipEvent;
import io.gossip.sim.Effect;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import io.gossip.swim.SingleNodeHarness;
import io.gossip.swim.SwimReport;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.wire.Message;
import io.gossip.wire.ProbeMessage.Ping;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConvergenceTest {

  private static Simulation atRest(int seed, int nodes) {
    Simulation sim = new Simulation(seed).nodes(nodes);
    sim.runUntilConverged(Duration.ofSeconds(30));
    return sim.run(Duration.ofSeconds(12));
  }

  private static SwimReport.Convergence of(SimNode node) {
    return node.report().convergence();
  }

  @Test
  void lagAndResidueAreUnknownBeforeTheFirstChange() {
    SwimReport.Convergence found = of(atRest(1, 5).node(0));

    assertThat(found.sinceUpdate()).isNull();
    assertThat(found.sampled()).isZero();
    assertThat(found.lag50()).isNull();
    assertThat(found.residue()).isNaN();
    assertThat(found.heard()).isEqualTo(4);
    assertThat(found.agreeing()).isEqualTo(4);
  }

  @Test
  void membersThatAnswerConfirmTheLastChange() {
    Simulation sim = atRest(2, 10);
    SimNode owner = sim.node(3);
    owner.put("load", "1");
    sim.run(Duration.ofSeconds(30));

    SwimReport.Convergence found = of(owner);
    assertThat(found.update()).isEqualTo(owner.self().stateVersion());
    assertThat(found.sinceUpdate()).isEqualTo(Duration.ofSeconds(30));
    assertThat(found.sampled()).isEqualTo(9);
    assertThat(found.holding()).isEqualTo(9);
    assertThat(found.residue()).isZero();
    assertThat(found.rounds()).isPositive();
  }

  @Test
  void lagIsEstimatedCloselyWithoutACommonClock() {
    Simulation sim = atRest(3, 40);
    SimNode owner = sim.node(3);
    Duration longest = Duration.ZERO;
    for (int i = 0; i < 150; i++) {
      String value = String.valueOf(i);
      owner.put("load", value);
      Duration took =
          sim.runUntil(
              "all have it",
              () ->
                  sim.running().stream().allMatch(n -> value.equals(n.stateOf(owner).get("load"))),
              Duration.ofSeconds(10));
      longest = took.compareTo(longest) > 0 ? took : longest;
      sim.run(Duration.ofMillis(1_310).minus(took));
    }

    SwimReport.Convergence found = of(owner);
    Duration slowest = longest;
    assertThat(found.lag50()).isNotNull();
    assertThat(found.lag99()).isNotNull();
    assertThat(found.lag50()).isLessThanOrEqualTo(found.lag99());
    assertThat(found.lag99()).isLessThanOrEqualTo(slowest.multipliedBy(2));
    SwimReport.Convergence receiver = of(sim.node(20));
    assertThat(receiver.hops()).isBetween(1.0, 5.0);
    assertThat(receiver.mostHops()).isBetween(2, 12);
  }

  @Test
  void aDozenChangesInAQuietClusterShowTheLagInMostClustersAndAWrongOneInNone() {
    List<Duration> known = new ArrayList<>();
    for (int seed = 1; seed <= 20; seed++) {
      Simulation sim = atRest(seed, 40);
      SimNode owner = sim.node(3);
      for (int i = 0; i < 12; i++) {
        owner.put("load", String.valueOf(i));
        sim.run(Duration.ofSeconds(10));
      }
      Duration lag = of(owner).lag99();
      if (lag != null) {
        known.add(lag);
      }
    }

    assertThat(known)
        .hasSizeGreaterThan(10)
        .allSatisfy(
            lag -> assertThat(lag).isBetween(Duration.ofMillis(16), Duration.ofMillis(256)));
  }

  @Test
  void afterAChangeTwoMembersArePingedWithoutTheChange() {
    SingleNodeHarness harness = new SingleNodeHarness();
    List<SingleNodeHarness.Actor> others = harness.members(5);
    harness.advanceTime(Duration.ofSeconds(10));
    for (int change = 1; change <= 20; change++) {
      harness.effects();
      long probes = harness.swim.stats().count(Counter.PROBES);
      harness.swim.update(harness.now(), Map.of("load", String.valueOf(change)));
      harness.advanceTime(Duration.ofSeconds(4));
      probes = harness.swim.stats().count(Counter.PROBES) - probes;

      int pings = 0;
      int bare = 0;
      for (Effect effect : harness.effects()) {
        if (effect instanceof Effect.Sent sent && holdsPing(sent.messages(), others)) {
          pings++;
          bare += sent.messages().size() == 1 ? 1 : 0;
        }
      }
      assertThat(pings - probes).isEqualTo(2);
      assertThat(bare).isGreaterThanOrEqualTo(2);
    }
    SwimReport.Convergence found = harness.swim.report(harness.now()).convergence();
    assertThat(found.lag50()).as("no member has held a change").isNull();
  }

  private static boolean holdsPing(List<Message> messages, List<SingleNodeHarness.Actor> targets) {
    return messages.stream()
        .anyMatch(message ->
            message instanceof Ping ping
                && targets.stream().anyMatch(each -> each.handle() == ping.target()));
  }

  @Test
  void membersBehindACutHoldTheChangeOnceItHasHealed() {
    Simulation sim = atRest(4, 12);
    SimNode owner = sim.node(0);
    List<SimNode> others = sim.nodes().subList(1, 12);
    owner.put("load", "0");
    sim.run(Duration.ofSeconds(5));
    sim.partition(List.of(owner), others);
    owner.put("load", "1");
    sim.run(Duration.ofSeconds(3));
    SwimReport.Convergence cut = of(owner);
    sim.heal();
    sim.run(Duration.ofSeconds(90));
    SwimReport.Convergence healed = of(owner);

    assertThat(cut.holding()).isZero();
    // A member that was suspected in the cut counts as one that came after the change.
    long unsuspected =
        others.stream()
            .filter(other -> owner.events(MembershipEvent.Suspected.class, other).isEmpty())
            .count();
    assertThat((long) healed.sampled()).isEqualTo(unsuspected).isGreaterThanOrEqualTo(10);
    assertThat(healed.holding()).isEqualTo(healed.sampled());
  }

  @Test
  void residueIsTheShareOfMembersThatTheRumorHasNotReached() {
    SingleNodeHarness harness = new SingleNodeHarness();
    harness.members(5); // all answer that they hold no change
    harness.swim.update(harness.now(), Map.of("load", "1"));
    harness.advanceTime(Duration.ofSeconds(30));

    SwimReport.Convergence found = harness.swim.report(harness.now()).convergence();

    assertThat(found.sampled()).isEqualTo(5);
    assertThat(found.holding()).isZero();
    assertThat(found.residue()).isEqualTo(1);
    assertThat(found.lag50()).isNull();
  }

  @Test
  void memberWithAnotherViewLowersTheAgreement() {
    SingleNodeHarness harness = new SingleNodeHarness();
    List<SingleNodeHarness.Actor> others = harness.members(4);
    others.get(0).disagrees = true;
    others.forEach(SingleNodeHarness.Actor::says);

    SwimReport report = harness.swim.report(harness.now());

    assertThat(report.convergence().heard()).isEqualTo(4);
    assertThat(report.convergence().agreeing()).isEqualTo(3);
    assertThat(report.agreeing()).isEqualTo(0.75);
    others.forEach(actor -> actor.answers = false);
    harness.advanceTime(Duration.ofSeconds(11));
    assertThat(harness.swim.report(harness.now()).convergence().heard())
        .as("heard within ten periods")
        .isZero();
  }

  @Test
  void figuresOfTheLastMinuteLeaveOutOlderTraffic() {
    Simulation sim = atRest(5, 5);
    SimNode node = sim.node(0);
    for (int i = 0; i < 50; i++) {
      node.put("load", "x".repeat(500) + i);
      sim.run(Duration.ofMillis(100));
    }
    SwimReport.LastMinute busy = node.report().lastMinute();
    sim.run(Duration.ofSeconds(70));
    SwimReport.LastMinute calm = node.report().lastMinute();

    assertThat(busy.bytesSent()).isGreaterThan(5 * calm.bytesSent());
    assertThat(calm.packetsSent()).isPositive();
    assertThat(calm.span()).isBetween(Duration.ofSeconds(55), Duration.ofSeconds(65));
  }

  @Test
  void aRefutedSuspicionIsCountedForAMinute() {
    Simulation sim = atRest(6, 6);
    SimNode paused = sim.node(5);
    sim.pause(paused, Duration.ofSeconds(4));
    sim.run(Duration.ofSeconds(8));

    assertThat(sim.running())
        .anySatisfy(node -> assertThat(node.report().lastMinute().falseSuspicions()).isPositive());
    sim.run(Duration.ofSeconds(80));
    assertThat(sim.running())
        .allSatisfy(node -> assertThat(node.report().lastMinute().falseSuspicions()).isZero());
  }
}
