package io.gossip.swim.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Evidence;
import io.gossip.membership.MembershipEvent;
import io.gossip.membership.MembershipEvent.Failed;
import io.gossip.membership.MembershipEvent.Recovered;
import io.gossip.membership.MembershipEvent.Suspected;
import io.gossip.membership.TrailEntry;
import io.gossip.membership.TrailEntry.Step;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import io.gossip.swim.Rule;
import io.gossip.swim.SingleNodeHarness;
import io.gossip.swim.SingleNodeHarness.Actor;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimStats;
import io.gossip.swim.view.CompactTrailEntry.Note;
import io.gossip.wire.Header;
import io.gossip.wire.Update;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TrailTest {

  /** A node that accepts accusations of members that it has just heard. */
  private static SingleNodeHarness withoutOwnEvidence() {
    return new SingleNodeHarness(SwimConfig.lan().toBuilder().without(Rule.OWN_EARS).build());
  }

  private static List<TrailEntry> trail(SingleNodeHarness harness, Actor of) {
    return harness.swim.trail(harness.now(), of.id);
  }

  private static List<Step> steps(List<TrailEntry> trail) {
    return trail.stream().map(TrailEntry::step).toList();
  }

  private static <E extends MembershipEvent> List<E> events(
      SingleNodeHarness harness, Class<E> kind) {
    List<E> events = new ArrayList<>();
    for (MembershipEvent event : harness.events()) {
      if (kind.isInstance(event)) {
        events.add(kind.cast(event));
      }
    }
    return events;
  }

  private static Update.Suspect accusation(Actor of, Update.Charge... charges) {
    return new Update.Suspect(of.handle(), of.incarnation, List.of(charges));
  }

  @Test
  void trailOfAMemberThatWasNeverAccusedHasNoAccusations() {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor calm = harness.members(3).get(0);
    harness.advanceTime(Duration.ofSeconds(10));

    assertThat(trail(harness, calm)).extracting(TrailEntry::step).containsOnly(Step.CALL_FAILED);
    assertThat(harness.swim.trail(harness.now(), harness.stranger("nobody").id)).isEmpty();
  }

  @Test
  void aFailedProbeNamesThePathsThatItTried() {
    SingleNodeHarness harness = new SingleNodeHarness();
    List<Actor> others = harness.members(5);
    Actor silent = others.get(0);
    silent.answers = false;
    harness.advanceTime(Duration.ofSeconds(8));

    List<TrailEntry> trail = trail(harness, silent);
    TrailEntry failed =
        trail.stream().filter(e -> e.step() == Step.PROBE_FAILED).findFirst().orElseThrow();
    assertThat(failed.by()).isEqualTo("self");
    assertThat(failed.detail())
        .startsWith("a ping in turn found no answer within ")
        .contains("of 3 relays 3 could not reach it, and 0 did not answer");
    assertThat(failed.roundTrip()).isNotNull();
    assertThat(failed.accuserHealth()).isNotNegative();
    assertThat(failed.age()).isPositive();
  }

  @Test
  void anAccusationSaysWhyTheTimerHasItsValue() {
    SingleNodeHarness harness = withoutOwnEvidence();
    List<Actor> others = harness.members(12);
    Actor accused = others.get(0);
    accused.answers = false;

    others.get(1).says(accusation(accused, others.get(1).charge(accused, Evidence.UNANSWERED)));
    TrailEntry first = last(trail(harness, accused));
    others.get(2).says(accusation(accused, others.get(2).charge(accused, Evidence.SILENT)));
    TrailEntry second = last(trail(harness, accused));
    others.get(3).says(accusation(accused, others.get(3).charge(accused, Evidence.UNRESPONSIVE)));
    TrailEntry third = last(trail(harness, accused));

    assertThat(first.by()).isEqualTo(others.get(1).id.value());
    assertThat(first.evidence()).isEqualTo(Evidence.UNANSWERED);
    assertThat(first.detail()).contains("with 1 of the 3 accusers");
    assertThat(second.detail()).contains("not even its host answers");
    assertThat(second.timer()).isLessThan(first.timer());
    assertThat(third.detail()).contains("its host accepts connections");
    assertThat(third.timer()).isGreaterThanOrEqualTo(Duration.ofSeconds(10));
  }

  private static TrailEntry last(List<TrailEntry> trail) {
    return trail.get(trail.size() - 1);
  }

  @Test
  void aRefutedSuspicionNamesWhatRefutedIt() {
    SingleNodeHarness harness = withoutOwnEvidence();
    List<Actor> others = harness.members(5);
    Actor accused = others.get(0);
    accused.answers = false;
    others.get(1).says(accusation(accused, others.get(1).charge(accused, Evidence.SILENT)));
    harness.advanceTime(Duration.ofMillis(300));

    accused.says();
    Recovered heard = events(harness, Recovered.class).get(0);
    assertThat(heard.reason()).isEqualTo("a packet came from it, 300 ms after the suspicion arose");
    assertThat(last(heard.trail()).step()).isEqualTo(Step.REFUTED);

    others.get(1).says(accusation(accused, others.get(1).charge(accused, Evidence.SILENT)));
    others.get(2).says(accused.refuted(1));
    assertThat(events(harness, Recovered.class).get(0).reason())
        .isEqualTo("it refuted the suspicion itself, 0 ms after the suspicion arose");
    assertThat(last(trail(harness, accused)).by()).isEqualTo(accused.id.value());
  }

  @Test
  void repeatedEntriesDoNotReplaceTheFirstSigns() {
    Trail trail = new Trail(8);
    trail.add(compactEntry(1, Note.HEARD)); // of another suspicion, like the next
    trail.add(compactEntry(2, Note.FINAL_PROBE_FAILED));
    trail.add(compactEntry(3, Note.RAISED));
    trail.add(compactEntry(4, Note.CALL_FAILED));
    trail.add(compactEntry(5, Note.HOST_SILENT));
    for (int at = 6; at < 60; at += 2) {
      trail.add(compactEntry(at, Note.FINAL_PROBE_FAILED));
      trail.add(compactEntry(at + 1, Note.IN_DOUBT));
    }

    List<TrailEntry> told = trail.entriesAt(60);
    assertThat(told).extracting(e -> 60 - e.age().toNanos()).contains(4L, 5L, 6L, 7L, 58L, 59L);
    assertThat(told).hasSize(8);
    assertThat(trail.firstSign(3, 60)).isEqualTo(4);
  }

  private static CompactTrailEntry compactEntry(long at, Note note) {
    byte healthy = 0;
    return new CompactTrailEntry(at, note, "self", null, healthy, healthy, 0, 0, healthy, healthy);
  }

  @Test
  void aDeathHasItsReasonAsOneSentence() {
    SingleNodeHarness harness = withoutOwnEvidence();
    List<Actor> others = harness.members(5);
    Actor gone = others.get(0);
    gone.answers = false;
    harness.events();

    others
        .get(1)
        .says(
            accusation(
                gone,
                others.get(1).charge(gone, Evidence.REFUSED),
                others.get(2).charge(gone, Evidence.REFUSED)));

    Failed failed = events(harness, Failed.class).get(0);
    assertThat(failed.reason())
        .isEqualTo(
            "connection refused, as found by c and d; its process is gone, as 2 members found");
    assertThat(harness.swim.stats().count(SwimStats.Counter.DEATHS_PROVEN)).isEqualTo(1);
    assertThat(harness.swim.report(harness.now()).lastMinute().deaths()).isEqualTo(1);
    assertThat(steps(failed.trail())).endsWith(Step.ACCUSED, Step.ACCUSED, Step.DEAD);
    assertThat(trail(harness, gone)).hasSameSizeAs(failed.trail());
  }

  @Test
  void trailOfADeathLearnedFromAnotherMemberNamesTheAccusers() {
    SingleNodeHarness harness = withoutOwnEvidence();
    List<Actor> others = harness.members(5);
    Actor gone = others.get(0);
    gone.answers = false;
    List<Update.Charge> charges =
        List.of(
            others.get(2).charge(gone, Evidence.REFUSED),
            others.get(3).charge(gone, Evidence.REFUSED));
    others.get(1).says(new Update.Dead(gone.handle(), gone.incarnation, charges));

    List<TrailEntry> trail = trail(harness, gone);
    assertThat(steps(trail)).endsWith(Step.ACCUSED, Step.ACCUSED, Step.DEAD);
    assertThat(trail.get(trail.size() - 2).by()).isEqualTo(others.get(3).id.value());
    assertThat(trail.get(trail.size() - 2).timer()).isNull();
    assertThat(last(trail).by()).as("the member that told it").isEqualTo(others.get(1).id.value());
    assertThat(harness.swim.report(harness.now()).lastMinute().deaths())
        .as("declared by this node")
        .isZero();
    harness.advanceTime(Duration.ofSeconds(5));
    assertThat(last(trail(harness, gone)).step())
        .as("nothing after the death")
        .isEqualTo(Step.DEAD);
  }

  @Test
  void theFirstSignIsThePingThatWasNotAnswered() {
    SingleNodeHarness harness = new SingleNodeHarness();
    List<Actor> others = harness.members(5);
    others.get(0).answers = false;
    harness.events();
    harness.advanceTime(Duration.ofSeconds(20));

    Failed failed = events(harness, Failed.class).get(0);
    Duration before = failed.sinceFirstSign().minus(failed.detection());
    TrailEntry probe =
        failed.trail().stream()
            .filter(e -> e.step() == Step.PROBE_FAILED)
            .findFirst()
            .orElseThrow();
    assertThat(before).isPositive().isLessThanOrEqualTo(probe.timer());
  }

  @Test
  void signsAgainstAPreviousProcessDoNotCountAgainstTheNext() {
    SingleNodeHarness harness = withoutOwnEvidence();
    List<Actor> others = harness.members(5);
    Actor gone = others.get(0);
    Actor accuser = others.get(1);
    gone.answers = false;
    accuser.says(accusation(gone, accuser.charge(gone, Evidence.SILENT)));
    harness.advanceTime(Duration.ofSeconds(30));
    gone.generation++;
    accuser.says(gone.alive()); // the new process itself has not been heard
    harness.events();

    accuser.says(
        new Update.Dead(gone.handle(), 0, List.of(accuser.charge(gone, Evidence.REFUSED))));

    Failed failed = events(harness, Failed.class).get(0);
    assertThat(failed.sinceFirstSign()).isZero();
    assertThat(steps(failed.trail())).endsWith(Step.RESTARTED, Step.ACCUSED, Step.DEAD);
  }

  @Test
  void aPostponedDeathGivesItsReasonOnce() {
    SingleNodeHarness harness = withoutOwnEvidence();
    List<Actor> others = harness.members(8);
    Actor accused = others.get(0);
    accused.answers = false;
    harness.inputWaits = true;
    others.get(1).says(accusation(accused, others.get(1).charge(accused, Evidence.SILENT)));
    harness.advanceTime(Duration.ofSeconds(4));

    List<TrailEntry> waits =
        trail(harness, accused).stream().filter(e -> e.step() == Step.PUT_OFF).toList();
    assertThat(waits).as("it is tried again every 20 ms").hasSizeBetween(1, 3);
    assertThat(waits.get(0).detail()).contains("unread input may refute it");
  }

  @Test
  void trailKeepsOnlyTheLatestEightEntries() {
    SingleNodeHarness harness = withoutOwnEvidence();
    List<Actor> others = harness.members(5);
    Actor flapping = others.get(0);
    for (int i = 0; i < 20; i++) {
      flapping.answers = false;
      others.get(1).says(accusation(flapping, others.get(1).charge(flapping, Evidence.SILENT)));
      flapping.answers = true;
      flapping.says();
    }

    List<TrailEntry> trail = trail(harness, flapping);
    assertThat(trail).hasSize(8);
    assertThat(last(trail).step()).isEqualTo(Step.REFUTED);
    assertThat(trail).isSortedAccordingTo((a, b) -> b.age().compareTo(a.age()));
  }

  @Test
  void anEventKeepsTheTrailAsItWasThen() {
    SingleNodeHarness harness = withoutOwnEvidence();
    List<Actor> others = harness.members(5);
    Actor accused = others.get(0);
    accused.answers = false;
    harness.events();
    others.get(1).says(accusation(accused, others.get(1).charge(accused, Evidence.SILENT)));
    Suspected event = events(harness, Suspected.class).get(0);
    List<TrailEntry> then = List.copyOf(event.trail());

    harness.advanceTime(Duration.ofSeconds(5));

    assertThat(trail(harness, accused)).hasSizeGreaterThan(then.size());
    assertThat(event.trail()).isEqualTo(then);
    assertThat(event.reason()).contains("no answer on UDP or TCP, as found by c; it has 2.0 s");
  }

  @Test
  void trailOfAMemberSuspectedWithItsZoneSaysSo() {
    List<String> details =
        LongStream.rangeClosed(1, 10).boxed().flatMap(TrailTest::cutOffAZoneAndHeal).toList();

    // In some runs, each member is heard before its zone is.
    assertThat(details).anyMatch(detail -> detail.startsWith("its zone is heard"));
  }

  /** Returns what the trails of the zone's members say afterwards. */
  private static Stream<String> cutOffAZoneAndHeal(long seed) {
    Simulation sim = new Simulation(seed);
    for (int i = 0; i < 12; i++) {
      sim.start(sim.spec(i).inZone(i % 2 == 0 ? "a" : "b"));
    }
    sim.runUntilConverged(Duration.ofSeconds(30));
    sim.run(Duration.ofSeconds(5));
    SimNode watcher = sim.node(0);
    List<SimNode> here =
        sim.nodes().stream().filter(n -> n.self().zone().equals(watcher.self().zone())).toList();
    List<SimNode> there = sim.nodes().stream().filter(n -> !here.contains(n)).toList();
    sim.partition(here, there);
    sim.runUntil(
        "held", () -> !watcher.report().unreachableZones().isEmpty(), Duration.ofSeconds(60));
    sim.run(Duration.ofSeconds(10)); // some members of the zone are suspected later than others

    assertThat(there)
        .allSatisfy(node ->
            assertThat(watcher.trail(node))
                .extracting(step -> step.detail())
                .containsOnlyOnce(
                    "its zone is unreachable: for 5 min 0 s no member of it is declared dead for"
                        + " being silent"));
    sim.heal();
    sim.runUntil(
        "back", () -> watcher.report().unreachableZones().isEmpty(), Duration.ofSeconds(60));
    return there.stream().flatMap(node -> watcher.trail(node).stream()).map(step -> step.detail());
  }

  @Test
  void trailCanBeSwitchedOff() {
    SingleNodeHarness harness =
        new SingleNodeHarness(SwimConfig.lan().toBuilder().trailLength(0).build());
    List<Actor> others = harness.members(5);
    others.get(0).answers = false;
    harness.advanceTime(Duration.ofSeconds(30));

    assertThat(trail(harness, others.get(0))).isEmpty();
  }

  @Test
  void aMemberTellsItsLocalHealthWithEveryPacket() {
    SingleNodeHarness harness = new SingleNodeHarness();
    Actor told = harness.members(2).get(0);
    assertThat(health(harness, told)).isEqualTo(-1); // like a version that does not send it

    told.flags = Header.flags(false, 3);
    told.says();

    assertThat(health(harness, told)).isEqualTo(3);
    told.flags = Header.flags(true, 99);
    assertThat(new Header(1, told.flags, 0, 0, 0, 0).health()).isEqualTo(Header.MAX_HEALTH);
    assertThat(new Header(1, told.flags, 0, 0, 0, 0).pulls()).isTrue();
  }

  private static int health(SingleNodeHarness harness, Actor of) {
    return harness.swim.report(harness.now()).members().stream()
        .filter(report -> report.member().id().equals(of.id))
        .findFirst()
        .orElseThrow()
        .health();
  }

  @Test
  void allMembersCanSayWhyAKilledMemberIsGone() {
    Simulation sim = new Simulation(11).nodes(8);
    sim.runUntilConverged(Duration.ofSeconds(20));
    sim.run(Duration.ofSeconds(5));
    SimNode killed = sim.node(7);
    sim.crash(killed);
    sim.run(Duration.ofSeconds(5));

    for (SimNode node : sim.running()) {
      Failed failed = node.events(Failed.class, killed).get(0);
      assertThat(failed.reason()).startsWith("connection refused, as found by ");
      List<TrailEntry> trail = node.trail(killed);
      assertThat(steps(trail)).contains(Step.DEAD);
      assertThat(trail).allSatisfy(entry -> assertThat(entry.memberHealth()).isBetween(-1, 0));
    }
    assertThat(sim.running())
        .anySatisfy(
            node -> assertThat(last(node.trail(killed)).memberHealth()).as("told").isZero());
    assertThat(sim.running())
        .anySatisfy(node ->
            assertThat(steps(node.trail(killed)))
                .startsWith(Step.LINK_LOST, Step.PROBE_FAILED, Step.ACCUSED));
  }

  @Test
  void aRestartedMemberKeepsTheTrailOfItsPreviousProcess() {
    Simulation sim = new Simulation(12).nodes(5);
    sim.runUntilConverged(Duration.ofSeconds(20));
    sim.run(Duration.ofSeconds(3));
    SimNode killed = sim.node(4);
    sim.crash(killed);
    sim.run(Duration.ofSeconds(5));
    SimNode back = sim.restart(killed);
    sim.runUntilConverged(Duration.ofSeconds(20));

    List<Step> steps = steps(sim.node(0).trail(back));
    assertThat(steps).contains(Step.DEAD).endsWith(Step.RESTARTED);
  }
}
