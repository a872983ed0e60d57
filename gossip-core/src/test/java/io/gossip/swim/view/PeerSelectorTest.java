package io.gossip.swim.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.NodeId;
import io.gossip.membership.ProtocolRange;
import io.gossip.sim.RecordingOutput;
import io.gossip.sim.Simulation;
import io.gossip.swim.SwimConfig;
import io.gossip.swim.detect.BareDetector;
import io.gossip.wire.Protocol;
import io.gossip.wire.Update;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the choice of members for gossip, and of relays for probes. */
public class PeerSelectorTest {
  private static final ProtocolRange PROTOCOL = Protocol.RANGE;
  private static final int PICKS = 4_000;

  private final BareDetector node = node("a");

  public static BareDetector node(String zone) {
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
    return new BareDetector(self, SwimConfig.lan(), new RecordingOutput("default"));
  }

  public static Peer member(BareDetector node) {
    members(node, 1, "");
    return node.kernel.list.active(1);
  }

  private static void members(BareDetector node, int count, String zone) {
    for (int i = 0; i < count; i++) {
      int number = node.kernel.list.size();
      node.detector.records.apply(
          0,
          new Update.Alive(
              new NodeId("n" + number), 1, 0, Simulation.address(number), zone, PROTOCOL, 0),
          false);
    }
  }

  /** Returns the share of this zone among the members picked for gossip, three at a time. */
  private static double shareOf(BareDetector node, String zone) {
    int picked = 0;
    int found = 0;
    for (int i = 0; i < PICKS; i++) {
      List<Peer> peers = node.kernel.selector.pickForGossip(3, peer -> true);
      assertThat(peers).doesNotHaveDuplicates().doesNotContain(node.kernel.list.self());
      picked += peers.size();
      found += (int) peers.stream().filter(p -> p.member.zone().equals(zone)).count();
    }
    assertThat(picked).isEqualTo(3 * PICKS);
    return (double) found / picked;
  }

  @Test
  void threeInFourAreOfTheOwnZoneHoweverLargeTheOthersAre() {
    members(node, 50, "a");
    members(node, 50, "b");
    members(node, 400, "c");
    assertThat(shareOf(node, "a")).isBetween(0.74, 0.76);
    assertThat(shareOf(node, "b")).isBetween(0.02, 0.035);
  }

  @Test
  void otherZonesFillUpWhereTheOwnZoneHasTooFewMembers() {
    members(node, 1, "a");
    members(node, 100, "b");
    assertThat(shareOf(node, "a")).isBetween(0.3, 0.34);
  }

  @Test
  void nodeThatIsAloneInItsZoneOrHasNonePicksEvenly() {
    members(node, 30, "b");
    members(node, 90, "c");
    assertThat(shareOf(node, "c")).isBetween(0.73, 0.77);
    BareDetector nowhere = node("");
    members(nowhere, 30, "");
    members(nowhere, 90, "c");
    assertThat(shareOf(nowhere, "c")).isBetween(0.73, 0.77);
  }

  @Test
  void membersAreCountedInTheirPresentZoneAndNotAfterTheirDeath() {
    members(node, 40, "a");
    members(node, 40, "b");
    for (int i = 1; i <= 20; i++) {
      Peer peer = node.kernel.list.find(new NodeId("n" + i));
      assertThat(peer).isNotNull();
      if (i % 2 == 0) {
        node.declareDead(1, peer);
      } else {
        node.detector.records.apply(
            1, new Update.Alive(peer.member.id(), 1, 1, peer.address(), "b", PROTOCOL, 0), false);
      }
    }
    assertThat(node.kernel.list.nearCount()).isEqualTo(21);
    for (int i = 0; i < node.kernel.list.activeCount(); i++) {
      assertThat(node.kernel.list.active(i).slot).isEqualTo(i);
      assertThat(node.kernel.list.active(i).member.zone()).isEqualTo(i < 21 ? "a" : "b");
    }
  }

  @Test
  void eachOfAFewMatchingMembersIsEquallyLikelyWhereverItStands() {
    members(node, 400, "b");
    members(node, 4, "c"); // side by side, behind all others
    members(node, 100, "b");
    Map<Peer, Integer> picked = new LinkedHashMap<>();
    for (int i = 0; i < PICKS; i++) {
      List<Peer> one = node.kernel.selector.pickRare(1, peer -> peer.member.zone().equals("c"));
      assertThat(one).hasSize(1);
      picked.merge(one.get(0), 1, Integer::sum);
    }
    assertThat(picked).hasSize(4);
    assertThat(picked.values()).allMatch(times -> times > PICKS / 5);
    assertThat(node.kernel.selector.pickRare(9, peer -> peer.member.zone().equals("c"))).hasSize(4);
  }

  @Test
  void onlyAFewOfTenThousandMembersAreExamined() {
    members(node, 100, "a");
    members(node, 9_900, "b");
    int[] looked = new int[1];
    for (int i = 0; i < PICKS; i++) {
      node.kernel.selector.pickForGossip(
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
    members(node, 5, "a");
    members(node, 5, "b");
    members(node, 5, "c");
    Peer target = node.kernel.list.find(new NodeId("n7"));
    Peer suspect = node.kernel.list.find(new NodeId("n12"));
    assertThat(target).isNotNull();
    assertThat(suspect).isNotNull();
    node.kernel.list.replace(1, suspect, suspect.member.with(MemberStatus.SUSPECT));
    int three = 0;
    for (int i = 0; i < 200; i++) {
      List<Peer> relays = node.kernel.selector.relays(3, target);
      assertThat(relays).hasSize(3).doesNotContain(target, suspect, node.kernel.list.self());
      Set<String> zones = new LinkedHashSet<>();
      relays.forEach(relay -> zones.add(relay.member.zone()));
      three += zones.size() == 3 ? 1 : 0;
    }
    assertThat(three).isGreaterThan(120);
  }
}
