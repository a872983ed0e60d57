package io.gossip.swim.join;

import static io.gossip.swim.Clusters.grown;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.sim.ActiveFault;
import io.gossip.sim.Effect;
import io.gossip.sim.Seeds;
import io.gossip.sim.SimNode;
import io.gossip.sim.Simulation;
import io.gossip.swim.Seed;
import io.gossip.swim.SingleNodeHarness;
import io.gossip.swim.SingleNodeHarness.Actor;
import io.gossip.swim.StreamEnd;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimReport.Phase;
import io.gossip.wire.JoinMessage.Join;
import io.gossip.wire.JoinMessage.JoinAccepted;
import io.gossip.wire.JoinMessage.Page;
import io.gossip.wire.JoinMessage.PageRequest;
import io.gossip.wire.Message;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests seed names that stand for one address, a hundred, changing ones, or this node itself. */
class SeedListTest {

  private static final Seed NAME = new Seed("seeds.test", Simulation.PORT);

  private final SingleNodeHarness harness = new SingleNodeHarness(SwimConfig.lan(), List.of(NAME));
  private final Actor itself = harness.new Actor("self", harness.address);
  private final Map<InetSocketAddress, Actor> actors = new LinkedHashMap<>();
  private final Set<InetSocketAddress> silent = new LinkedHashSet<>();
  private final List<InetSocketAddress> asked = new ArrayList<>();
  private final List<Message> written = new ArrayList<>();
  private List<InetSocketAddress> record = List.of();

  private static List<InetSocketAddress> addresses(int count) {
    return IntStream.range(100, 100 + count).mapToObj(Simulation::address).toList();
  }

  /**
   * Lets time pass and answers look-ups and streams; an address without an actor refuses
   * connections.
   */
  private void passes(Duration time) {
    Map<Long, Actor> open = new LinkedHashMap<>();
    for (long end = harness.now() + time.toNanos(); harness.now() < end; ) {
      for (Effect effect : harness.effects()) {
        if (effect instanceof Effect.Resolved resolved) {
          harness.swim.resolved(harness.now(), resolved.seed(), record);
        } else if (effect instanceof Effect.Connected connected) {
          asked.add(connected.to());
          Actor actor = actors.get(connected.to());
          if (actor != null) {
            open.put(connected.stream(), actor);
            harness.swim.connected(harness.now(), connected.stream());
          } else if (!silent.contains(connected.to())) {
            harness.swim.closed(harness.now(), connected.stream(), StreamEnd.REFUSED);
          }
        } else if (effect instanceof Effect.Wrote wrote) {
          written.addAll(wrote.messages());
          answer(Objects.requireNonNull(open.get(wrote.stream())), wrote);
        }
      }
      harness.react();
      harness.advanceTime(Duration.ofMillis(10));
    }
  }

  private static void answer(Actor actor, Effect.Wrote wrote) {
    Message question = wrote.messages().get(0);
    if (question instanceof Join join) {
      actor.writes(wrote.stream(), new JoinAccepted(join.nonce(), 1));
    } else if (question instanceof PageRequest) {
      actor.writes(wrote.stream(), new Page(0), actor.alive());
    }
  }

  @Test
  void virtualAddressThatLedToThisNodeItselfIsTriedAgain() {
    InetSocketAddress virtual = addresses(1).get(0);
    record = List.of(virtual);
    actors.put(virtual, itself);
    passes(Duration.ofSeconds(3));
    assertThat(asked).hasSizeGreaterThan(1);

    Actor member = harness.stranger("member");
    actors.put(virtual, member);
    passes(Duration.ofSeconds(10));
    assertThat(harness.swim.phase()).isEqualTo(Phase.JOINED);
    assertThat(member.status()).isNotNull();
  }

  @Test
  void twoNodesThatHaveLongBeenAloneBehindOneVirtualAddressFindEachOtherWithinSeconds() {
    Seeds.each(
        20,
        seed -> {
          InetSocketAddress virtual = addresses(1).get(0);
          Simulation sim = new Simulation(seed);
          sim.seed(new Seed(virtual.getAddress().getHostAddress(), virtual.getPort()));
          sim.paths().balance(virtual, List.of(Simulation.address(0), Simulation.address(1)));
          SimNode first = sim.start(sim.spec(0));
          SimNode second = sim.start(sim.spec(1));
          ActiveFault cut = sim.faults().islands(List.of(List.of(first), List.of(second)));
          sim.run(Duration.ofMinutes(5));
          assertThat(first.phase()).isEqualTo(Phase.ALONE);
          cut.end();
          sim.runUntilConverged(Duration.ofSeconds(30));
        });
  }

  @Test
  void nodeThatOthersHaveJoinedFindsItsOwnLateSeedWithinOnePause() {
    Seeds.each(
        3,
        seed -> {
          Simulation sim = new Simulation(seed).seeds(1);
          Seed second = new Seed(Simulation.address(1).getHostString(), Simulation.PORT);
          sim.start(sim.spec(1));
          for (int i = 2; i < 30; i++) {
            sim.start(sim.spec(i).withSeeds(List.of(second)));
          }
          sim.run(Duration.ofSeconds(20));

          sim.start(sim.spec(0));

          sim.runUntilConverged(Duration.ofSeconds(50));
          assertThat(sim.node(0).view().members()).hasSize(30);
        });
  }

  @Test
  void knownMemberBehindAVirtualAddressIsNotAskedForItsView() {
    InetSocketAddress virtual = addresses(1).get(0);
    record = List.of(virtual);
    actors.put(virtual, harness.stranger("member"));
    passes(Duration.ofSeconds(3));
    assertThat(written).filteredOn(PageRequest.class::isInstance).hasSize(1);

    passes(Duration.ofMinutes(3));
    assertThat(asked).hasSizeBetween(4, 12);
    assertThat(written).filteredOn(PageRequest.class::isInstance).hasSize(1);
  }

  @Test
  void eachOfManyAddressesIsTried() {
    record = addresses(100);
    passes(Duration.ofSeconds(1));
    assertThat(asked).containsAll(record);
  }

  @Test
  void hostsThatDoNotAnswerDelayAJoinOnlyBriefly() {
    record = addresses(100);
    silent.addAll(record);
    silent.remove(record.get(77));
    actors.put(record.get(77), harness.stranger("member"));
    passes(Duration.ofSeconds(8));
    assertThat(harness.swim.phase()).isEqualTo(Phase.JOINED);
  }

  @Test
  void nodeWhoseOnlySeedIsItselfIsAFirstNode() {
    assertThat(harness.swim.phase()).isEqualTo(Phase.JOINING);
    record = List.of(harness.address);
    passes(Duration.ofSeconds(1));
    assertThat(harness.swim.phase()).isEqualTo(Phase.ALONE);
    assertThat(asked).isEmpty();

    record = List.of(harness.address, addresses(1).get(0));
    passes(Duration.ofSeconds(5));
    assertThat(harness.swim.phase()).isEqualTo(Phase.JOINING);
  }

  @Test
  void nodeThatIsAloneBehindAVirtualAddressIsAFirstNodeAfterAFewSeconds() {
    record = addresses(1);
    actors.put(record.get(0), itself);
    passes(Duration.ofMillis(300));
    assertThat(harness.swim.phase()).isEqualTo(Phase.JOINING);
    passes(Duration.ofSeconds(5));
    assertThat(harness.swim.phase()).isEqualTo(Phase.ALONE);
  }

  @Test
  void knownAddressesAreAskedWhileTheNameServerIsSilent() {
    record = addresses(1);
    passes(Duration.ofSeconds(1));
    record = List.of();
    asked.clear();
    passes(Duration.ofMinutes(2));
    assertThat(asked).hasSizeGreaterThan(3);
    assertThat(harness.swim.report(harness.now()).seeds().get(0).problem()).isNotNull();
  }

  @Test
  void changedRecordIsFollowedWithinFiveSecondsHoweverLongTheNodeHasWaited() {
    Seeds.each(
        10,
        seed -> {
          Simulation sim = grown(seed, 3);
          sim.dns(NAME.host(), List.of(Simulation.address(90).getAddress()));
          SimNode joiner = sim.start(sim.spec(3).withSeeds(List.of(NAME)));
          sim.run(Duration.ofMinutes(seed));
          assertThat(joiner.phase()).isEqualTo(Phase.JOINING);
          InetAddress member = sim.node(1).address().getAddress();
          sim.dns(NAME.host(), List.of(member));
          sim.runUntilConverged(Duration.ofSeconds(5));
        });
  }
}
