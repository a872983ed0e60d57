package io.gossip.swim.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.NodeId;
import io.gossip.membership.ProtocolRange;
import io.gossip.sim.RecordingOutput;
import io.gossip.sim.Simulation;
import io.gossip.swim.Sharing;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.SwimStats;
import io.gossip.swim.engine.Components;
import io.gossip.wire.Protocol;
import io.gossip.wire.Update;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Tests the choice of members for gossip, and of relays for probes. */
public class PeerSelectorTest {
  private static final ProtocolRange PROTOCOL = Protocol.RANGE;
  private static final int PICKS = 4_000;

  private final Components components = components("a");

  public static Components components(String zone) {
    Member self =
        new Member(
            new NodeId("self"),
            1,
            0,
            MemberStatus.ALIVE,
            Simulation.address(0),
            zone,
            PROTOCOL,
            0,
            Map.of());
    return new Components(
        self,
        SwimConfig.lan(),
        List.of(),
        new SplittableRandom(1),
        new RecordingOutput("default"),
        Sharing.NONE,
        null,
        new SwimStats());
  }

  public static Peer member(Components components) {
    members(components, 1, "");
    return components.list.active(1);
  }

  private static void members(Components components, int count, String zone) {
    for (int i = 0; i < count; i++) {
      int number = components.list.size();
      components.records.apply(
          0,
          new Update.Alive(
              new NodeId("n" + number), 1, 0, Simulation.address(number), zone, PROTOCOL, 0),
          false);
    }
  }

  /** Returns the share of this zone among the members picked for gossip, three at a time. */
  private static double shareOf(Components components, String zone) {
    int picked = 0;
    int found = 0;
    for (int i = 0; i < PICKS; i++) {
      List<Peer> peers = components.selector.pickForGossip(3, peer -> true);
      assertThat(peers).doesNotHaveDuplicates().doesNotContain(components.list.self());
      picked += peers.size();
      found += (int) peers.stream().filter(p -> p.member.zone().equals(zone)).count();
    }
    assertThat(picked).isEqualTo(3 * PICKS);
    return (double) found / picked;
  }

  @Test
  void threeInFourAreOfTheOwnZoneHoweverLargeTheOthersAre() {
    members(components, 50, "a");
    members(components, 50, "b");
    members(components, 400, "c");
    assertThat(shareOf(components, "a")).isBetween(0.74, 0.76);
    assertThat(shareOf(components, "b")).isBetween(0.02, 0.035);
  }

  @Test
  void otherZonesFillUpWhereTheOwnZoneHasTooFewMembers() {
    members(components, 1, "a");
    members(components, 100, "b");
    assertThat(shareOf(components, "a")).isBetween(0.3, 0.34);
  }

  @Test
  void nodeThatIsAloneInItsZoneOrHasNonePicksEvenly() {
    members(components, 30, "b");
    members(components, 90, "c");
    assertThat(shareOf(components, "c")).isBetween(0.73, 0.77);
    Components nowhere = components("");
    members(nowhere, 30, "");
    members(nowhere, 90, "c");
    assertThat(shareOf(nowhere, "c")).isBetween(0.73, 0.77);
  }

  @Test
  void membersAreCountedInTheirPresentZoneAndNotAfterTheirDeath() {
    members(components, 40, "a");
    members(components, 40, "b");
    for (int i = 1; i <= 20; i++) {
      Peer peer = components.list.find(new NodeId("n" + i));
      assertThat(peer).isNotNull();
      if (i % 2 == 0) {
        components.suspicions.declareDead(1, peer, 0, List.of());
      } else {
        components.records.apply(
            1, new Update.Alive(peer.member.id(), 1, 1, peer.address(), "b", PROTOCOL, 0), false);
      }
    }
    assertThat(components.list.nearCount()).isEqualTo(21);
    for (int i = 0; i < components.list.activeCount(); i++) {
      assertThat(components.list.active(i).slot).isEqualTo(i);
      assertThat(components.list.active(i).member.zone()).isEqualTo(i < 21 ? "a" : "b");
    }
  }

  @Test
  void eachOfAFewMatchingMembersIsEquallyLikelyWhereverItStands() {
    members(components, 400, "b");
    members(components, 4, "c"); // side by side, behind all others
    members(components, 100, "b");
    Map<Peer, Integer> picked = new LinkedHashMap<>();
    for (int i = 0; i < PICKS; i++) {
      List<Peer> one = components.selector.pickRare(1, peer -> peer.member.zone().equals("c"));
      assertThat(one).hasSize(1);
      picked.merge(one.get(0), 1, Integer::sum);
    }
    assertThat(picked).hasSize(4);
    assertThat(picked.values()).allMatch(times -> times > PICKS / 5);
    assertThat(components.selector.pickRare(9, peer -> peer.member.zone().equals("c"))).hasSize(4);
  }

  @Test
  void onlyAFewOfTenThousandMembersAreExamined() {
    members(components, 100, "a");
    members(components, 9_900, "b");
    int[] looked = new int[1];
    for (int i = 0; i < PICKS; i++) {
      components.selector.pickForGossip(
          3,
          peer -> {
            looked[0]++;
            return true;
          });
    }
    assertThat(looked[0]).isLessThan(4 * PICKS);
  }

  @Test
  void relaysAreUnsuspectedMembersOfDifferentZones() {
    members(components, 5, "a");
    members(components, 5, "b");
    members(components, 5, "c");
    Peer target = components.list.find(new NodeId("n7"));
    Peer suspect = components.list.find(new NodeId("n12"));
    assertThat(target).isNotNull();
    assertThat(suspect).isNotNull();
    components.list.replace(1, suspect, suspect.member.with(MemberStatus.SUSPECT));
    int three = 0;
    for (int i = 0; i < 200; i++) {
      List<Peer> relays = components.selector.relays(3, target);
      assertThat(relays).hasSize(3).doesNotContain(target, suspect, components.list.self());
      Set<String> zones = new LinkedHashSet<>();
      relays.forEach(relay -> zones.add(relay.member.zone()));
      three += zones.size() == 3 ? 1 : 0;
    }
    assertThat(three).isGreaterThan(120);
  }
}
