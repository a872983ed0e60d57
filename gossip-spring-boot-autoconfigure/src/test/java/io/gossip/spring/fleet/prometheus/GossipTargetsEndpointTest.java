package io.gossip.spring.fleet.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.registry.Lease;
import io.gossip.revocation.RevocationList;
import io.gossip.spring.actuate.ShownValues;
import io.gossip.spring.service.FirstWait;
import io.gossip.spring.service.FixedLease;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.Members;
import io.gossip.swim.SwimReport.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.actuate.endpoint.Sanitizer;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.util.ObjectUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class GossipTargetsEndpointTest {

  private static final Duration KEEP = Duration.ofMinutes(15);
  private static final Member SELF = Members.startedAt(Members.member("self", Map.of()), 3_600_000);
  private static final Member BOOKS = Members.serving("books-1", "books", 81);
  private static final Member LISTING =
      Members.member("listing", Map.of("gossip.gives-list", "1000"));

  private final Map<String, String> announced = new HashMap<>();
  private Instant now = Instant.ofEpochMilli(SELF.generation());
  private Membership view = Members.view(SELF);
  private List<Lease> leases = List.of();
  private boolean awaitsOutside;
  private Phase phase = Phase.JOINING;
  private RevocationList revoked = RevocationList.UNKNOWN;
  private final GossipTargetsEndpoint endpoint =
      new GossipTargetsEndpoint(
          () -> view,
          () -> phase,
          announced::put,
          new GossipServices(
              () -> view,
              () -> revoked,
              false,
              () -> CompletableFuture.completedFuture(null),
              () -> leases),
          () -> awaitsOutside,
          KEEP,
          FirstWait.usual(() -> now),
          user -> new ShownValues(true, new Sanitizer()));

  @Test
  void outsideInstanceIsMarkedAndReplacesAFailedMemberAtItsAddress() {
    joinAndFail(BOOKS);
    leases = List.of(FixedLease.of("books", 81, "UP"));

    assertThat(urls()).containsExactly("http://10.0.0.1:81/actuator/prometheus");
    assertThat(Stream.of("outside", "status").map(this::label)).containsExactly("true", "UP");
  }

  @Test
  void newMemberWaitsForTheOutsideInstancesForAMinuteAtMost() {
    awaitsOutside = true;
    meet(LISTING);
    now = now.plusSeconds(10);
    assertThat(status()).isEqualTo(503);
    now = now.plusSeconds(60);
    assertThat(status()).isEqualTo(200);
  }

  @Test
  void instanceIsListedWithAnyStatus() {
    Member down = Members.with(BOOKS, "service.status", "DOWN");
    join(Members.inZone(Members.with(down, "service.version", "1.2"), "b"));
    assertThat(urls()).containsExactly("http://10.0.0.1:81/actuator/prometheus");
    assertThat(Stream.of("service", "instance", "zone", "version", "status").map(this::label))
        .containsExactly("books", "books-1", "b", "1.2", "DOWN");
  }

  @ParameterizedTest
  @CsvSource({
    "management.port, 9000, http://10.0.0.1:9000/actuator/prometheus",
    "management.port, 70000, http://10.0.0.1:81/actuator/prometheus",
    "management.port, ${port}, http://10.0.0.1:81/actuator/prometheus",
    "prometheus.port, 9404, http://10.0.0.1:9404/actuator/prometheus",
    "management.scheme, https, https://10.0.0.1:81/actuator/prometheus",
    "management.scheme, ftp, http://10.0.0.1:81/actuator/prometheus",
    "management.address, [fd00::1], http://[fd00::1]:81/actuator/prometheus",
    "management.address, 127.0.0.1, http://10.0.0.1:81/actuator/prometheus",
    "management.address, a/b, http://10.0.0.1:81/actuator/prometheus",
    "management.context-path, /, http://10.0.0.1:81/prometheus",
    "management.context-path, shop//manage/, http://10.0.0.1:81/shop/manage/prometheus",
    "prometheus.path, /metrics, http://10.0.0.1:81/metrics"
  })
  void validMetadataMoveTheTarget(String key, String value, String url) {
    join(Members.with(BOOKS, "meta." + key, value));
    assertThat(urls()).containsExactly(url);
  }

  @Test
  void metadataOfAnySpellingGiveValidLabelsAndShowNoSecret() {
    Member member = BOOKS;
    for (String key : List.of("a-b", "a_b", "a~b", "größe", "1 😀", "user.password")) {
      member = Members.with(member, "meta." + key, key);
    }
    join(member);
    assertThat(groups().path(0).path("labels").propertyNames())
        .allMatch(name -> name.matches("__\\w+"));
    assertThat(
            Stream.of("a_b", "gr__e", "1__", "user_password").map(key -> label("metadata_" + key)))
        .containsExactly("a_b", "größe", "1 😀", "******");
  }

  @Test
  void parameterSelectsServices() {
    join(BOOKS, Members.serving("shop-1", "shop", 82), Members.serving("stock-1", "stock", 83));
    assertThat(groups("BOOKS")).hasSize(1);
    assertThat(groups("books, shop")).hasSize(2);
    assertThat(groups("books", "shop")).hasSize(2);
    assertThat(groups("book")).hasToString("[]");
  }

  @Test
  void revokedInstanceAndOneWithoutAPortAreNoTargets() {
    join(BOOKS, Members.serving("job-1", "job", 0));
    revoked = Members.revoked("books-1");
    assertThat(urls()).isEmpty();
  }

  @Test
  void failedInstanceStaysForItsTime() {
    joinAndFail(BOOKS);
    now = now.plus(KEEP).minusSeconds(1);
    assertThat(label("status")).isEqualTo("FAILED");
    now = now.plusSeconds(1);
    assertThat(urls()).isEmpty();
  }

  @Test
  void failedInstanceIsListedBeforeItsEventHasComeAndIfThatIsDropped() {
    join(BOOKS);
    depart(BOOKS.with(MemberStatus.DEAD));
    assertThat(label("status")).isEqualTo("FAILED");
    endpoint.onResync(view, 5);
    assertThat(label("status")).isEqualTo("FAILED");
    now = now.plus(KEEP);
    assertThat(urls()).isEmpty();
  }

  @Test
  void isolatedNodeKeepsThoseThatItHasDeclaredDead() {
    joinAndFail(BOOKS);
    phase = Phase.ISOLATED;
    now = now.plus(KEEP);
    assertThat(urls()).hasSize(1);
    phase = Phase.JOINED;
    assertThat(urls()).as("the others return one by one").hasSize(1);
    now = now.plusSeconds(10);
    assertThat(urls()).isEmpty();
  }

  @Test
  void instanceThatTurnsOutToHaveLeftGoesAtOnce() {
    joinAndFail(BOOKS);
    depart(BOOKS.with(MemberStatus.LEFT));
    phase = Phase.JOINING;
    assertThat(urls()).isEmpty();
  }

  @Test
  void instanceThatIsKilledDuringItsShutdownGoesAtOnce() {
    joinAndFail(Members.with(BOOKS, "service.status", "LEAVING"));
    assertThat(urls()).isEmpty();
  }

  @Test
  void forgottenInstanceGoesAtOnce() {
    joinAndFail(BOOKS);
    view = Members.view(SELF);
    endpoint.onEvent(new MembershipEvent.Forgotten(BOOKS.with(MemberStatus.DEAD)), view);
    assertThat(urls()).isEmpty();
  }

  @Test
  void successorAtTheSameAddressReplacesAFailedInstanceForGood() {
    joinAndFail(BOOKS);
    Member successor = Members.serving("books-2", "books", 81);
    join(successor);
    assertThat(urls()).hasSize(1);
    assertThat(label("instance")).isEqualTo("books-2");
    depart(successor.with(MemberStatus.LEFT));
    assertThat(urls()).isEmpty();
  }

  @Test
  void processWhoseIdAnotherHasTakenElsewhereStaysListed() {
    join(BOOKS);
    Member next = Members.with(Members.restarted(BOOKS), "service.port", "82");
    view = Members.view(SELF, next);
    endpoint.onEvent(new MembershipEvent.Restarted(next, BOOKS), view);
    assertThat(urls()).hasSize(2);
  }

  @Test
  void nodeAnswersOnlyFromShortlyAfterItsJoinUntilItLeaves() {
    now = now.plusSeconds(3600);
    assertThat(status()).isEqualTo(503);
    join(BOOKS);
    assertThat(status()).isEqualTo(200);
    endpoint.onResync(view, 0);
    assertThat(status()).isEqualTo(503);
    now = now.plusSeconds(3);
    assertThat(status()).isEqualTo(200);
    phase = Phase.LEFT;
    assertThat(status()).isEqualTo(503);
  }

  @Test
  void restartedSeedGivesTheOthersAMinuteToFindIt() {
    phase = Phase.ALONE;
    now = now.plusSeconds(59);
    assertThat(status()).isEqualTo(503);
    now = now.plusSeconds(1);
    assertThat(status()).isEqualTo(200);
  }

  @Test
  void membersOfAnyAgeThatJoinEachOtherGiveRunningOnesAMinuteToFindThem() {
    meet(BOOKS, Members.restarted(LISTING));
    now = now.plusSeconds(56);
    assertThat(status()).isEqualTo(503);
    assertThat(announced).isEmpty();

    now = now.plusSeconds(1);
    assertThat(status()).isEqualTo(200);
    assertThat(announced).containsExactly(Map.entry("gossip.gives-list", "3600000"));
  }

  @Test
  void waitEndsWhenAMemberThatGivesItsListHasArrived() {
    meet(BOOKS);
    view = Members.view(SELF, BOOKS, LISTING);
    assertThat(status()).isEqualTo(503);

    now = now.plusSeconds(3);
    assertThat(urls()).hasSize(1);
    assertThat(announced).containsKey("gossip.gives-list");
  }

  @Test
  void sourceThatComesBackEmptyGivesTheOthersAMinuteToWriteToIt() {
    now = now.plusSeconds(3600);
    assertThat(status()).isEqualTo(503);
    phase = Phase.ALONE;
    assertThat(status()).isEqualTo(503);

    now = now.plusSeconds(60);
    assertThat(status()).isEqualTo(200);
  }

  @Test
  void firstMemberGoesOnAnsweringWhenASecondJoins() {
    phase = Phase.ALONE;
    now = now.plusSeconds(3600);
    assertThat(urls()).isEmpty();

    meet(BOOKS);
    assertThat(urls()).hasSize(1);
    assertThat(announced).isEmpty();
  }

  @Test
  void allOf500InstancesAreListed() {
    join(Members.fleet("books", 500));
    assertThat(urls()).hasSize(500).doesNotHaveDuplicates();
  }

  private void join(Member... others) {
    meet(ObjectUtils.addObjectToArray(others, LISTING));
  }

  private void meet(Member... others) {
    view = Members.view(SELF, others);
    phase = Phase.JOINED;
    Stream.of(others)
        .forEach(each -> endpoint.onEvent(new MembershipEvent.Joined(each, null), view));
    now = now.plusSeconds(3);
  }

  private void joinAndFail(Member member) {
    join(member);
    Member dead = member.with(MemberStatus.DEAD);
    depart(dead);
    endpoint.onEvent(
        new MembershipEvent.Failed(dead, List.of(), Duration.ZERO, Duration.ZERO, List.of()), view);
  }

  private void depart(Member member) {
    view = new Membership(view.version() + 1, 0, SELF, List.of(SELF), List.of(member));
  }

  private int status() {
    return endpoint.targets(null, SecurityContext.NONE).getStatus();
  }

  private JsonNode groups(String... services) {
    assertThat(status()).isEqualTo(200);
    return JsonMapper.shared()
        .valueToTree(endpoint.targets(services, SecurityContext.NONE).getBody());
  }

  private String label(String name) {
    return groups().at("/0/labels/__meta_gossip_" + name).asString();
  }

  private List<String> urls() {
    return groups()
        .valueStream()
        .map(group ->
            group.at("/labels/__scheme__").asString()
                + "://"
                + group.at("/targets/0").asString()
                + group.at("/labels/__metrics_path__").asString())
        .toList();
  }
}
