package io.gossip.swim.explain;

import static io.gossip.swim.Clusters.others;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.AddressText;
import io.gossip.membership.Problem;
import io.gossip.membership.Problem.Kind;
import io.gossip.sim.Seeds;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import io.gossip.swim.Clusters;
import io.gossip.swim.SingleNodeHarness;
import io.gossip.swim.ZonedClusters;
import io.gossip.wire.Update;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Causes one trouble at a time, and compares everything that any node reports meanwhile. */
@Tag("slow")
class DiagnosisTest {
  private static final int SEEDS = 10;

  /** A cluster whose nodes check for problems each second, as real ones do. */
  private static final class Watched {
    final Simulation sim;
    final Map<SimNode, Set<String>> reported = new LinkedHashMap<>();

    Watched(long seed, int nodes) {
      this(Clusters.grown(seed, nodes));
    }

    Watched(Simulation sim) {
      this.sim = sim;
      run(10);
    }

    void run(int seconds) {
      for (int i = 0; i < seconds; i++) {
        sim.run(Duration.ofSeconds(1));
        for (SimNode node : sim.running()) {
          if (!node.isPaused()) {
            node.problems().forEach(each -> everAt(node).add(each.kind() + " " + each.member()));
          }
        }
      }
    }

    Set<String> everAt(SimNode node) {
      return reported.computeIfAbsent(node, key -> new TreeSet<>());
    }

    void hasOnly(SimNode node, Kind kind, SimNode about) {
      assertThat(everAt(node)).as("at %s", node).containsExactly(kind + " " + about.id());
      assertThat(node.problems()).as("at %s", node).hasSize(1);
    }

    void neverHadAny(List<SimNode> nodes) {
      nodes.forEach(node -> assertThat(everAt(node)).as("at %s", node).isEmpty());
    }

    void healsWithin(int seconds) {
      sim.heal();
      run(seconds);
      reported.clear();
      run(70);
      neverHadAny(sim.running());
    }
  }

  private static String text(SimNode node) {
    return node.problems().toString();
  }

  @ParameterizedTest
  @ValueSource(ints = {6, 40})
  void bothHalvesOfAClusterWithoutZonesReportACutWithinTenSecondsUntilItHeals(int size) {
    Seeds.each(
        SEEDS,
        seed -> {
          Watched cluster = new Watched(seed, size);
          List<SimNode> nodes = cluster.sim.nodes();
          cluster.sim.partition(nodes.subList(0, size / 2), nodes.subList(size / 2, size));
          cluster.run(10);
          nodes.forEach(node -> cluster.hasOnly(node, Kind.NETWORK_CUT, node));
          cluster.run(120);
          nodes.forEach(node -> cluster.hasOnly(node, Kind.NETWORK_CUT, node));
          assertThat(text(nodes.get(0)))
              .contains(size / 2 + " of " + size + " members went silent");
          cluster.healsWithin(30);
        });
  }

  @Test
  void cutEndsWhenMembersThatAreGoneForGoodAreForgotten() {
    Simulation sim =
        new Simulation(1)
            .config(config -> config.departedRetention(Duration.ofMinutes(2)))
            .nodes(6);
    Watched cluster = new Watched(sim);
    sim.silence(sim.node(4));
    sim.silence(sim.node(5));
    cluster.run(60);
    cluster.hasOnly(sim.node(0), Kind.NETWORK_CUT, sim.node(0));
    cluster.healsWithin(120);
  }

  @Test
  void crashesLeavesAndOneLostHostAreNoProblemsOfTheOthers() {
    Seeds.each(
        SEEDS,
        seed -> {
          Watched cluster = new Watched(seed, 12);
          Simulation sim = cluster.sim;
          sim.nodes().subList(8, 12).forEach(sim::crash);
          cluster.run(5);
          sim.nodes().subList(5, 8).forEach(SimNode::leave);
          sim.silence(sim.node(4));
          cluster.run(90);
          cluster.neverHadAny(sim.nodes().subList(0, 4));
        });
  }

  @Test
  void lossOfATenthOfAllPacketsBlocksNoPath() {
    Seeds.each(
        SEEDS,
        seed -> {
          Watched cluster = new Watched(seed, 8);
          cluster.sim.faults().lose(cluster.sim.nodes(), 0.1, 0);
          cluster.run(600);
          cluster.neverHadAny(cluster.sim.nodes());
        });
  }

  @Test
  void nodeThatIsCutOffAloneBlamesItsOwnNetwork() {
    Seeds.each(
        SEEDS,
        seed -> {
          Watched cluster = new Watched(seed, 6);
          SimNode alone = cluster.sim.node(4);
          cluster.sim.partition(List.of(alone), others(cluster.sim, alone));
          cluster.run(10);
          cluster.hasOnly(alone, Kind.ISOLATED, alone);
          cluster.run(120);
          cluster.hasOnly(alone, Kind.ISOLATED, alone);
          cluster.neverHadAny(others(cluster.sim, alone));
          cluster.healsWithin(40);
        });
  }

  @Test
  void lastMemberSaysThatTheOthersCrashedButNotThatTheyLeft() {
    Watched crashed = new Watched(1, 2);
    crashed.sim.crash(crashed.sim.node(0));
    crashed.run(20);
    assertThat(text(crashed.sim.node(1))).contains("ended without leaving");
    crashed.sim.restart(crashed.sim.node(0));
    crashed.healsWithin(30);

    Watched left = new Watched(1, 2);
    left.sim.node(0).leave();
    left.run(5);
    left.sim.stop(left.sim.node(0));
    left.run(120);
    left.neverHadAny(left.sim.running());
  }

  @Test
  @DisplayName("UDP that is blocked one way is reported at both ends")
  void udpThatIsBlockedOneWayIsReportedAtBothEndsAfterTheNextProbe() {
    Seeds.each(
        SEEDS,
        seed -> {
          Watched cluster = new Watched(seed, 6);
          SimNode from = cluster.sim.node(4);
          SimNode to = cluster.sim.node(5);
          cluster.sim.paths().blockDatagrams(from.address(), to.address());
          cluster.run(9 + 5); // the longest time between two probes of a member, and the check
          cluster.hasOnly(from, Kind.UDP_BLOCKED, to);
          cluster.hasOnly(to, Kind.UDP_BLOCKED, from);
          cluster.run(60);
          assertThat(text(from)).contains("do not reach " + to.id(), "its datagrams arrive");
          assertThat(text(to)).contains("No UDP datagram comes back from " + from.id());
          cluster.neverHadAny(cluster.sim.nodes().subList(0, 4));
          cluster.healsWithin(4);
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void allMembersNameTheOneWhoseUdpIsBlocked(boolean incoming) {
    Seeds.each(
        SEEDS,
        seed -> {
          Watched cluster = new Watched(seed, 6);
          SimNode blocked = cluster.sim.node(4);
          for (SimNode other : others(cluster.sim, blocked)) {
            cluster
                .sim
                .paths()
                .blockDatagrams(
                    (incoming ? other : blocked).address(), (incoming ? blocked : other).address());
          }
          cluster.run(60);
          cluster.sim.nodes().forEach(node -> cluster.hasOnly(node, Kind.UDP_BLOCKED, blocked));
          assertThat(text(blocked))
              .contains(incoming ? "No UDP datagram arrives" : "reach no member");
          cluster.sim.heal();
          cluster.run(5);
          assertThat(cluster.everAt(blocked)).hasSize(1);
          cluster.healsWithin(0);
        });
  }

  @Test
  @DisplayName("TCP that is blocked between two members is reported")
  void tcpThatIsBlockedBetweenTwoMembersIsReportedWithTheOtherOne() {
    Seeds.each(
        SEEDS,
        seed -> {
          Watched cluster = new Watched(seed, 4);
          SimNode one = cluster.sim.node(2);
          SimNode other = cluster.sim.node(3);
          cluster.sim.faults().resetStreams(one);
          cluster.sim.paths().blockStreams(one.address(), other.address());
          cluster.run(120);
          cluster.hasOnly(one, Kind.TCP_BLOCKED, other);
          assertThat(text(one))
              .contains("No TCP connection to " + other.id(), "though UDP answers");
          cluster.neverHadAny(cluster.sim.nodes().subList(0, 2));
          cluster.healsWithin(40);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 8})
  void memberThatHearsNoOtherGivesNoHealthyMemberAProblemOfItsOwn(int size) {
    Seeds.each(
        SEEDS,
        seed -> {
          Watched cluster = new Watched(seed, size);
          SimNode deaf = cluster.sim.node(size - 1);
          List<SimNode> healthy = others(cluster.sim, deaf);
          cluster.sim.faults().oneWay(healthy, List.of(deaf));
          cluster.run(150);
          cluster.neverHadAny(healthy);
        });
  }

  @Test
  void oneMemberThatRepeatsThatThisNodeIsDeadIsNoProblemWhileOthersDoNot() {
    SingleNodeHarness harness = new SingleNodeHarness();
    SingleNodeHarness.Actor isolated = harness.members(2).get(0);
    for (int second = 0; second < 60; second++) {
      if (second < 20) {
        isolated.says(new Update.Dead(harness.self(), second, List.of()));
      }
      harness.advanceTime(Duration.ofSeconds(1));
      assertThat(harness.swim.problems(harness.now())).as("after %d s", second).isEmpty();
    }
  }

  @Test
  void twoMembersThatRepeatThatThisNodeIsDeadShowThatItIsUnreachable() {
    SingleNodeHarness harness = new SingleNodeHarness();
    List<SingleNodeHarness.Actor> members = harness.members(3);
    for (int second = 0; second < 8; second++) {
      members.get(second % 2).says(new Update.Dead(harness.self(), second, List.of()));
      harness.advanceTime(Duration.ofSeconds(1));
    }
    assertThat(harness.swim.problems(harness.now()))
        .extracting(Problem::kind)
        .containsExactly(Kind.ADDRESS_UNREACHABLE);
  }

  @Test
  void onlyThePausedProcessReportsItsPauseAndItsDeath() {
    Seeds.each(
        SEEDS,
        seed -> {
          Watched cluster = new Watched(seed, 6);
          SimNode paused = cluster.sim.node(4);
          cluster.sim.pause(paused, Duration.ofSeconds(25));
          cluster.run(26);
          assertThat(text(paused)).contains("was paused for 25 s");
          cluster.run(9);
          assertThat(cluster.everAt(paused))
              .containsOnly("PAUSED " + paused.id(), "DECLARED_DEAD " + paused.id());
          assertThat(text(paused)).contains("because it was paused", "unresponsive-floor");
          cluster.neverHadAny(others(cluster.sim, paused));
          cluster.healsWithin(60);
        });
  }

  @Test
  void higherUnresponsiveFloorAllowsTheSamePause() {
    Watched cluster =
        new Watched(
            new Simulation(1)
                .config(config -> config.unresponsiveFloor(Duration.ofSeconds(30)))
                .nodes(6));
    SimNode paused = cluster.sim.node(4);
    cluster.sim.pause(paused, Duration.ofSeconds(25));
    cluster.run(40);
    cluster.hasOnly(paused, Kind.PAUSED, paused);
    assertThat(cluster.sim.falseDeaths()).isEmpty();
  }

  @Test
  void lostLargeDatagramsAreNotTakenForBlockedUdp() {
    Simulation sim = new Simulation(1).nodes(4);
    sim.faults().narrow(sim.nodes(), 1_252);
    Watched cluster = new Watched(sim);
    cluster.run(60);
    sim.nodes()
        .forEach(node ->
            assertThat(cluster.everAt(node))
                .isNotEmpty()
                .allMatch(each -> each.startsWith("LARGE_DATAGRAMS_LOST")));
    assertThat(text(sim.node(0))).contains("none of 1400 bytes", "carries 1308 bytes or more");
  }

  @Test
  void allReportsNameTheMemberBehindANarrowPath() {
    Simulation sim = new Simulation(1).nodes(4);
    SimNode behind = sim.node(3);
    sim.faults().narrow(List.of(behind), 1_252);
    new Watched(sim).run(60);
    assertThat(sim.nodes().stream().flatMap(node -> node.problems().stream()))
        .hasSizeGreaterThan(1)
        .allMatch(each -> each.member().equals(behind.id()));
  }

  @Test
  void smallestPacketSizeThatTheAdviceAllowsIsAcceptedAndHelps() {
    Simulation sim = new Simulation(1).config(config -> config.maxPacketSize(1_308 - 28)).nodes(4);
    sim.faults().narrow(sim.nodes(), 1_308 - 28);
    Watched cluster = new Watched(sim);
    cluster.run(60);
    cluster.neverHadAny(sim.nodes());
  }

  @Test
  void nodeThatFindsNoOtherNamesEachSeedButItself() {
    Simulation sim = new Simulation(1).seeds(2).nodes(1);
    Watched cluster = new Watched(sim);
    cluster.hasOnly(sim.node(0), Kind.NOT_JOINED, sim.node(0));
    assertThat(text(sim.node(0)))
        .contains(AddressText.of(Simulation.address(1)))
        .doesNotContain(AddressText.of(Simulation.address(0)));
    sim.add();
    cluster.healsWithin(5);
  }

  @Test
  void earlierCrashIsNotBlamedWhenTheOthersLeave() {
    Watched cluster = new Watched(1, 3);
    cluster.sim.crash(cluster.sim.node(2));
    cluster.run(60);
    cluster.sim.node(1).leave();
    cluster.run(60);
    cluster.neverHadAny(cluster.sim.running());
  }

  @Test
  void cutIsOverThoughTwoOfItsHostsStayAway() {
    Watched cluster = new Watched(1, 40);
    List<SimNode> nodes = cluster.sim.nodes();
    cluster.sim.partition(nodes.subList(0, 20), nodes.subList(20, 40));
    cluster.run(60);
    nodes.subList(38, 40).forEach(cluster.sim::silence);
    cluster.healsWithin(40);
  }

  @Test
  void cutOfTwoZonesNamesBoth() {
    Watched cluster = new Watched(ZonedClusters.zones(1, ZonedClusters.each(4, "a", "b", "c")));
    ZonedClusters.cut(cluster.sim, "a");
    cluster.run(20);
    assertThat(text(cluster.sim.node(0))).contains("zones b, c are unreachable");
  }

  @Test
  void cutOfASmallZoneIsReportedEvenAfterItsMembersAreDeclaredDead() {
    Seeds.each(
        SEEDS,
        seed -> {
          Watched cluster =
              new Watched(
                  ZonedClusters.zones(seed, ZonedClusters.each(4, "a", "b", "c", "d", "e")));
          SimNode outside = cluster.sim.node(0);
          ZonedClusters.cut(cluster.sim, "e");
          cluster.run(20);
          assertThat(text(outside)).contains("zone e is unreachable");
          cluster.run(400);
          cluster.hasOnly(outside, Kind.NETWORK_CUT, outside);
          cluster.healsWithin(40);
        });
  }

  @Test
  void nodeWhoseUdpStillReachesOneMemberKeepsNamingTheOthers() {
    Watched cluster = new Watched(1, 10);
    SimNode node = cluster.sim.node(0);
    cluster
        .sim
        .nodes()
        .subList(2, 10)
        .forEach(other -> cluster.sim.paths().blockDatagrams(node.address(), other.address()));
    cluster.run(40);
    for (int second = 0; second < 60; second++) {
      cluster.run(1);
      assertThat(node.problems()).hasSize(8).noneMatch(each -> each.member().equals(node.id()));
    }
  }
}
