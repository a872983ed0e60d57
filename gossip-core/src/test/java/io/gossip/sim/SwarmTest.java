package io.gossip.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("gate")
class SwarmTest {
  private static final int SEEDS = 120;
  private static final int SEEDS_PLAYED_TWICE = 20;
  private static final int TRIES_TO_SHRINK = 300;

  /** The trace hashes of worlds that were played, to compare a second run with them. */
  private static final Map<Long, String> PLAYED = new HashMap<>();

  @Test
  void rulesHoldUnderRandomFaultsAndTheClusterRecovers() {
    RareEventCounts seen = new RareEventCounts();
    Seeds.each(Integer.getInteger("sim.seeds", SEEDS), seed -> seen.add(play(seed)));
    System.out.println("The swarm saw: " + seen);
    if (Seeds.isWholeRun()) {
      for (RareEvent event : RareEvent.values()) {
        assertThat(seen.count(event)).as("never occurred: %s", event).isPositive();
      }
    }
  }

  @Test
  void leaveThatOnlyOneMemberHasHeardReachesAll() {
    Seeds.each(CutShortLeave.SEEDS, CutShortLeave::play);
  }

  @Test
  void largeClusterFindsASeedThatStartsLate() {
    Seeds.each(LateSeed.SEEDS, LateSeed::play);
  }

  @Test
  void suspicionThatRunsOutInAPauseEndsOnlyAfterAGracePeriod() {
    Seeds.each(PausedAccusers.SEEDS, PausedAccusers::play);
  }

  @Test
  void newMemberLeavesAtOnceThoughItLosesTheSourceOfItsTable() {
    assertThat(failure(Schedule.draw(19_768_634_737_180L))).isNull();
    assertThat(failure(Schedule.draw(19_768_634_738_765L))).isNull();
  }

  @Test
  void settingsLeaveRoomForGossipWhereABurstIsSmallerThanTheReserve() {
    assertThat(failure(Schedule.draw(17_740_477_686_302L))).isNull();
  }

  @Test
  void memberThatReturnsByItsAckMayBeProbedInTheSameTurn() {
    assertThat(failure(Schedule.draw(1_208_783_329_248L))).isNull();
  }

  @Test
  void nodeThatHasLeftSurvivesAMemberThatReturnsAndGoesInOneTurn() {
    assertThat(failure(Schedule.draw(19_286_497_577_017L))).isNull();
  }

  @Test
  void olderProcessesGiveWayAlsoIfTheyKnowOnlyEachOther() {
    assertThat(failure(Schedule.draw(2_638_309_041_383L))).isNull();
  }

  @Test
  void leaveThatOnlyOneMemberKnowsMayBeLearnedAtRest() {
    assertThat(failure(Schedule.draw(8_058_545_840_358L))).isNull();
  }

  private static RareEventCounts play(long seed) {
    Schedule schedule = Schedule.draw(seed);
    try {
      Swarm swarm = Swarm.play(schedule);
      PLAYED.put(seed, swarm.sim.traceHash());
      return swarm.rareEventCounts();
    } catch (Violation e) {
      String rule = Shrinker.rule(String.valueOf(e.getMessage()));
      Schedule shrunk = new Shrinker(SwarmTest::failure, TRIES_TO_SHRINK).shrink(schedule, rule);
      throw new Violation(e.getMessage() + "\nshrunk to\n" + shrunk + failure(shrunk), e);
    }
  }

  private static @Nullable String failure(Schedule schedule) {
    try {
      Swarm.play(schedule);
      return null;
    } catch (Violation e) {
      return String.valueOf(e.getMessage());
    }
  }

  @Test
  void sameSeedGivesTheSameRunTwice() {
    Seeds.each(
        SEEDS_PLAYED_TWICE,
        seed -> {
          String once = PLAYED.computeIfAbsent(seed, SwarmTest::traceHash);
          assertThat(traceHash(seed)).isEqualTo(once);
        });
  }

  private static String traceHash(long seed) {
    return Swarm.play(Schedule.draw(seed)).sim.traceHash();
  }

  @Test
  void earlierFailuresDoNotReturn() throws IOException, URISyntaxException {
    List<Path> files = new ArrayList<>();
    URI corpus = SwarmTest.class.getResource("/regressions").toURI();
    try (Stream<Path> found = Files.list(Path.of(corpus))) {
      found.sorted().forEach(files::add);
    }
    assertThat(files).isNotEmpty();
    for (Path file : files) {
      Schedule schedule = Schedule.parse(Files.readAllLines(file));
      assertThat(failure(schedule)).as(file.getFileName().toString()).isNull();
    }
  }
}
