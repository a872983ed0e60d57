package io.gossip.spring.fleet.eureka;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.GossipNode;
import io.gossip.Leases;
import io.gossip.membership.MembershipEvent;
import io.gossip.sim.NodeSpec;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import io.gossip.spring.service.FirstWait;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.Members;
import io.gossip.spring.service.PhaseForOutsiders;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * When up to three members give their lists, in virtual time. In a history, a digit starts or kills
 * that member, and a letter cuts that member off or ends the cut.
 */
class ListsInEveryOrderTest {

  private static final Leases NO_LEASES = GossipNode.builder().build().leases();

  @Test
  void aMemberWhosePeersWereKilledGoesOnAnswering() {
    assertThat(new World(1, "010", 70).play().answering()).containsExactly(1);
    assertThat(new World(2, "01201", 70).play().answering()).containsExactly(2);
  }

  @Test
  void alsoWhenOneOfThemReturns() {
    assertThat(new World(2, "0100", 70).play().answering()).containsExactlyInAnyOrder(0, 1);
    assertThat(new World(2, "0111", 70).play().answering()).containsExactlyInAnyOrder(0, 1);
  }

  @Test
  void oneWhosePeersHaveFallenSilentDoesNot() {
    assertThat(new World(2, "01a", 70).play().answering()).isEmpty();
    assertThat(new World(2, "012a", 70).play().answering()).containsExactly(1, 2);
  }

  @Test
  void ofTheMembersThatStartAloneOnlyASeedAnswersAndOnlyAfterAMinute() {
    assertThat(new World(2, "1", 55).play().answering()).isEmpty();
    assertThat(new World(2, "1", 65).play().answering()).containsExactly(1);
    assertThat(new World(2, "2", 600).play().answering()).isEmpty();
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"1, 10", "1, 70", "2, 10", "2, 70"})
  void inEveryOrderEachWaitEndsAndNoListLacksMembersBeyondACut(int seeds, int seconds) {
    List<String> histories = new ArrayList<>();
    collect("", histories);

    for (String history : histories) {
      new World(seeds, history, seconds).play().endFaults();
    }
  }

  private static void collect(String begun, List<String> all) {
    if (begun.length() == 5) {
      all.add(begun);
      return;
    }
    for (char step : "012abc".toCharArray()) {
      boolean isOtherCut =
          "abc".chars().anyMatch(cut -> cut != step && isOn(begun, cut)) && step >= 'a';
      if (step < 'a' || (!isOtherCut && isOn(begun, step - 'a' + '0'))) {
        collect(begun + step, all);
      }
    }
  }

  private static boolean isOn(String history, int step) {
    return history.chars().filter(each -> each == step).count() % 2 == 1;
  }

  private static final class Answering {
    final SimNode node;
    final PhaseForOutsiders phase;
    final ClusterInstances instances;
    boolean hasJoined;
    boolean hasAnswered;

    /** The members that it had at the beginning of a cut that has left it alone. */
    List<SimNode> beyondCut = List.of();

    Answering(Simulation sim, SimNode node) {
      this.node = node;
      long start = node.self().generation() - sim.time().toMillis();
      FirstWait wait = FirstWait.usual(() -> Instant.ofEpochMilli(start).plus(sim.time()));
      phase = new PhaseForOutsiders(node::view, node::phase, node::isSeedAlone, false, wait);
      instances =
          new ClusterInstances(
              node::view,
              phase,
              (key, value) -> sim.after(Duration.ofMillis(1), () -> put(key, value)),
              new GossipServices(node::view, true),
              NO_LEASES,
              false,
              wait);
    }

    private void put(String key, String value) {
      if (node.isRunning()) {
        node.put(key, value);
      }
    }

    boolean answers() {
      return instances.whyIncomplete() == null;
    }
  }

  private static final class World {
    private final int seeds;
    private final String history;
    private final int seconds;
    private final Simulation sim;
    private final Map<Integer, Answering> running = new LinkedHashMap<>();
    private final Map<Integer, SimNode> last = new HashMap<>();
    private @Nullable Integer cut;
    private boolean hasBeenCut;
    private int starts;

    World(int seeds, String history, int seconds) {
      this.seeds = seeds;
      this.history = history;
      this.seconds = seconds;
      sim = new Simulation(history.hashCode()).seeds(seeds).keepEvents(false).listen(this::queue);
    }

    private void queue(SimNode observer, MembershipEvent event) {
      var after = observer.view();
      sim.after(
          Duration.ofNanos(1),
          () ->
              running.values().stream()
                  .filter(each -> each.node == observer)
                  .forEach(each -> {
                    each.phase.onEvent(event, after);
                    each.instances.onEvent(event, after);
                    each.hasJoined |= after.members().size() > 1;
                  }));
    }

    World play() {
      for (int step : history.chars().toArray()) {
        if (step >= 'a') {
          cut = cut == null ? step - 'a' : null;
          hasBeenCut = true;
          partition();
          running.values().forEach(this::noteCut);
        } else {
          startOrKill(step - '0');
        }
        pass(seconds);
      }
      return this;
    }

    void endFaults() {
      cut = null;
      partition();
      running.values().forEach(this::noteCut);
      pass(100);
      running.forEach((index, each) -> {
        boolean hasLostPeersInSilence = hasBeenCut && each.node.view().members().size() == 1;
        assertThat(each.answers() || hasLostPeersInSilence)
            .as("%s: whether %s answers: %s", history, each.node, each.instances.whyIncomplete())
            .isEqualTo(each.hasJoined || index < seeds || hasLostPeersInSilence);
      });
    }

    List<Integer> answering() {
      return running.entrySet().stream()
          .filter(each -> each.getValue().answers())
          .map(Map.Entry::getKey)
          .toList();
    }

    private void startOrKill(int index) {
      Answering killed = running.remove(index);
      if (killed != null) {
        sim.crash(killed.node);
        return;
      }
      SimNode before = last.get(index);
      NodeSpec spec = sim.spec(index).withId("member-" + starts++);
      SimNode node = before == null ? sim.start(spec) : sim.replace(before, spec);
      Map<String, @Nullable String> service = new HashMap<>(Members.up("service-" + index, 80));
      sim.after(Duration.ofSeconds(1), () -> node.update(service));
      last.put(index, node);
      running.put(index, new Answering(sim, node));
      partition();
    }

    private void partition() {
      sim.heal();
      SimNode alone = last.get(cut);
      if (alone != null) {
        sim.partition(List.of(alone), last.values().stream().filter(n -> n != alone).toList());
      }
    }

    private void noteCut(Answering member) {
      SimNode alone = last.get(cut);
      List<SimNode> peers =
          running.values().stream()
              .map(each -> each.node)
              .filter(each -> each != member.node && member.node.sees(each))
              .toList();
      boolean losesAll = member.node == alone || (alone != null && peers.equals(List.of(alone)));
      member.beyondCut = losesAll ? peers : List.of();
    }

    private void pass(int time) {
      for (int second = 0; second < time; second++) {
        sim.run(Duration.ofSeconds(1));
        for (Answering each : running.values()) {
          assertThat(each.answers() || !each.hasAnswered || hasBeenCut)
              .as("%s: %s has taken its list back without a cut", history, each.node)
              .isTrue();
          each.hasAnswered |= each.answers();
          if (each.answers() && each.node.view().members().size() == 1) {
            assertThat(each.beyondCut).as("%s: missing at %s", history, each.node).isEmpty();
          } else if (each.answers() && each.beyondCut.stream().noneMatch(each.node::sees)) {
            each.beyondCut = List.of(); // a new member has joined its side
          }
        }
      }
    }
  }
}
