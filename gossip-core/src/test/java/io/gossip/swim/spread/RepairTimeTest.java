package io.gossip.swim.spread;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import io.gossip.swim.SingleNodeHarness;
import io.gossip.swim.SingleNodeHarness.Actor;
import io.gossip.swim.SwimStats;
import io.gossip.swim.SwimStats.Counter;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.swim.TwoNodes;
import io.gossip.wire.ProbeMessage.Ping;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepairTimeTest {

  private static final Duration INTERVAL = Duration.ofMillis(500);

  private static TwoNodes differing() {
    TwoNodes pair = new TwoNodes();
    pair.a.pings();
    pair.b.pings();
    pair.a.learns(TwoNodes.members(0, 300, 0));
    pair.b.learns(TwoNodes.members(0, 300, 0));
    pair.rumorsEnd();
    return pair;
  }

  private static void repair(TwoNodes pair) {
    pair.advanceTime(INTERVAL);
    pair.a.pings();
  }

  private static long count(TwoNodes.Side side, Counter counter) {
    return side.swim.stats().count(counter);
  }

  @Test
  void repairEndsOnceThePartnerHasWhatItLacked() {
    TwoNodes pair = differing();
    pair.a.learns(TwoNodes.member(123, 1));
    pair.rumorsEnd();
    repair(pair); // begun by node a
    assertThat(pair.agree()).isTrue();
    assertThat(count(pair.a, Counter.SYNCS)).isEqualTo(1);
    assertThat(count(pair.a, Counter.SYNCS_FINISHED)).isEqualTo(1);
  }

  @Test
  void repairEndsOnceThisNodeHasWhatItLacked() {
    TwoNodes pair = differing();
    pair.b.learns(TwoNodes.member(123, 1));
    pair.rumorsEnd();
    repair(pair);
    assertThat(pair.agree()).isTrue();
    assertThat(count(pair.a, Counter.SYNCS_FINISHED)).isEqualTo(1);
    assertThat(count(pair.b, Counter.SYNCS_FINISHED)).as("it has begun none").isZero();
    assertThat(pair.b.said(Ping.class)).isEmpty();
    assertThat(pair.a.swim.stats().dropped(Drop.UNEXPECTED)).isZero();
  }

  @Test
  void durationOfRepairsIsMeasured() {
    Simulation sim = new Simulation(1).nodes(2);
    sim.runUntilConverged(Duration.ofSeconds(30));
    sim.partition(List.of(sim.node(0)), List.of(sim.node(1)));
    sim.node(0).put("load", "1");
    sim.run(Duration.ofSeconds(3)); // in which no other node learns of it
    sim.heal();
    sim.runUntilConverged(Duration.ofSeconds(30));
    sim.run(Duration.ofSeconds(5));
    long repairs = 0;
    for (SimNode node : sim.nodes()) {
      long finished = node.stats().count(Counter.SYNCS_FINISHED);
      long nanos = node.stats().nanos(Counter.SYNCS_FINISHED);
      assertThat(nanos).isBetween(finished * 1_000, finished * INTERVAL.toNanos());
      repairs += finished;
    }
    assertThat(repairs).isPositive();
  }

  @Test
  void repairWithoutEffectCountsAsUnfinishedAfterFourIntervals() {
    SingleNodeHarness harness = new SingleNodeHarness();
    List<Actor> members = harness.members(3);
    harness.advanceTime(Duration.ofSeconds(10));
    Actor other = members.get(0);
    other.disagrees = true;
    other.says();
    SwimStats stats = harness.swim.stats();
    assertThat(stats.count(Counter.SYNCS)).isEqualTo(1);
    members.get(1).says(); // has the same view and needs no repair
    assertThat(stats.count(Counter.SYNCS_UNFINISHED)).isZero();

    other.disagrees = false;
    other.answers = false;
    harness.advanceTime(INTERVAL.multipliedBy(4).plusMillis(1));
    members.get(1).says();
    assertThat(stats.count(Counter.SYNCS_UNFINISHED)).isEqualTo(1);
    assertThat(stats.nanos(Counter.SYNCS_UNFINISHED)).isEqualTo(4 * INTERVAL.toNanos());
    assertThat(stats.count(Counter.SYNCS_FINISHED)).isZero();
  }
}
