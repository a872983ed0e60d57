package io.gossip.addon.messages.protocol.journal;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.MemberStatus;
import io.gossip.message.MissedMessages;
import io.gossip.message.MissedMessages.Reason;
import io.gossip.sim.Link;
import io.gossip.sim.Seeds;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import io.gossip.swim.Clusters;
import io.gossip.swim.SwimReport;
import io.gossip.swim.SwimStats;
import io.gossip.wire.MessageType;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Messages in simulated clusters. The simulator checks their order, and that none arrives twice.
 */
@Tag("slow")
class MessagesTest {

  private static final int SEEDS = 4;

  private static void inClustersOf(int members, Consumer<Simulation> scenario) {
    Seeds.each(SEEDS, seed -> scenario.accept(Clusters.grown(seed, members)));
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
  void eachMemberGetsOneCopyAndThePublisherLearnsThatItIsHeld() {
    inClustersOf(
        30,
        sim -> {
          publish(sim.node(0), 1, 250);
          allGet(sim, sim.nodes(), 1, ofMillis(20));
          assertThat(sim.node(0).messages().held()).containsExactly(Map.entry(0L, true));
          assertThat(
                  sim.nodes().stream()
                      .mapToLong(node -> node.stats().received(MessageType.JOURNAL_ENTRY))
                      .sum())
              .isBetween(29L, 33L);
        });
  }

  @Test
  void onlySomeOfALargeClusterCompareJournalsWithAMemberThatIsBack() {
    Simulation sim = Clusters.grown(1, 200).run(ofSeconds(5));
    SimNode paused = sim.node(50);
    long before = paused.stats().received(MessageType.JOURNAL_ROOT);

    sim.pause(paused, ofSeconds(8));
    sim.run(ofSeconds(12));

    assertThat(paused.stats().received(MessageType.JOURNAL_ROOT) - before).isBetween(40L, 90L);
  }

  @Test
  void burstArrivesUnderLossAndWhatExceedsItIsRefused() {
    inClustersOf(
        20,
        sim -> {
          sim.links(Link.lan().withLoss(0.2));
          publish(sim.node(0), 120, 250);
          assertThat(sim.node(0).messages().refused()).isEqualTo(20);
          allGet(sim, sim.nodes(), 100, ofSeconds(10));
        });
  }

  @Test
  void repairsDoNotSlowDownABurst() {
    inClustersOf(
        16,
        sim -> {
          publish(sim.node(0), 250, 100);
          allGet(sim, sim.nodes(), 250, ofMillis(2_500));
        });
  }

  @Test
  void busyPublisherLeavesTheOthersTheirShare() {
    inClustersOf(
        5,
        sim -> {
          for (int i = 0; i < 50; i++) {
            sim.run(ofMillis(100));
            publish(sim.node(0), 100, 100);
          }
          publish(sim.node(1), 2, 1_000);
          assertThat(sim.node(1).messages().refused()).isEqualTo(1);
        });
  }

  @Test
  void allMembersMayPublishABurstInTheSameMoment() {
    Simulation sim = Clusters.grown(1, 40);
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
    Simulation sim = Clusters.grown(1, 70);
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
  void cutThatOutlastsTheJournalOfADeadPublisherIsReported() {
    Simulation sim = Clusters.grown(1, 6);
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
  void gapOfADeadPublisherIsReportedAndLaterMessagesArrive() {
    inClustersOf(
        5,
        sim -> {
          cutOff(sim, 1);
          publish(sim.node(0), 1, 20);
          sim.run(ofMillis(5));
          sim.heal();
          publish(sim.node(0), 1, 20);
          sim.crash(sim.node(0));
          sim.run(ofSeconds(2));
          assertThat(sim.node(1).messages().missed())
              .containsExactly(new MissedMessages(Reason.PUBLISHER_GONE, sim.node(0).id(), 1));
          assertThat(sim.node(1).messages().arrivals()).containsOnlyKeys(1);
        });
  }

  @Test
  void publisherLearnsThatNoMemberHoldsItsMessage() {
    Simulation sim = Clusters.grown(1, 4);
    cutOff(sim, 1);
    publish(sim.node(0), 1, 20);
    sim.run(ofSeconds(66));
    assertThat(sim.node(0).messages().held()).containsExactly(Map.entry(0L, false));
  }

  @Test
  void oldMembersAreSentNothingThatTheyDoNotKnow() {
    Simulation sim = Clusters.grown(1, 12);
    SimNode old = sim.start(sim.spec(12).ofFirstVersion());
    sim.runUntilConverged(ofSeconds(5));
    publish(sim.node(0), 1, 20);
    sim.node(0).put("a", "b");
    allGet(sim, Clusters.others(sim, old), 1, ofMillis(20));
    assertThat(old.stateOf(sim.node(0))).containsKey("a");
    sim.run(ofSeconds(30));
    assertThat(EnumSet.range(MessageType.RANGE, MessageType.JOURNAL_DIGEST))
        .allSatisfy(type -> assertThat(old.stats().received(type)).isZero());
  }

  @Test
  void signedMessagesAreDeliveredRepairedAndReported() {
    Simulation sim = new Simulation(1).signing().nodes(6);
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
    Simulation sim = Clusters.grown(seed, 24);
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
  void pausedMemberGetsTheMessageOfAPublisherThatHasLeftMeanwhile() {
    inClustersOf(
        2,
        sim -> {
          sim.pause(sim.node(1), ofSeconds(5));
          publish(sim.node(0), 1, 20);
          sim.node(0).leave();
          sim.run(ofSeconds(4));
          sim.stop(sim.node(0));
          allGet(sim, sim.running(), 1, ofSeconds(3));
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
  void restartsInASmallViewLeaveRoomForNewJournals() {
    Simulation sim = new Simulation(1).config(config -> config.maxMembers(4)).nodes(3);
    for (int i = 1; i <= 8; i++) {
      sim.restart(sim.node(2));
      sim.run(ofSeconds(2));
      publish(sim.node(2), 1, 20);
      allGet(sim, sim.nodes().subList(0, 2), i, ofSeconds(1));
    }
  }

  @Test
  void rollingDeploymentReportsNothingAndEndsWithoutRepairs() {
    Simulation sim = new Simulation(1).signing().nodes(8).run(ofSeconds(5));
    for (int i = 3; i < 8; i++) {
      publish(sim.node(i), 2, 20);
      sim.node(i).leave();
      sim.run(ofSeconds(1));
      sim.stop(sim.node(i));
      sim.add();
      sim.run(ofSeconds(3));
    }
    sim.run(ofSeconds(10));
    long digests = sim.node(0).stats().sent(MessageType.JOURNAL_DIGEST);
    sim.run(ofSeconds(90));
    assertThat(sim.running()).allSatisfy(node -> assertThat(node.messages().missed()).isEmpty());
    assertThat(sim.node(0).stats().sent(MessageType.JOURNAL_DIGEST)).isEqualTo(digests);
  }

  @Test
  void nodeThatJoinsLongAfterItsStartIsToldThatItWasAway() {
    Simulation sim = Clusters.grown(1, 3);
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
