package io.gossip.addon.registry.protocol;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.registry.WriteResult;
import io.gossip.sim.ActiveFault;
import io.gossip.sim.SimRegistry;
import io.gossip.sim.Simulation;
import io.gossip.swim.SwimStats.Drop;
import io.gossip.wire.MessageType;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Leases in simulated clusters. The first two members are keepers, and find each process that they
 * look for.
 */
class LeaseProtocolTest {
  private static final Map<String, String> FIELDS = Map.of("host", "x".repeat(600));

  private final Simulation sim = new Simulation(1).keepEvents(false).watchFullyOneIn(8);

  @Test
  void clusterWithoutLeasesSendsNothingForThem() {
    start(4);
    sim.run(ofSeconds(30));
    assertThat(sent(MessageType.LEASE_SUMS)).isZero();

    at(0).put("a", 5, FIELDS);
    sim.run(ofMinutes(61));
    long before = sent(MessageType.LEASE_SUMS);
    sim.run(ofMinutes(1));
    assertThat(sent(MessageType.LEASE_SUMS)).isPositive().isEqualTo(before);
  }

  @Test
  void firstLeaseReachesFiveHundredMembersWithinASecond() {
    start(500);
    at(0).put("a", 90, FIELDS);
    sim.run(ofSeconds(1));

    assertAllList(1);
    assertThat(at(0).results).containsExactly(WriteResult.DONE);
    assertThat(sent(MessageType.LEASE_ENTRY)).isLessThanOrEqualTo(3 * 500);
  }

  @Test
  void newMemberKnowsWhenItHasAllOfTwoThousandLeases() {
    start(4);
    register(0, 2_000, 900);
    sim.run(ofSeconds(70));

    SimRegistry added = sim.add().registry();
    sim.runUntil("it has all", () -> added.heldSeconds() > 0, ofSeconds(2));

    assertThat(added.listed).hasSize(2_000);
    assertThat(added.heldSeconds()).isGreaterThan(60);
  }

  @Test
  void ageOfTheLeasesDoesNotGrowByBeingPassedOn() {
    start(2);
    for (int i = 0; i < 300; i++) {
      if (i < 6) {
        sim.add();
      }
      at(i % sim.nodes().size()).put("k" + i, 900, FIELDS);
      sim.run(ofMillis(100));
    }

    assertThat(sim.nodes())
        .allSatisfy(each -> assertThat(each.registry().heldSeconds()).isBetween(28, 32));
  }

  @Test
  void silentLeaseEndsAfterOneAndAHalfDurationsEvenIfItsPortIsOpen() {
    start(4);
    at(0).put("a", 90, FIELDS);
    sim.run(ofSeconds(134));
    assertAllList(1);
    sim.run(ofSeconds(5));
    assertAllList(0);
  }

  @Test
  void processesThatAllFallSilentStayForAQuarterOfAnHourWhileTheyRun() {
    start(3);
    register(0, 5, 90);
    sim.run(ofMinutes(15));
    assertAllList(5);
    sim.run(ofMinutes(4));
    assertAllList(0);
  }

  @ParameterizedTest
  @CsvSource({"3, 17", "4, 20", "7, 20"})
  void runningProcessesStayIfMoreThanFifteenPercentFallSilent(int silent, int listed) {
    start(3);
    register(0, 20, 90);

    for (int round = 0; round < 10; round++) {
      IntStream.range(silent, 20).forEach(i -> at(0).renew(Integer.toString(i)));
      sim.run(ofSeconds(30));
    }

    assertAllList(listed);
  }

  @Test
  void slowClockStillReplacesTheWriteOfAFastOne() {
    start(2);
    sim.start(sim.spec(2).withClockOffset(ofMinutes(30)));
    sim.run(ofSeconds(2)).node(2).registry().put("a", 900, FIELDS);
    sim.run(ofSeconds(1));
    assertAllList(1);
    at(0).remove("a");
    sim.run(ofSeconds(1));
    assertAllList(0);
  }

  @Test
  void nothingExpiresWithoutAKeeper() {
    start(5);
    register(0, 1, 10);
    sim.crash(sim.node(0));
    sim.crash(sim.node(1));
    sim.run(ofMinutes(5));
    assertAllList(1);
  }

  @Test
  void keeperThatMissesTheRenewalsOfAnotherIsRefuted() {
    start(5);
    register(0, 1, 12);
    at(1).keep(key -> false);
    sim.faults().bridge(List.of(sim.node(0)), List.of(sim.node(1)));
    renewForAMinute();
    assertAllList(1);
    assertThat(sim.nodes()).allMatch(each -> each.registry().dropped.isEmpty());
  }

  @Test
  void noteDoesNotReturnWithAMemberThatHasMissedTheDeletion() {
    start(4);
    register(0, 1, 900);
    at(2).note("0", Map.of("status", "DOWN"));
    sim.run(ofSeconds(1)).faults().isolate(sim.node(2)).lasting(ofSeconds(30));
    sim.run(ofSeconds(10));
    at(0).remove("0");
    register(0, 1, 900);
    sim.run(ofSeconds(60));

    assertThat(sim.nodes())
        .flatExtracting(each -> each.registry().listed.values())
        .hasSize(4)
        .allMatch(each -> each.note().isEmpty());
  }

  @Test
  void noteFromBeyondACutOutlastsTheExpiryThere() {
    start(4);
    register(0, 1, 12);
    at(1).keep(key -> false);
    cutAndRenewAtTheFirst(() -> at(1).note("0", FIELDS));
    assertThat(at(1).listed).isEmpty();

    sim.heal();
    renewForAMinute();
    assertThat(sim.nodes())
        .flatExtracting(each -> each.registry().listed.values())
        .hasSize(4)
        .allMatch(each -> each.note().equals(FIELDS));
  }

  @Test
  void keeperThatStartsDuringACutLooksForTheProcessesBeyondIt() {
    start(4);
    register(0, 1, 12);
    cutAndRenewAtTheFirst(() -> sim.crash(sim.node(1)));
    sim.restart(sim.node(1)).registry().keep(key -> true);
    renewForAMinute();
    assertAllList(1);
  }

  @Test
  void manySmallFieldsCountWithTheHeapThatTheyTakeWhenDecoded() {
    start(2);
    Map<String, String> fields = new TreeMap<>();
    IntStream.range(0, 900).forEach(i -> fields.put("metadata.k" + i, "v"));

    IntStream.range(0, 500).forEach(i -> at(0).put("big-" + i, 90, fields));
    sim.run(ofSeconds(1));

    int bytesOfTwoTextsInAMap = 170;
    assertThat(Collections.frequency(at(0).results, WriteResult.DONE) * 900 * bytesOfTwoTextsInAMap)
        .isBetween(30_000_000, 50_000_000);
  }

  @Test
  void fullClusterRefusesNewLeasesAndKeepsTheOldOnes() {
    start(2);
    for (int from = 0; from < LeaseTable.MOST_LEASES; from += 2_000) {
      register(from, from + 2_000, 900);
    }
    at(1).put("new", 90, FIELDS);
    at(1).put("0", 90, Map.of("host", "y".repeat(700)));
    sim.run(ofSeconds(1));

    assertThat(at(1).results).containsExactly(WriteResult.FULL, WriteResult.DONE);
    assertAllList(LeaseTable.MOST_LEASES);
  }

  @Test
  void writeThatNoMemberHearsIsNotConfirmed() {
    start(3);
    sim.faults().isolate(sim.node(0));
    at(0).put("a", 90, FIELDS);
    at(0).remove("unknown");
    sim.run(ofSeconds(4));
    assertThat(at(0).results).containsExactly(WriteResult.UNKNOWN, WriteResult.UNCONFIRMED);
  }

  @Test
  void writeBeforeTheJoinIsNotConfirmedButReachesAllAfterIt() {
    start(3);
    SimRegistry joining = sim.add().registry();
    ActiveFault cut = sim.faults().isolate(sim.node(3));
    joining.put("a", 90, FIELDS);
    sim.run(ofMillis(100));
    assertThat(joining.results).containsExactly(WriteResult.UNCONFIRMED);

    cut.end();
    sim.run(ofSeconds(15));
    assertAllList(1);
  }

  @Test
  void memberWithAnotherKeyNeitherWritesNorBlocksOthers() {
    start(6);
    at(3).trust.use(7);
    at(3).put("forged", 900, FIELDS);
    register(0, 500, 900);
    sim.run(ofSeconds(30));

    assertThat(sim.nodes())
        .extracting(each -> each.registry().listed.size())
        .containsExactly(500, 500, 500, 1, 500, 500);
    assertThat(sim.node(3).stats().dropped(Drop.FORGED)).isBetween(1L, 700L);
  }

  @Test
  void keeperWithANewKeySignsTheOldLeasesAgain() {
    start(3);
    register(0, 100, 900);
    at(0).note("0", FIELDS);
    sim.run(ofSeconds(2)).nodes().forEach(each -> each.registry().trust.use(0, 1));
    sim.add().registry().trust.use(1, 0);
    at(3).keep(key -> false);
    sim.run(ofSeconds(5)).add().registry().trust.use(1);
    sim.run(ofSeconds(3));

    assertAllList(100);
    assertThat(at(4).listed.values()).filteredOn(each -> each.note().equals(FIELDS)).hasSize(1);
  }

  private void start(int members) {
    sim.assembled(members);
    at(0).keep(key -> true);
    at(1).keep(key -> true);
    sim.run(ofSeconds(2));
  }

  private void register(int from, int to, int seconds) {
    IntStream.range(from, to).forEach(i -> at(0).put(Integer.toString(i), seconds, FIELDS));
    sim.run(ofSeconds(1));
  }

  private void cutAndRenewAtTheFirst(Runnable afterTheCut) {
    sim.partition(List.of(sim.node(0), sim.node(2)), List.of(sim.node(1), sim.node(3)));
    afterTheCut.run();
    renewForAMinute();
  }

  private void renewForAMinute() {
    for (int i = 0; i < 15; i++) {
      at(0).renew("0");
      sim.run(ofSeconds(4));
    }
  }

  private SimRegistry at(int index) {
    return sim.node(index).registry();
  }

  private long sent(MessageType type) {
    return sim.nodes().stream().mapToLong(each -> each.stats().sent(type)).sum();
  }

  private void assertAllList(int count) {
    assertThat(sim.running()).extracting(each -> each.registry().listed.size()).containsOnly(count);
  }
}
