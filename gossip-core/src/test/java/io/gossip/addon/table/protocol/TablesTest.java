package io.gossip.addon.table.protocol;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.NodeId;
import io.gossip.setting.Setting;
import io.gossip.sim.Link;
import io.gossip.sim.Seeds;
import io.gossip.sim.SimNode;
import io.gossip.sim.SimSigner;
import io.gossip.sim.Simulation;
import io.gossip.swim.Clusters;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimReport;
import io.gossip.swim.SwimStats;
import io.gossip.wire.Limits;
import io.gossip.wire.Message;
import io.gossip.wire.MessageType;
import io.gossip.wire.PacketWriter;
import io.gossip.wire.RangeMessage.Range;
import io.gossip.wire.TableEntry;
import io.gossip.wire.TableName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings and revocations in simulated clusters. */
class TablesTest {
  @Test
  void aWriteReachesAllWithinHalfASecondThoughPacketsAreLost() {
    Seeds.each(
        3,
        seed -> {
          Simulation sim =
              new Simulation(seed).assembled(64).run(ofSeconds(3)).links(Link.lan().withLoss(0.02));
          sim.node(5).settings().write("limit", "5");
          allHave(sim, Map.of("limit", "5"), ofMillis(500));
          assertThat(sim.node(5).settings().confirmations()).containsExactly(true);
        });
  }

  @Test
  void afterACutTheNewestWriteWinsAndOnlyTheLosingSideIsTold() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = Clusters.grown(seed, 6);
          sim.node(0).settings().write("limit", "1");
          sim.node(0).settings().write("old", "1");
          sim.run(ofSeconds(1)).partition(sim.nodes().subList(0, 3), sim.nodes().subList(3, 6));
          sim.node(1).settings().write("limit", "2");
          sim.node(1).settings().write("old", null);
          sim.run(ofSeconds(20)).node(4).settings().write("limit", "3");
          sim.run(ofSeconds(20)).heal();
          allHave(sim, Map.of("limit", "3"), ofSeconds(60));
          assertThat(sim.nodes())
              .map(node -> node.settings().lost().size())
              .containsExactly(1, 1, 1, 0, 0, 0);
        });
  }

  @Test
  void aMemberThatHasSeenAValueOverrulesItWhateverTheClocksSay() {
    Simulation sim = Clusters.grown(1, 3);
    SimNode ahead = sim.start(sim.spec(3).withClockOffset(Duration.ofDays(100)));
    ahead.settings().write("limit", "1");
    allHave(sim, Map.of("limit", "1"), ofSeconds(5));
    sim.node(0).settings().write("limit", "2");
    allHave(sim, Map.of("limit", "2"), ofSeconds(1));
    assertThat(ahead.settings().lost()).isEmpty();
  }

  @Test
  void aNewcomerFetchesAFullTableAndGetsEachEntryAboutOnce() {
    Simulation sim = Clusters.grown(1, 4);
    for (int i = 0; i < 1_000; i++) {
      sim.node(0).settings().write("key" + i, "v".repeat(250));
    }
    sim.run(ofSeconds(40)).links(Link.lan().withLoss(0.02));
    SimNode newcomer = sim.add();
    newcomer.settings().fetch();
    sim.runUntil("fetched", newcomer.settings()::isFetched, ofSeconds(20));
    assertThat(newcomer.settings().values()).hasSize(1_000);
    assertThat(newcomer.stats().received(MessageType.TABLE_ENTRY)).isLessThan(1_100);
    assertThat(sim.falseDeaths()).isEmpty();
  }

  @Test
  void aFetchGoesOnWithAnotherMemberIfTheFirstIsSilent() {
    Simulation sim = Clusters.grown(1, 1);
    sim.add();
    SimNode last = sim.add();
    sim.run(ofSeconds(5)).silence(sim.node(0));
    last.settings().fetch();
    sim.run(ofSeconds(1));
    assertThat(last.settings().isFetched()).isFalse();
    sim.runUntil("fetched", last.settings()::isFetched, ofSeconds(10));
  }

  @Test
  void newcomersDoNotTakeEachOthersEmptyTablesForTheWholeOne() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = Clusters.grown(seed, 1);
          sim.node(0).settings().write("limit", "5");
          for (int i = 1; i < 6; i++) { // they look older than the member that has the table
            sim.start(sim.spec(i).withClockOffset(ofSeconds(-30))).settings().fetch();
          }
          for (SimNode node : Clusters.others(sim, sim.node(0))) {
            sim.runUntil("fetched", node.settings()::isFetched, ofSeconds(5));
            assertThat(node.settings().values()).containsOnlyKeys("limit");
          }
        });
  }

  @Test
  void newcomersThatFindEachOtherFirstWaitForTheTableOfTheirSlowerSeed() {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = new Simulation(seed).seeds(3);
          sim.add().settings().write("limit", "5");
          sim.run(ofSeconds(10)).pause(sim.node(0), ofMillis(500));
          List<SimNode> newcomers = List.of(sim.add(), sim.add());
          newcomers.forEach(node -> node.settings().fetch());

          for (SimNode node : newcomers) {
            sim.runUntil("fetched", node.settings()::isFetched, ofSeconds(2));
            assertThat(node.settings().values()).containsOnlyKeys("limit");
          }
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 500})
  void manyNewcomersGetTheTableOfTheOnlyOlderMember(int pauseMillis) {
    Seeds.each(
        5,
        seed -> {
          Simulation sim = new Simulation(seed).seeds(3);
          sim.add().settings().write("limit", "5");
          sim.run(ofSeconds(10)).pause(sim.node(0), ofMillis(pauseMillis));
          List<SimNode> newcomers = Stream.generate(sim::add).limit(40).toList();
          newcomers.forEach(node -> node.settings().fetch());

          sim.runUntil(
              "fetched",
              () -> {
                assertThat(newcomers)
                    .filteredOn(node -> node.settings().isFetched())
                    .allMatch(node -> node.settings().values().containsKey("limit"));
                return newcomers.stream().allMatch(node -> node.settings().isFetched());
              },
              ofSeconds(2));
        });
  }

  @Test
  void aMemberOfALargeNewClusterAsksOnlyAFewOthersWhileItWaitsForASeed() {
    Simulation sim = new Simulation(1).seeds(3);
    sim.silence(sim.add());
    List<SimNode> newcomers = Stream.generate(sim::add).limit(100).toList();
    newcomers.forEach(node -> node.settings().fetch());

    sim.run(ofMillis(1_500));

    assertThat(newcomers)
        .allMatch(node -> node.settings().isFetched())
        .allMatch(node -> node.stats().received(MessageType.TABLE_PAGE) <= 9);
  }

  @Test
  void aNewClusterWaitsOnlyASecondForTheTableOfASeedWhoseHostIsSilent() {
    Simulation sim = new Simulation(1).seeds(3);
    sim.silence(sim.add());
    List<SimNode> newcomers = List.of(sim.add(), sim.add());
    newcomers.forEach(node -> node.settings().fetch());

    sim.run(ofMillis(1_500));

    assertThat(newcomers).allMatch(node -> node.settings().isFetched());
  }

  @Test
  void aMemberThatNobodyPingsLearnsThatItsEmptyTableLacksSomething() {
    Simulation sim = new Simulation(1);
    SwimConfig slow = sim.spec(0).config().toBuilder().probeInterval(ofMinutes(10)).build();
    sim.start(sim.spec(0).withConfig(slow));
    sim.start(sim.spec(1).withConfig(slow));
    sim.run(ofSeconds(5)).node(0).settings().write("limit", "5");
    sim.run(ofSeconds(30)).add();

    allHave(sim, Map.of("limit", "5"), ofSeconds(20));
  }

  @Test
  void theLastHolderLeavesOnlyWhenItsSuccessorHasTheTable() {
    Simulation sim = Clusters.grown(1, 1);
    SimNode first = sim.node(0);
    for (int i = 0; i < 100; i++) {
      first.settings().write("key" + i, "v".repeat(200));
    }
    SimNode next = sim.add();
    next.settings().fetch();
    sim.runUntil("begun", () -> !next.settings().values().isEmpty(), ofSeconds(5));
    first.leave();
    sim.runUntil("left", () -> first.phase() == SwimReport.Phase.LEFT, ofSeconds(5));
    assertThat(next.settings().values()).hasSize(100);
  }

  @Test
  void aWriterThatIsCutOffSaysSoAndItsWriteSpreadsLater() {
    Simulation sim = Clusters.grown(1, 4);
    sim.faults().isolate(sim.node(3));
    sim.node(3).settings().write("limit", "5");
    sim.run(ofSeconds(12)).faults().endAll();
    assertThat(sim.node(3).settings().confirmations()).containsExactly(false);
    allHave(sim, Map.of("limit", "5"), ofSeconds(30));
  }

  @Test
  void forgedRevocationsNeitherCountNorDelayAGenuineOne() {
    Simulation sim = Clusters.grown(1, 5);
    for (int i = 0; i < 200; i++) {
      sim.node(4).revocations().forge("forged" + i, "1");
    }
    sim.run(ofSeconds(3)).node(0).revocations().write("genuine", "1");
    sim.run(ofSeconds(1));
    assertThat(sim.nodes())
        .allSatisfy(node -> assertThat(node.revocations().values()).containsOnlyKeys("genuine"));
    assertThat(sim.node(1).stats().dropped(SwimStats.Drop.FORGED)).isPositive();
  }

  @Test
  void aThousandRevocationsAtOnceReachAllWithinEightSeconds() {
    Simulation sim = new Simulation(1).assembled(64).run(ofSeconds(3));
    for (int i = 0; i < 1_000; i++) {
      sim.node(0).revocations().write(new UUID(i, i).toString(), "1");
    }
    sim.run(ofSeconds(8));
    assertThat(sim.nodes()).map(node -> node.revocations().entries().size()).containsOnly(1_000);
  }

  @Test
  void eachTableAddsElevenBytesASecondAtRestOnceItIsUsed() {
    Simulation sim = new Simulation(1).assembled(64);
    long unused = bytesASecondAtRest(sim);
    sim.node(0).settings().write("limit", "5");
    assertThat(bytesASecondAtRest(sim)).isEqualTo(unused + 11);
    sim.node(0).revocations().write("token", "1");
    assertThat(bytesASecondAtRest(sim)).isEqualTo(unused + 22).isEqualTo(121);
  }

  @Test
  void copiesBeyondTheLimitsAreEqualInWhateverOrderTheyGotTheEntries() {
    AtomicInteger dropped = new AtomicInteger();
    Table one = new Table(TableName.SETTINGS, dropped::incrementAndGet);
    Table other = new Table(TableName.SETTINGS, () -> {});
    List<TableEntry> entries = new ArrayList<>();
    for (int i = 0; i < 5_050; i++) {
      entries.add(one.next("key" + i, i % 5 == 0 ? null : "v", i, "a"));
    }
    entries.forEach(one::merge);
    Collections.reverse(entries);
    entries.forEach(other::merge);
    assertThat(one.entries()).hasSize(5_000).isEqualTo(other.entries());
    assertThat(dropped).hasValue(50);
    assertThat(one.merge(one.next("deleted in 1970", null, 0, "a"))).isTrue();
  }

  @Test
  void theLargestEntryFitsABroadcastInTheSmallestDatagram() {
    TableEntry largest =
        new TableEntry(
            TableName.SETTINGS,
            "k".repeat(256),
            "v".repeat(644),
            Limits.MAX_STAMP,
            "w".repeat(NodeId.MAX_BYTES),
            Collections.nCopies(
                Limits.REPLACED_WRITES, new TableEntry.Write(0xFFFF_FFFFL, Limits.MAX_STAMP - 1)),
            SimSigner.of("a").sign(new byte[0]));
    Message range = new Range(0, 0, 0, Limits.MAX_RANGE_NUMBER, Limits.MAX_RANGE_NUMBER);
    assertThat(PacketWriter.OVERHEAD + PacketWriter.sizeOf(largest) + PacketWriter.sizeOf(range))
        .isLessThanOrEqualTo(Limits.MIN_DATAGRAM_BYTES);
    assertThat(Setting.of(largest).toEntry()).contains(largest);
  }

  private static long bytesASecondAtRest(Simulation sim) {
    long before = bytesSent(sim.run(ofSeconds(30)));
    return Math.round((bytesSent(sim.run(ofSeconds(60))) - before) / 60.0 / sim.nodes().size());
  }

  private static long bytesSent(Simulation sim) {
    return sim.nodes().stream()
        .mapToLong(node -> node.stats().count(SwimStats.Counter.DATAGRAM_BYTES_SENT))
        .sum();
  }

  private static void allHave(Simulation sim, Map<String, String> values, Duration limit) {
    sim.runUntil(
        "all have " + values,
        () -> sim.running().stream().allMatch(node -> node.settings().values().equals(values)),
        limit);
  }
}
