package io.gossip.swim;

import static io.gossip.swim.SwimStats.Counter.FRAMES_SENT;
import static io.gossip.swim.SwimStats.Counter.LINKS_OPENED;
import static io.gossip.swim.SwimStats.Counter.PROBES;
import static io.gossip.swim.SwimStats.Counter.WATCHERS_REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Accusation;
import io.gossip.membership.Evidence;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.MembershipEvent.Failed;
import io.gossip.membership.MembershipEvent.Left;
import io.gossip.membership.MembershipEvent.Restarted;
import io.gossip.membership.MembershipEvent.Suspected;
import io.gossip.membership.Problem;
import io.gossip.sim.ActiveFault;
import io.gossip.sim.Effect;
import io.gossip.sim.Link;
import io.gossip.sim.Seeds;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import io.gossip.swim.SingleNodeHarness.Actor;
import io.gossip.swim.detect.IncomingWatchLinks;
import io.gossip.wire.ProbeMessage.Watch;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests watch links: their end shows a killed process at once, but does not always mean a death.
 */
class WatchingTest {

  private static final Duration SOON = Duration.ofSeconds(20);

  private static Simulation watching(long seed, int nodes) {
    Simulation sim = new Simulation(seed).nodes(nodes);
    sim.runUntilConverged(SOON);
    sim.runUntil("all are watched", () -> allAreWatched(sim), SOON);
    return sim;
  }

  private static boolean allAreWatched(Simulation sim) {
    return sim.running().stream().allMatch(WatchingTest::watchesAll);
  }

  private static boolean watchesAll(SimNode node) {
    SwimReport report = node.report();
    return report.watched() == report.toWatch();
  }

  private static boolean isInNoView(Simulation sim, SimNode gone) {
    return sim.running().stream().noneMatch(node -> node.sees(gone));
  }

  // Killed processes and leaves

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 5, 16})
  void aKilledProcessIsOutOfAllViewsWithinAQuarterOfASecond(int nodes) {
    Seeds.each(
        10,
        seed -> {
          Simulation sim = watching(seed, nodes);
          SimNode killed = sim.node(nodes - 1);
          sim.crash(killed);
          Duration known = sim.runUntil("known", () -> isInNoView(sim, killed), SOON);
          assertThat(known).as("seed %s", seed).isLessThan(Duration.ofMillis(250));
          assertFoundByRefusal(sim, killed);
        });
  }

  /** One event says that the killed process refuses connections, and no other member died. */
  static void assertFoundByRefusal(Simulation sim, SimNode killed) {
    List<Failed> events = sim.node(0).events(Failed.class, killed);
    assertThat(events).hasSize(1);
    assertThat(events.get(0).accusations())
        .extracting(Accusation::evidence)
        .containsOnly(Evidence.REFUSED);
    assertThat(sim.falseDeaths()).isEmpty();
  }

  @Test
  void aPortThatClosesJustAfterTheLinksStillShowsTheCrash() {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor killed = harness.members(3).get(0);
    harness.advanceTime(Duration.ofSeconds(4));
    killed.answers = false;

    harness.swim.reportFailure(harness.now(), killed.id); // begins the same probe as a lost link
    long tooEarly = lastStreamTo(harness, killed);
    harness.swim.reached(harness.now(), tooEarly);
    harness.swim.closed(harness.now(), tooEarly, StreamEnd.FAILED);
    harness.swim.closed(harness.now(), lastStreamTo(harness, killed), StreamEnd.REFUSED);
    harness.advanceTime(Duration.ofMillis(60));

    assertThat(((Suspected) harness.events().get(0)).accusations())
        .extracting(Accusation::evidence)
        .containsExactly(Evidence.REFUSED);
  }

  private static long lastStreamTo(SingleNodeHarness harness, Actor member) {
    harness.react();
    long stream = 0;
    for (Effect effect : harness.effects()) {
      if (effect instanceof Effect.Connected opened && opened.to().equals(member.address)) {
        stream = opened.stream();
      }
    }
    return stream;
  }

  @Test
  void processesKilledOneAfterTheOtherAreAllFoundAtOnce() {
    Simulation sim = watching(1, 16);
    for (int i = 15; i > 0; i--) {
      SimNode killed = sim.node(i);
      sim.crash(killed);
      Duration known = sim.runUntil("known", () -> isInNoView(sim, killed), SOON);
      assertThat(known).as("%s left", i).isLessThan(Duration.ofMillis(250));
      sim.run(Duration.ofSeconds(2));
    }
    assertThat(sim.falseDeaths()).isEmpty();
  }

  @Test
  void aProcessReplacedBeforeTheNextProbeWasRestarted() {
    Seeds.each(
        10,
        seed -> {
          Simulation sim = watching(seed, 16);
          SimNode before = sim.node(9);
          SimNode after = sim.restart(before);
          sim.runUntilConverged(Duration.ofSeconds(5));
          sim.run(Duration.ofSeconds(20));
          assertThat(sim.converged()).isTrue();
          assertThat(sim.falseDeaths()).isEmpty();
          assertThat(sim.node(0).events(Restarted.class, after).size())
              .as("told once, as restarted or as dead and back")
              .isLessThanOrEqualTo(1);
        });
  }

  @Test
  void aLeaveReachesWatchersThoughNoDatagramDoes() {
    Simulation sim = watching(1, 8);
    SimNode leaving = sim.node(5);
    sim.nodes().forEach(node -> sim.paths().blockDatagrams(leaving.address(), node.address()));
    leaving.leave();
    sim.run(Duration.ofSeconds(1));
    sim.stop(leaving);
    sim.run(Duration.ofSeconds(5));
    for (SimNode node : sim.running()) {
      assertThat(node.status(leaving)).isEqualTo(MemberStatus.LEFT);
      assertThat(node.events(Left.class, leaving)).hasSize(1);
      assertThat(node.events(Suspected.class, leaving)).isEmpty();
    }
  }

  // Links that end without a death

  @Test
  void aPausedProcessKeepsItsLinks() {
    Seeds.each(
        10,
        seed -> {
          Simulation sim = watching(seed, 16);
          sim.pause(sim.node(5), Duration.ofSeconds(10));
          sim.run(Duration.ofSeconds(40));
          assertThat(sim.falseDeaths()).isEmpty();
          assertThat(sim.converged()).isTrue();
        });
  }

  @Test
  void linksThatAreResetTogetherAreOpenedAgainWithoutASuspicion() {
    Seeds.each(
        10,
        seed -> {
          Simulation sim = watching(seed, 16);
          sim.faults().resetStreams(sim.node(5));
          sim.run(Duration.ofMillis(200));
          assertThat(allAreWatched(sim)).isFalse();
          sim.runUntil("all are watched", () -> allAreWatched(sim), Duration.ofSeconds(5));
          sim.run(Duration.ofSeconds(20));
          assertNoSuspicions(sim);
        });
  }

  @Test
  void memberWithAFullBacklogIsNotTakenForDeadWhenItsLinksAreReset() {
    Seeds.each(
        10,
        seed -> {
          Simulation sim = watching(seed, 16);
          ActiveFault full = sim.faults().fillBacklog(sim.node(5));
          sim.faults().resetStreams(sim.node(5));
          sim.run(Duration.ofSeconds(30));
          assertNoSuspicions(sim);
          full.end();
          sim.runUntil("all are watched", () -> allAreWatched(sim), Duration.ofSeconds(60));
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5, 16})
  void aFirewallThatRefusesConnectionsBetweenOnePairCausesNoDeaths(int nodes) {
    for (int other = 1; other < Math.min(nodes, 5); other++) {
      int peer = other;
      Seeds.each(
          5,
          seed -> {
            Simulation sim = watching(seed, nodes);
            sim.faults().reject(List.of(sim.node(0)), List.of(sim.node(peer)));
            sim.run(Duration.ofMinutes(1));
            assertThat(sim.falseDeaths()).isEmpty();
          });
    }
  }

  @Test
  void linksForgottenByTheNetworkShowNothingAndProbesStillFindACrash() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = watching(seed, 16);
          for (SimNode one : sim.nodes()) {
            for (SimNode other : sim.nodes()) {
              sim.faults().loseStreams(one, other);
            }
          }
          sim.run(Duration.ofSeconds(20));
          assertNoSuspicions(sim);
          SimNode killed = sim.node(9);
          sim.crash(killed);
          sim.runUntil("known", () -> isInNoView(sim, killed), Duration.ofSeconds(5));
        });
  }

  @Test
  void aKilledProcessIsFoundAtOnceWhereIdleStreamsAreForgotten() {
    Seeds.each(
        3,
        seed -> {
          Simulation sim = new Simulation(seed);
          Link forgetful = Link.lan().withIdleStreamsForgotten(Duration.ofMinutes(5));
          sim.paths().all(forgetful);
          sim.nodes(8);
          sim.runUntilConverged(SOON);
          sim.run(Duration.ofMinutes(30));
          SimNode killed = sim.node(5);
          sim.crash(killed);
          Duration known = sim.runUntil("known", () -> isInNoView(sim, killed), SOON);
          assertThat(known).as("seed %s", seed).isLessThan(Duration.ofMillis(250));
        });
  }

  @Test
  void forgottenLinksAreOpenedAgainWithinMinutes() {
    Simulation sim = watching(1, 8);
    for (SimNode one : sim.nodes()) {
      for (SimNode other : sim.nodes()) {
        sim.faults().loseStreams(one, other);
      }
    }
    sim.run(Duration.ofMinutes(3));
    assertThat(allAreWatched(sim)).isTrue();
    assertNoSuspicions(sim);
    SimNode killed = sim.node(5);
    sim.crash(killed);
    Duration known = sim.runUntil("known", () -> isInNoView(sim, killed), SOON);
    assertThat(known).isLessThan(Duration.ofMillis(250));
  }

  @Test
  void aMachineThatSleepsIsNoCrashAndIsBackWhenItWakes() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = watching(seed, 16);
          SimNode laptop = sim.node(5);
          ActiveFault isolation = sim.faults().isolate(laptop);
          sim.pause(laptop, Duration.ofMinutes(2));
          sim.run(Duration.ofSeconds(3));
          assertThat(sim.falseDeaths()).isEmpty();
          sim.run(Duration.ofSeconds(117));
          isolation.end();
          sim.runUntilConverged(Duration.ofSeconds(10));
          for (Failed event : sim.node(0).events(Failed.class, laptop)) {
            assertThat(event.accusations())
                .noneMatch(accusation -> accusation.evidence().showsCrash());
          }
        });
  }

  @Test
  void aCutBringsNoCrashEvidence() {
    Simulation sim = watching(1, 16);
    sim.partition(sim.nodes().subList(0, 8), sim.nodes().subList(8, 16));
    sim.run(Duration.ofSeconds(30));
    for (SimNode here : sim.nodes()) {
      for (SimNode there : sim.nodes()) {
        for (Suspected event : here.events(Suspected.class, there)) {
          assertThat(event.accusations())
              .noneMatch(accusation -> accusation.evidence().showsCrash());
        }
      }
    }
    sim.heal();
    sim.runUntilConverged(Duration.ofSeconds(60));
    sim.runUntil("all are watched", () -> allAreWatched(sim), Duration.ofSeconds(60));
  }

  @Test
  void clusterWorksWithoutLinksWhereOnlyTheSeedAcceptsStreamsAndNodesReportIt() {
    Simulation sim = new Simulation(1).seeds(1);
    int nodes = 12;
    for (int from = 1; from < nodes; from++) {
      for (int to = 1; to < nodes; to++) {
        sim.paths().blockStreams(Simulation.address(from), Simulation.address(to));
      }
    }
    sim.nodes(nodes);
    sim.runUntilConverged(SOON);
    sim.run(Duration.ofMinutes(2));
    assertThat(sim.falseDeaths()).isEmpty();
    assertThat(sim.nodes()).filteredOn(node -> node.report().watched() == 0).isNotEmpty();
    for (SimNode node : sim.nodes()) {
      assertThat(node.problems())
          .hasSize(node.report().toWatch() - node.report().watched())
          .allMatch(problem -> problem.kind() == Problem.Kind.TCP_BLOCKED);
    }
    SimNode killed = sim.node(7);
    sim.crash(killed);
    sim.runUntil("known", () -> isInNoView(sim, killed), Duration.ofSeconds(10));
  }

  // Limits

  @Test
  void linksFollowTheNextMembersWhenOthersJoin() {
    Simulation sim = watching(1, 3);
    assertThat(sim.node(0).report().toWatch()).isEqualTo(2);
    for (int i = 0; i < 5; i++) {
      sim.add();
    }
    sim.runUntilConverged(SOON);
    sim.runUntil("all are watched", () -> allAreWatched(sim), SOON);
    assertThat(sim.node(0).report().toWatch()).isEqualTo(3);
    sim.run(Duration.ofSeconds(3));
    for (SimNode node : sim.nodes()) {
      assertThat(node.load().links()).as("three of its own, three of others").isEqualTo(6);
    }
  }

  @Test
  void aLinkAtRestCarriesNothing() {
    Simulation sim = watching(1, 8);
    sim.run(Duration.ofSeconds(5));
    long before = frames(sim);
    sim.run(Duration.ofMinutes(2));
    assertThat(frames(sim)).isEqualTo(before);
  }

  private static long frames(Simulation sim) {
    return sim.nodes().stream().mapToLong(node -> node.stats().count(FRAMES_SENT)).sum();
  }

  @Test
  void aLinkThatFailsIsTriedLessAndLessOften() {
    Simulation sim = watching(1, 4);
    SimNode target = sim.node(3);
    ActiveFault refused = sim.faults().reject(List.of(sim.node(0)), List.of(target));
    sim.run(Duration.ofMinutes(2));
    long attempts = sim.node(0).stats().count(LINKS_OPENED);
    sim.run(Duration.ofMinutes(2));
    assertThat(sim.node(0).stats().count(LINKS_OPENED) - attempts).isBetween(2L, 5L);
    refused.end();
    sim.runUntil("all are watched", () -> allAreWatched(sim), Duration.ofSeconds(40));
  }

  /** Opens a watch link to the node under test, from the address of the watcher. */
  private static Actor watches(SingleNodeHarness harness, Actor watcher, long stream) {
    harness.accepts(stream, watcher.address);
    watcher.writes(stream, new Watch(stream, harness.self()));
    return watcher;
  }

  @Test
  void nodeWithTooManyWatchersRefusesMore() {
    SingleNodeHarness harness = new SingleNodeHarness();
    for (int i = 0; i < IncomingWatchLinks.MOST; i++) {
      watches(harness, harness.member("w" + i), -1 - i);
    }
    assertThat(harness.swim.load().links()).isEqualTo(IncomingWatchLinks.MOST);
    harness.effects();
    watches(harness, harness.member("late"), -100);
    assertThat(harness.effects()).contains(new Effect.Closed(-100));
    assertThat(harness.swim.stats().count(WATCHERS_REFUSED)).isEqualTo(1);
  }

  @Test
  void watcherThatOpensAnotherStreamHasOneLink() {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor watcher = watches(harness, harness.member("w"), -1);
    harness.effects();
    watches(harness, watcher, -2);
    assertThat(harness.effects()).contains(new Effect.Closed(-1));
    assertThat(harness.swim.load().links()).isEqualTo(1);
  }

  @Test
  void watcherCannotBeReplacedByAnotherMemberInItsName() {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor watcher = watches(harness, harness.member("w"), -1);
    Actor liar = harness.member("liar");
    harness.effects();
    for (int stream = -2; stream > -100; stream--) {
      harness.accepts(stream, liar.address);
      watcher.writes(stream, new Watch(stream, harness.self())); // in the watcher's name
    }
    assertThat(harness.effects()).doesNotContain(new Effect.Closed(-1));
    assertThat(harness.swim.load().links()).isEqualTo(IncomingWatchLinks.MOST);

    for (int i = 0; i < IncomingWatchLinks.MOST - 1; i++) {
      watches(harness, harness.member("m" + i), -200 - i);
    }
    assertThat(harness.swim.stats().count(WATCHERS_REFUSED)).isZero();
    assertThat(harness.effects()).doesNotContain(new Effect.Closed(-1));
  }

  @Test
  void memberThatLeftOrWasReplacedIsNoWatcherAnyMore() {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor left = watches(harness, harness.member("left"), -1);
    Actor before = watches(harness, harness.member("before"), -2);
    watches(harness, harness.member("stays"), -3);
    harness.effects();
    left.says(left.left());
    Actor after = before.replacedBy("before");
    after.generation++;
    after.says(after.alive());
    harness.advanceTime(Duration.ofSeconds(1));
    watches(harness, after, -4);
    assertThat(harness.effects())
        .contains(new Effect.Closed(-1), new Effect.Closed(-2))
        .doesNotContain(new Effect.Closed(-3));
    assertThat(harness.swim.load().links()).isEqualTo(2);
  }

  @Test
  void failedCallsThatAnApplicationReportsAreBounded() {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor alive = harness.member("alive");
    harness.advanceTime(Duration.ofSeconds(10));
    long probes = harness.swim.stats().count(PROBES);
    for (int i = 0; i < 1_000; i++) {
      harness.swim.reportFailure(harness.now(), alive.id);
      harness.react(); // it answers at once, so that the next report finds no probe under way
    }
    assertThat(harness.swim.stats().count(PROBES) - probes).isEqualTo(100);
    harness.advanceTime(Duration.ofMillis(500));
    long before = harness.swim.stats().count(PROBES);
    for (int i = 0; i < 1_000; i++) {
      harness.swim.reportFailure(harness.now(), alive.id);
      harness.react();
    }
    assertThat(harness.swim.stats().count(PROBES) - before).isEqualTo(10);
  }

  private static void assertNoSuspicions(Simulation sim) {
    for (SimNode here : sim.nodes()) {
      for (SimNode there : sim.nodes()) {
        assertThat(here.events(Suspected.class, there)).isEmpty();
      }
    }
  }
}
