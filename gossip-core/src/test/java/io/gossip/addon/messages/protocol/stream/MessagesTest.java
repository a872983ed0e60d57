package io.gossip.addon.messages.protocol.stream;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.MemberStatus;
import io.gossip.message.MissedMessages;
import io.gossip.message.MissedMessages.Reason;
import io.gossip.sim.Link;
import io.gossip.sim.Seeds;
import io.gossip.sim.SimMessages;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import io.gossip.swim.Clusters;
import io.gossip.swim.SwimReport;
import io.gossip.swim.SwimStats;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Messages in simulated clusters. The simulator checks their order, and that none arrives twice.
 */
@Tag("slow")
class MessagesTest {

  private static final int SEEDS = 4;

  private static Simulation listeners(long seed, int members) {
    Simulation sim = new Simulation(seed).initialState(SimMessages.LISTENING).nodes(members);
    sim.runUntilConverged(ofSeconds(20));
    return sim.run(ofSeconds(3));
  }

  private static void inClustersOf(int members, Consumer<Simulation> scenario) {
    Seeds.each(SEEDS, seed -> scenario.accept(listeners(seed, members)));
  }

  private static void publish(SimNode node, int count, int bytes) {
    for (int i = 0; i < count; i++) {
      node.messages().publish(bytes);
    }
  }

  private static void allGet(Simulation sim, List<SimNode> nodes, int count, Duration within) {
    sim.runUntil(
        "all have " + count,
        () -> nodes.stream().allMatch(node -> node.messages().arrivals().size() == count),
        within);
    assertThat(nodes).allSatisfy(node -> assertThat(node.messages().missed()).isEmpty());
  }

  private static void cutOff(Simulation sim, int count) {
    sim.partition(sim.nodes().subList(count, sim.nodes().size()), sim.nodes().subList(0, count));
  }

  @Test
  void eachListenerGetsTheMessageAndThePublisherLearnsThatItIsHeld() {
    inClustersOf(
        30,
        sim -> {
          publish(sim.node(0), 1, 250);
          allGet(sim, sim.nodes(), 1, ofMillis(20));
          assertThat(sim.node(0).messages().held()).containsExactly(true);
        });
  }

  @Test
  void burstArrivesUnderLoss() {
    inClustersOf(
        20,
        sim -> {
          sim.links(Link.lan().withLoss(0.2));
          publish(sim.node(0), 100, 250);
          allGet(sim, sim.nodes(), 100, ofSeconds(10));
        });
  }

  @Test
  void allMembersMayPublishABurstInTheSameMoment() {
    Simulation sim = listeners(1, 40);
    sim.guarantees().forbidFalseDeaths(true);
    sim.nodes().forEach(node -> publish(node, 20, 500));
    allGet(sim, sim.nodes(), 800, ofSeconds(50));
  }

  @Test
  void bothSidesOfAShortCutGetTheMessagesOfTheOtherLate() {
    inClustersOf(
        8,
        sim -> {
          cutOff(sim, 4);
          publish(sim.node(0), 30, 200);
          publish(sim.node(7), 30, 200);
          sim.run(ofSeconds(40));
          sim.heal();
          sim.runUntilConverged(ofSeconds(15));
          allGet(sim, sim.nodes(), 60, ofSeconds(2));
        });
  }

  @Test
  void messagesOfManyPublishersAreRepaired() {
    Simulation sim = listeners(1, 70);
    sim.nodes().forEach(node -> publish(node, 1, 20));
    allGet(sim, sim.nodes(), 70, ofSeconds(3));
    cutOff(sim, 1);
    sim.nodes().forEach(node -> publish(node, 1, 20));
    sim.run(ofSeconds(3));
    sim.heal();
    allGet(sim, sim.nodes(), 140, ofSeconds(10));
  }

  @Test
  void longCutIsReportedAlsoIfThePublisherHasDied() {
    inClustersOf(
        8,
        sim -> {
          cutOff(sim, 4);
          publish(sim.node(7), 3, 20);
          sim.run(ofSeconds(1));
          sim.crash(sim.node(7));
          sim.run(ofSeconds(90));
          sim.heal();
          sim.runUntil("contact", () -> sim.node(0).sees(sim.node(4)), ofSeconds(20));
          sim.run(ofSeconds(2));
          assertThat(sim.node(0).messages().arrivals()).isEmpty();
          assertThat(sim.node(0).messages().missed())
              .contains(new MissedMessages(Reason.EXPIRED, sim.node(7).id(), 3));
        });
  }

  @Test
  void cutThatOutlastsTheLogOfADeadPublisherIsReported() {
    Simulation sim = listeners(1, 6);
    cutOff(sim, 3);
    publish(sim.node(5), 1, 20);
    sim.run(ofSeconds(1));
    sim.crash(sim.node(5));
    sim.run(Duration.ofMinutes(12));
    sim.heal();
    sim.runUntilConverged(ofSeconds(60));
    assertThat(sim.node(0).messages().missed())
        .extracting(MissedMessages::reason)
        .containsExactly(Reason.AWAY);
  }

  @Test
  void longPauseIsReportedAtOnceAndOnlyByThePausedMember() {
    inClustersOf(
        5,
        sim -> {
          sim.pause(sim.node(4));
          publish(sim.node(0), 1, 20);
          sim.run(ofSeconds(90));
          sim.resume(sim.node(4));
          assertThat(sim.node(4).messages().missed())
              .extracting(MissedMessages::reason)
              .containsExactly(Reason.AWAY);
          sim.run(ofSeconds(10));
          assertThat(sim.node(4).messages().arrivals()).isEmpty();
          allGet(sim, sim.nodes().subList(0, 4), 1, Duration.ZERO);
        });
  }

  @Test
  void shortPauseLosesNothing() {
    inClustersOf(
        5,
        sim -> {
          sim.pause(sim.node(4));
          publish(sim.node(0), 5, 20);
          sim.run(ofSeconds(40));
          sim.resume(sim.node(4));
          allGet(sim, sim.nodes(), 5, ofSeconds(2));
        });
  }

  @Test
  void newProcessGetsNothingOlderThanItselfAndAllSinceItsStart() {
    inClustersOf(
        5,
        sim -> {
          publish(sim.node(0), 3, 20);
          sim.run(ofSeconds(1));
          List<SimNode> started = List.of(sim.add(), sim.restart(sim.node(4)));
          publish(sim.node(0), 1, 20);
          publish(started.get(0), 1, 20);
          sim.run(ofSeconds(5));
          allGet(sim, started, 2, Duration.ZERO);
          assertThat(started.get(1).messages().arrivals()).containsOnlyKeys(3, 4);
        });
  }

  @Test
  void leaveWaitsUntilTheLastMessagesAreHeld() {
    inClustersOf(
        12,
        sim -> {
          SimNode leaver = sim.node(5);
          publish(leaver, 20, 1_000);
          leaver.leave();
          sim.runUntil("left", () -> leaver.phase() == SwimReport.Phase.LEFT, ofSeconds(3));
          sim.stop(leaver);
          allGet(sim, sim.running(), 20, ofSeconds(5));
        });
  }

  @Test
  void publisherLearnsThatNoMemberHoldsItsMessage() {
    Simulation sim = listeners(1, 4);
    cutOff(sim, 1);
    publish(sim.node(0), 1, 20);
    sim.run(ofSeconds(66));
    assertThat(sim.node(0).messages().held()).containsExactly(false);
  }

  @Test
  void signedMessagesAreDeliveredRepairedAndReported() {
    Simulation sim = new Simulation(1).initialState(SimMessages.LISTENING).signing().nodes(6);
    sim.runUntilConverged(ofSeconds(10));
    cutOff(sim, 1);
    publish(sim.node(5), 1, 1_024);
    sim.run(ofSeconds(70));
    publish(sim.node(5), 1, 1_024);
    sim.heal();
    sim.run(ofSeconds(20));
    assertThat(sim.node(0).messages().arrivals()).containsOnlyKeys(1);
    assertThat(sim.node(0).messages().missed())
        .contains(new MissedMessages(Reason.EXPIRED, sim.node(5).id(), 1));
    assertThat(sim.nodes())
        .allSatisfy(node -> assertThat(node.stats().dropped(SwimStats.Drop.FORGED)).isZero());
  }

  @Test
  void crashIsKnownAsFastUnderFullLoad() {
    Seeds.each(
        SEEDS,
        seed ->
            assertThat(detection(seed, 100))
                .isLessThanOrEqualTo(detection(seed, 0).plusMillis(10)));
  }

  private static Duration detection(long seed, int attempts) {
    Simulation sim = listeners(seed, 24);
    for (int i = 0; i < 30; i++) {
      sim.run(ofMillis(100));
      publish(sim.node(i % 24), attempts, 250);
    }
    SimNode victim = sim.node(5);
    sim.crash(victim);
    return sim.runUntil(
        "dead",
        () -> sim.running().stream().allMatch(node -> node.status(victim) == MemberStatus.DEAD),
        ofSeconds(5));
  }

  @Test
  void pausedMemberIsToldOfAPublisherThatHasLeftMeanwhile() {
    inClustersOf(
        2,
        sim -> {
          sim.pause(sim.node(1), ofSeconds(5));
          publish(sim.node(0), 1, 20);
          sim.node(0).leave();
          sim.run(ofSeconds(4));
          sim.stop(sim.node(0));
          sim.run(ofSeconds(3));
          assertThat(sim.node(1).messages().missed())
              .contains(new MissedMessages(Reason.AWAY, sim.node(0).id(), 0));
        });
  }

  @Test
  void shortJobPublishesBeforeItHasJoinedAndLeavesAtOnce() {
    inClustersOf(
        6,
        sim -> {
          SimNode job = sim.add();
          publish(job, 1, 20);
          sim.runUntil("joined", () -> job.phase() == SwimReport.Phase.JOINED, ofSeconds(1));
          job.leave();
          sim.runUntil("left", () -> job.phase() == SwimReport.Phase.LEFT, ofMillis(500));
          sim.stop(job);
          allGet(sim, sim.running(), 1, ofMillis(100));
        });
  }

  @Test
  void restartsInASmallViewLeaveRoomForNewPublishers() {
    Simulation sim =
        new Simulation(1)
            .initialState(SimMessages.LISTENING)
            .config(config -> config.maxMembers(4))
            .nodes(3);
    for (int i = 1; i <= 8; i++) {
      sim.restart(sim.node(2));
      sim.run(ofSeconds(2));
      publish(sim.node(2), 1, 20);
      allGet(sim, sim.nodes().subList(0, 2), i, ofSeconds(1));
    }
  }

  @Test
  void rollingDeploymentReportsNothing() {
    Simulation sim =
        new Simulation(1).initialState(SimMessages.LISTENING).signing().nodes(8).run(ofSeconds(5));
    for (int i = 3; i < 8; i++) {
      publish(sim.node(i), 2, 20);
      sim.node(i).leave();
      sim.run(ofSeconds(1));
      sim.stop(sim.node(i));
      sim.add();
      sim.run(ofSeconds(3));
    }
    sim.run(ofSeconds(90));
    assertThat(sim.running()).allSatisfy(node -> assertThat(node.messages().missed()).isEmpty());
  }

  @Test
  void nodeThatJoinsLongAfterItsStartIsToldThatItWasAway() {
    Simulation sim = listeners(1, 3);
    SimNode late = sim.add();
    sim.partition(Clusters.others(sim, late), List.of(late));
    sim.run(Duration.ofMinutes(11));
    sim.heal();
    sim.runUntilConverged(ofSeconds(60));
    assertThat(late.messages().missed())
        .extracting(MissedMessages::reason)
        .containsExactly(Reason.AWAY);
  }
}
