package io.gossip.spring.owner;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Member;
import io.gossip.membership.Membership;
import io.gossip.revocation.RevocationList;
import io.gossip.spring.service.GossipInstance;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.Members;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.util.DigestUtils;

class OwnershipTest {

  private static final Member SELF = Members.member("self", Map.of());

  /** Each has its number as the last digit of its port. */
  private static final Ownership VECTORS =
      among(
          carts("carts-0", 81),
          weighing(3, named("carts-1", carts("carts-abcdefgh", 82))),
          carts("carts-a2b3c4d7", 83),
          weighing(2, Members.with(carts("node-zzzzzzzz", 84), "service.host", "fd00::1")),
          named("twin", carts("e", 85)),
          named("twin", carts("f", 86)));

  /** These orders are a promise to users. They were computed from the formula in the manual. */
  @ParameterizedTest
  @CsvSource({
    "'', 416523",
    "'ada', 246531",
    "'Ada', 425631",
    "'42', 124365",
    "'carts-0', 426513",
    "'Zürich', 654213",
    "'東京', 325641",
    "'🛒', 235641"
  })
  void everyReleaseGivesTheseOrders(String key, String order) {
    for (int count = 0; count <= 6; count++) {
      assertThat(digits(VECTORS.owners(key, count))).isEqualTo(order.substring(0, count));
    }
  }

  @Test
  void everyReleaseGivesTheSameOrdersForTenThousandKeys() {
    String orders =
        keys(10_000)
            .map(key -> digits(VECTORS.owners(key, Integer.MAX_VALUE)))
            .collect(Collectors.joining());
    assertThat(DigestUtils.md5DigestAsHex(orders.getBytes(StandardCharsets.US_ASCII)))
        .isEqualTo("c6c2f803227c1a6fdf139c40610da1e9");
  }

  @Test
  void ownerIsTheFirstOfTheOwners() {
    assertThat(keys(10_000))
        .allMatch(key -> VECTORS.owner(key).orElseThrow().equals(VECTORS.owners(key, 6).get(0)));
  }

  @Test
  void ofAHundredInstancesNoneOwnsATenthMoreOrLessThanTheMean() {
    assertThat(shares(among(Members.fleet("carts", 100)), 1_000_000).values())
        .hasSize(100)
        .allMatch(share -> share > 9_000 && share < 11_000);
  }

  @Test
  void whenOneOf500GoesOnlyItsKeysMoveAndToTheirNextOwners() {
    Member[] fleet = Members.fleet("carts", 500);
    Arrays.setAll(fleet, i -> weighing(5 - i % 5, fleet[i]));
    Ownership before = among(fleet);
    Ownership after = among(Arrays.copyOfRange(fleet, 1, 500));
    keys(20_000)
        .forEach(key -> {
          List<GossipInstance> owners = before.owners(key, 2);
          assertThat(after.owner(key))
              .contains(owners.get(owners.get(0).member().equals(fleet[0]) ? 1 : 0));
        });
  }

  @Test
  void sharesFollowTheWeights() {
    Map<Integer, Long> shares =
        shares(
            among(carts("a", 81), weighing(9, carts("b", 82)), weighing(0, carts("c", 83))),
            100_000);
    assertThat(shares).containsOnlyKeys(81, 82);
    assertThat(shares.get(81)).isBetween(9_500L, 10_500L);
  }

  @Test
  void instanceWithARandomIdGetsItsKeysBackAtTheSameAddress() {
    Member old = carts("carts-aaaaaaaa", 81);
    Member next = Members.restarted(carts("carts-bbbbbbbb", 81));
    Member other = carts("carts-cccccccc", 82);
    Ownership overlap = among(old, next, other);
    assertThat(shares(overlap, 1_000)).isEqualTo(shares(among(old, other), 1_000));
    assertThat(overlap.owners("ada", 3))
        .extracting(GossipInstance::member)
        .containsExactlyInAnyOrder(next, other);
  }

  @Test
  void instanceWithAConfiguredIdTakesItsKeysToAnotherAddress() {
    assertThat(shares(among(carts("carts-0", 91), carts("carts-1", 82)), 1_000).get(91))
        .isEqualTo(shares(among(carts("carts-0", 81), carts("carts-1", 82)), 1_000).get(81));
  }

  @Test
  void instancesThatAllHaveOneNameShareItsKeysEvenly() {
    Member[] fleet = Members.fleet("carts", 4);
    Arrays.setAll(fleet, i -> named("carts:8080", fleet[i]));
    assertThat(shares(among(fleet), 40_000).values()).hasSize(4).allMatch(share -> share < 11_000);
  }

  @Test
  void suspectKeepsItsKeysAndOneThatIsDownOrRevokedHasNone() {
    Membership view =
        Members.view(
            SELF,
            Members.suspected(carts("a", 81)),
            Members.with(carts("b", 82), "service.status", "DOWN"),
            carts("c", 83),
            carts("d", 84));
    RevocationList revoked = Members.revoked("c");
    assertThat(digits(of(new GossipServices(() -> view, () -> revoked, true)).instances()))
        .isEqualTo("14");
  }

  @Test
  void applicationThatDoesNotCallItselfStillOwnsItsKeys() {
    Membership view = Members.view(carts("self", 81), carts("other", 82));
    Ownership own = of(new GossipServices(() -> view, false));
    assertThat(keys(1_000).filter(own::isLocal).count())
        .isPositive()
        .isEqualTo(shares(of(new GossipServices(() -> view, true)), 1_000).get(81));
  }

  @Test
  void workersWithoutAPortOwnKeysUnlessAnInstanceCanBeCalled() {
    Member one = Members.at(carts("carts-aaaaaaaa", 0), 7946);
    Member two = Members.at(carts("carts-bbbbbbbb", 0), 7947);
    assertThat(among(one, two).owners("ada", 3)).hasSize(2);
    assertThat(digits(among(one, two, carts("web", 81)).instances())).isEqualTo("1");
  }

  @Test
  void serviceWithoutInstancesHasNoOwner() {
    assertThat(among().owner("ada")).isEmpty();
    assertThat(among().isLocal("ada")).isFalse();
  }

  private static Ownership among(Member... members) {
    Membership view = Members.view(SELF, members);
    return of(new GossipServices(() -> view, true));
  }

  private static Ownership of(GossipServices services) {
    return new OwnershipTable(services, SELF::id).forApplication().of("Carts");
  }

  private static Member carts(String id, int port) {
    return Members.serving(id, "carts", port);
  }

  private static Member named(String instanceId, Member member) {
    return Members.with(member, "service.instance", instanceId);
  }

  private static Member weighing(int weight, Member member) {
    return Members.with(member, "service.weight", Integer.toString(weight));
  }

  private static Stream<String> keys(int count) {
    return IntStream.range(0, count).mapToObj(Integer::toString);
  }

  /** Returns the number of keys by the port of their owner. */
  private static Map<Integer, Long> shares(Ownership ownership, int keys) {
    return keys(keys)
        .collect(
            Collectors.groupingBy(
                key -> ownership.owner(key).orElseThrow().service().port(), Collectors.counting()));
  }

  private static String digits(List<GossipInstance> instances) {
    return instances.stream()
        .map(each -> Integer.toString(each.service().port() % 10))
        .collect(Collectors.joining());
  }
}
