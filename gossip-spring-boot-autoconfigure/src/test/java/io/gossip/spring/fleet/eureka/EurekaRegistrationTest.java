package io.gossip.spring.fleet.eureka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.NodeId;
import io.gossip.registry.Lease;
import io.gossip.spring.Cluster;
import io.gossip.spring.service.ManagementAddress;
import io.gossip.spring.service.Members;
import io.gossip.swim.SwimReport.Phase;
import io.gossip.wire.Protocol;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

class EurekaRegistrationTest {
  private static final String ONE = "/apps/OLD/1";

  @AutoClose private final AnsweringMember member = new AnsweringMember(Map.of());

  @BeforeEach
  void join() {
    member.node.start();
    member.join(Members.serving("books-1", "books", 81));
  }

  @Test
  void instanceIsListedFromItsRegistrationToItsCancellation() {
    assertThat(member.write("PUT", ONE, "")).isEqualTo("404");
    register("'lastDirtyTimestamp':'5'", "'vipAddress':'old, former'");

    assertThat(member.write("PUT", ONE + "?status=UP&lastDirtyTimestamp=5", "")).isEqualTo("200");
    assertThat(member.write("PUT", ONE + "?lastDirtyTimestamp=6", "")).isEqualTo("404");
    assertThat(member.json("/apps").findValuesAsString("apps__hashcode")).containsExactly("UP_2_");
    assertThat(member.json("/vips/former").findValuesAsString("instanceId")).containsExactly("1");
    assertThat(member.services.outside().services()).containsExactly("former", "old");

    assertThat(member.write("DELETE", ONE, "")).isEqualTo("200");
    assertThat(member.write("DELETE", ONE, "")).isEqualTo("404");
    assertThat(member.status(ONE)).isEqualTo(404);
  }

  @Test
  void repeatedOrOlderRegistrationWritesNothingUnlessItComesFromAnotherHost() {
    register("'lastDirtyTimestamp':5");
    List<Lease> first = member.node.leases().all();
    register("'lastDirtyTimestamp':5");
    register("'lastDirtyTimestamp':4", "'status':'STARTING'");
    register("'lastDirtyTimestamp':4", "'port':0");
    assertThat(member.node.leases().all()).isSameAs(first);

    register("'lastDirtyTimestamp':4", "'ipAddr':'127.0.0.2'");
    assertThat(field("ipAddr")).isEqualTo("127.0.0.2");
  }

  @Test
  void overrideInARegistrationCountsUnlessThereIsOneAlready() {
    register("'overriddenStatus':'OUT_OF_SERVICE'");
    assertThat(field("status")).isEqualTo("OUT_OF_SERVICE");

    register("'overriddenStatus':'DOWN'");
    assertThat(field("status")).isEqualTo("OUT_OF_SERVICE");
  }

  @ParameterizedTest
  @CsvSource({"DOWN, UP", "STARTING, UP", "STARTING, OUT_OF_SERVICE"})
  void overrideInARegistrationWaitsUntilTheInstanceIsSound(String own, String override) {
    register(
        "'status':'" + own + "'",
        "'overriddenStatus':'" + override + "'",
        "'lastDirtyTimestamp':1");
    assertThat(field("status")).isEqualTo(own);

    register("'status':'UP'", "'lastDirtyTimestamp':2");
    assertThat(field("status")).isEqualTo(override);
  }

  @Test
  void cancellationThatGets503IsCarriedOutWhenTheMemberCanWrite() {
    register();
    member.see(Phase.CONFLICT, Members.view(AnsweringMember.SELF));
    assertThat(member.write("DELETE", ONE, "")).startsWith("503");

    member.join();

    await().atMost(Cluster.PATIENCE).until(() -> member.node.leases().all().isEmpty());
  }

  @Test
  void contextPathInTheUrlOfItsHealthLeadsToItsActuator() {
    register("'healthCheckUrl':'http://old:80/shop/actuator/health'");

    assertThat(
            ManagementAddress.of(member.services.outside().all().get(0).service())
                .path("prometheus"))
        .isEqualTo("/shop/actuator/prometheus");
  }

  @Test
  void overrideOutlastsARegistrationButNotACancellation() {
    register();
    assertThat(member.write("PUT", ONE + "/status?value=OUT_OF_SERVICE", "")).isEqualTo("200");
    register("'metadata':{'a':'b'}");
    assertThat(field("status")).isEqualTo("OUT_OF_SERVICE");
    assertThat(member.write("GET", ONE, "")).contains("<status>OUT_OF_SERVICE<");
    assertThat(field("metadata/gossip.status-cause")).contains("(client 127.0.0.1) of self");
    assertThat(member.services.outside().instances("old")).isEmpty();

    member.write("DELETE", ONE, "");
    register();
    assertThat(field("status")).isEqualTo("UP");
  }

  @ParameterizedTest
  @CsvSource({
    "DOWN, UP, DOWN",
    "STARTING, UP, STARTING",
    "OUT_OF_SERVICE, UP, UP",
    "up, DOWN, DOWN"
  })
  void overrideCountsUntilItEndsOrTheInstanceRegistersABadStatus(
      String own, String set, String shown) {
    register("'status':'" + own + "'", "'lastDirtyTimestamp':1");
    member.write("PUT", ONE + "/status?value=" + set, "");
    assertThat(field("status")).isEqualTo(set);

    register("'status':'" + own + "'", "'lastDirtyTimestamp':2");
    assertThat(field("status")).isEqualTo(shown);
    member.write("DELETE", ONE + "/status", "");
    assertThat(field("status")).isEqualToIgnoringCase(own);
  }

  @ParameterizedTest
  @CsvSource({
    "STARTING, UP, UP",
    "OUT_OF_SERVICE, UP, UP",
    "UP, UP, UNKNOWN",
    "DOWN, DOWN, UNKNOWN"
  })
  void scriptThatEndsAnOverrideWithUpReleasesAnInstanceThatWaitsForIt(
      String own, String shown, String override) {
    register("'status':'" + own + "'");
    member.write("DELETE", ONE + "/status?value=UP", "");
    assertThat(field("status")).as("without an override to end").isEqualTo(own);
    member.write("PUT", ONE + "/status?value=OUT_OF_SERVICE", "");

    assertThat(member.write("DELETE", ONE + "/status?value=UP", "")).isEqualTo("200");
    assertThat(field("status")).isEqualTo(shown);
    assertThat(field("overriddenStatus")).isEqualTo(override);
  }

  @Test
  void instancesOnOneHostCanHaveTheirIdsInTheMetadata() {
    register("'instanceId':''", "'hostName':'oak'", "'metadata':{'instanceId':'a'}");
    register(
        "'instanceId':''", "'hostName':'oak'", "'port':82", "'metadata':{'instanceId':'oak:b'}");

    assertThat(member.services.outside().all())
        .extracting(each -> each.service().instanceId())
        .containsExactly("oak:a", "oak:b");
  }

  @Test
  void metadataCanBeLargeAndBeAddedLater() {
    register("'metadata':{'a':'" + "\\u00e4".repeat(8192) + "'}");
    assertThat(member.write("PUT", ONE + "/metadata?b=x%20y;z", "")).isEqualTo("200");
    assertThat(member.services.outside().all().get(0).service().metadata())
        .isEqualTo(Map.of("a", "ä".repeat(8192), "b", "x y;z"));
  }

  @Test
  void oddRegistrationGivesClientsOnlyWhatTheyKnowAndSurvivesTheWayThroughXml() {
    register(
        "'status':'LEAVING'",
        "'unknown':[1,{'a':null}]",
        "'dataCenterInfo':{'@class':'evil'}",
        "'lastDirtyTimestamp':7",
        "'leaseInfo':{'renewalIntervalInSecs':99999999999}",
        "'metadata':{'@class':'x','1a/b_$':'<&>','n':1,'o':{'p':true},'q':null}");
    JsonNode before = member.json(ONE);
    assertThat(before.toString()).doesNotContain("LEAVING", "unknown", "evil", "99999999999");
    assertThat(before.at("/instance/metadata"))
        .hasToString("{\"1a/b_$\":\"<&>\",\"n\":\"1\",\"o.p\":\"true\"}");

    String xml = new String(member.send(member.request(ONE)).body(), StandardCharsets.UTF_8);
    member.write("DELETE", ONE, "");
    assertThat(member.write("POST", "/apps/old/", xml)).isEqualTo("204");
    assertThat(member.json(ONE).toString().replaceAll("\\d{13}", ""))
        .isEqualTo(before.toString().replaceAll("\\d{13}", ""));
  }

  @Test
  void membersCallWhatAUriCanExpress() {
    register(
        "'instanceId':''",
        "'hostName':'my_host'",
        "'ipAddr':'::1'",
        "'vipAddress':'a b'",
        "'securePort':{'$':'8443','@enabled':true}");
    assertThat(member.status("/apps/OLD/my_host")).isEqualTo(200);
    assertThat(member.services.outside().instances("old"))
        .extracting(each -> each.service().uri().toString())
        .containsExactly("https://[::1]:8443");
  }

  @Test
  void outsideInstanceCannotTakeThePlaceOfAMember() {
    String atMember = "'hostName':'10.0.0.1'";
    assertThat(member.write("POST", "/apps/books", Bodies.of("books", "books-1", 99)))
        .startsWith("409");
    assertThat(member.write("POST", "/apps/books", Bodies.of("books", "books-1", 81, atMember)))
        .isEqualTo("204");
    assertThat(member.write("PUT", "/apps/books/books-1", "")).isEqualTo("200");
    assertThat(member.write("DELETE", "/apps/books/books-1", "")).isEqualTo("200");
    assertThat(member.node.leases().all()).isEmpty();

    member.write(
        "POST", "/apps/books", Bodies.of("books", "other", 81, atMember, "'status':'DOWN'"));
    assertThat(member.json("/apps").findValuesAsString("status")).containsExactly("UP");
    assertThat(member.services.outside().all()).isEmpty();
  }

  @Test
  void instanceWhoseIdALaterMemberTakesIsToldSo() {
    register();
    member.join(Members.serving("1", "old", 81));
    assertThat(member.write("PUT", ONE, "")).isEqualTo("404");
    assertThat(member.write("POST", "/apps/old", Bodies.of("old", "1", 80))).startsWith("409");
  }

  @Test
  void registrationThatAMemberMadeBeforeItsAnnouncementIsRemoved() {
    register();
    member.node.update(
        Map.of("service.id", "old", "service.port", "80", "meta.registered-id", "1"));
    await().untilAsserted(() -> assertThat(member.node.leases().all()).isEmpty());
  }

  @Test
  void instanceAtTheAddressOfALaterMemberIsHiddenUntilItsNextHeartbeat() {
    register();
    register("'instanceId':'2'", "'port':81");
    joinLaterAtPort80();
    assertThat(member.json("/apps/OLD").findValuesAsString("instanceId")).containsExactly("2");

    await()
        .atMost(Cluster.PATIENCE)
        .until(() -> member.write("PUT", ONE, "").equals("200") && member.status(ONE) == 200);

    List<Lease> marked = member.node.leases().all();
    member.write("PUT", ONE, "");
    register();
    assertThat(member.node.leases().all()).containsExactlyInAnyOrderElementsOf(marked);
  }

  @Test
  void clientWhoseFirstRegistrationCameLastIsToldToRegisterAgain() {
    register("'lastDirtyTimestamp':5", "'status':'STARTING'");
    assertThat(member.write("PUT", ONE + "?status=STARTING&lastDirtyTimestamp=5", ""))
        .isEqualTo("200");
    assertThat(member.write("PUT", ONE + "?status=UP&lastDirtyTimestamp=5", "")).isEqualTo("404");
  }

  @Test
  void listKeepsTheOnlyInstanceOfAServiceDuringItsRefresh() {
    register();
    assertThat(field("status")).isEqualTo("UP");
    member.join();

    member.send(member.request(ONE).DELETE());

    assertThat(member.json("/apps/OLD").findValuesAsString("status")).containsExactly("UP");
    assertThat(member.status(ONE)).isEqualTo(404);
    member.join();
    assertThat(member.status("/apps/OLD")).isEqualTo(404);
  }

  @Test
  void memberHidesOnlyTheNameThatItHasItself() {
    register("'instanceId':'books-1'", "'vipAddress':'books,old'");
    assertThat(member.services.outside().services()).containsExactly("old");
  }

  @Test
  void metadataThatAreAddedAtTheSameTimeAllStay() {
    register();
    Registrations writes = new Registrations(member.node.leases());
    IntStream.range(0, 50)
        .mapToObj(
            i -> writes.addMetadata("OLD/1", Map.of("k" + i, List.of("v"))).toCompletableFuture())
        .toList()
        .forEach(CompletableFuture::join);
    assertThat(member.json(ONE).at("/instance/metadata")).hasSize(50);
  }

  @Test
  void memberThatIsCutOffFromSeveralSendsClientsToAnotherAnsweringOne() {
    register();
    Member answering = at(2, 1, Map.of("gossip.gives-eureka-list", "1"));
    member.see(Phase.ISOLATED, Members.view(AnsweringMember.SELF, answering));
    assertThat(member.write("PUT", ONE, "")).isEqualTo("200");

    member.see(Phase.ISOLATED, Members.view(AnsweringMember.SELF, answering, at(3, 1, Map.of())));
    assertThat(member.write("PUT", ONE, "")).startsWith("503");
    assertThat(member.status("/apps")).isEqualTo(503);

    member.seeFor(1, Phase.JOINED, Members.view(AnsweringMember.SELF, answering));
    assertThat(member.status("/apps")).as("registrations may have expired here").isEqualTo(503);
    assertThat(member.write("PUT", ONE, "")).isEqualTo("200");
  }

  private void joinLaterAtPort80() {
    member.join(
        at(
            2,
            Long.MAX_VALUE,
            Map.of(
                "service.status",
                "UP",
                "service.id",
                "mail",
                "service.host",
                "127.0.0.1",
                "service.port",
                "80")));
  }

  private static Member at(int port, long generation, Map<String, String> state) {
    return new Member(
        new NodeId("at-" + port),
        generation,
        0,
        MemberStatus.ALIVE,
        new InetSocketAddress(NetUtil.LOCALHOST4, port),
        "",
        Protocol.RANGE,
        1,
        state);
  }

  static Stream<Arguments> badBodies() {
    return Stream.of(
        Arguments.of("instance.app", ""),
        Arguments.of("must be JSON", "{\"instance\":[1,"),
        Arguments.of("without a DTD", "<!DOCTYPE a [<!ENTITY b 'c'>]><instance/>"),
        Arguments.of("16 levels", "<a>".repeat(9000)),
        Arguments.of("16 levels", "[".repeat(9000)),
        Arguments.of("name in the path", Bodies.of("new", "1", 80)),
        Arguments.of(
            "1000 characters",
            Bodies.of("old", "1", 80, "'metadata':{'" + ":".repeat(200) + "':1}")),
        Arguments.of(
            "1024 fields", Bodies.of("old", "1", 80, "'vipAddress':'" + "a,".repeat(200) + "'")),
        Arguments.of("65535", Bodies.of("old", "1", 70_000)),
        Arguments.of("255 printable", Bodies.of("old", "x".repeat(256), 80)),
        Arguments.of("instance.hostName", Bodies.of("old", "1", 80, "'hostName':'a/b'")),
        Arguments.of(
            "32768 bytes", Bodies.of("old", "1", 80, "'asgName':'" + "x".repeat(40_000) + "'")));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("badBodies")
  void badRegistrationIsToldTheRule(String rule, String body) {
    assertThat(member.write("POST", "/apps/OLD", body)).startsWith("400").contains(rule);
    assertThat(member.node.leases().all()).isEmpty();
  }

  @Test
  void webPageCannotWrite() {
    assertThat(member.send(member.request(ONE).header("Origin", "null").DELETE()).statusCode())
        .isEqualTo(403);
  }

  private void register(String... more) {
    assertThat(member.write("POST", "/apps/OLD", Bodies.of("old", "1", 80, more))).isEqualTo("204");
  }

  private String field(String path) {
    return member.json(ONE).at("/instance/" + path).asString();
  }
}
