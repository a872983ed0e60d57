package io.gossip.spring.fleet.eureka;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.spring.service.Members;
import io.gossip.swim.SwimReport.Phase;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;
import tools.jackson.databind.JsonNode;

class EurekaAnswersTest {

  private static final Member ONE = Members.serving("books-1", "books", 81);
  private static final Member TWO = Members.serving("books-2", "Books", 82);

  @AutoClose private final AnsweringMember member = new AnsweringMember(Map.of());

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/apps",
        "//apps/?regions=eu",
        "/v2/apps",
        "/apps/books",
        "/apps/BOOKS/10.0.0.1:books:81",
        "/apps/BOOKS/10.0.0.1%3Abooks%3A81",
        "/instances/books-1",
        "/vips/books",
        "/svips/BOOKS/"
      })
  void eachRouteLeadsToTheInstance(String path) {
    member.join(ONE);

    assertThat(member.json(path).findValuesAsString("instanceId"))
        .containsExactly("10.0.0.1:books:81");
  }

  @Test
  void statusesAreThoseThatClientsKnowAndTheHashCountsThem() {
    member.join(
        Members.with(ONE, "service.status", "LEAVING"),
        Members.with(TWO, "service.weight", "0"),
        Members.suspected(Members.serving("shop-1", "shop", 83)));

    assertThat(values("name")).containsOnlyOnce("BOOKS");
    assertThat(values("status")).containsExactly("DOWN", "OUT_OF_SERVICE", "UP");
    assertThat(values("apps__hashcode")).containsExactly("DOWN_1_OUT_OF_SERVICE_1_UP_1_");
  }

  @Test
  void deltaIsEmptyAndUnlikeBothTheListAndTheLastDelta() {
    member.join(ONE);
    JsonNode delta = member.json("/apps/delta");

    assertThat(delta.at("/applications/application")).hasToString("[]");
    assertThat(delta.findValuesAsString("apps__hashcode")).isNotEqualTo(values("apps__hashcode"));
    assertThat(member.json("/apps/delta").toString()).isNotEqualTo(delta.toString());
  }

  @Test
  void revokedInstanceAndOneWithoutAPortAreNotListed() {
    member.revoked = Members.revoked("books-1");
    member.join(ONE, Members.serving("job-1", "job", 0));

    assertThat(member.json("/apps").at("/applications/application")).hasToString("[]");
    assertThat(member.status("/apps/BOOKS")).isEqualTo(404);
  }

  @Test
  void configuredIdIsKeptUnlessTwoInstancesShareIt() {
    Member named = Members.with(ONE, "service.instance", "a/b+c");
    member.join(named, Members.with(TWO, "meta.registered-id", "old"));
    assertThat(values("instanceId")).containsExactly("a/b+c", "old");
    assertThat(member.status("/instances/a%2Fb+c")).isEqualTo(200);

    member.join(named, Members.with(TWO, "service.instance", "a/b+c"));
    assertThat(values("instanceId")).containsExactly("10.0.0.1:books:81", "10.0.0.1:Books:82");
  }

  @Test
  void addressOfTwoMembersIsUpWhileOneOfThemIs() {
    Member younger = Members.restarted(Members.serving("books-3", "books", 81));
    member.join(ONE, Members.with(younger, "service.status", "STARTING"));

    assertThat(values("status")).containsExactly("UP");
  }

  @Test
  void secureInstanceHasItsPortsAndUrls() {
    Member secure =
        Members.with(Members.with(ONE, "service.scheme", "https"), "service.host", "fd00::1");
    member.join(Members.with(secure, "meta.management.port", "9000"));

    assertThat(values("$")).containsExactly("81", "81");
    assertThat(values("@enabled")).containsExactly("false", "true");
    assertThat(values("hostName")).containsExactly("[fd00::1]");
    assertThat(values("ipAddr")).containsExactly("fd00::1");
    assertThat(values("healthCheckUrl")).containsExactly("https://[fd00::1]:9000/actuator/health");
  }

  @ParameterizedTest
  @CsvSource({
    "a/b, a_.002fb",
    "1a, _.0031a",
    "a_b.c-1, a__b.c-1",
    "x:y, x_.003ay",
    "$, _-",
    "@a, _.0040a",
    "😀, _.d83d_.de00",
    "overriddenStatus, overriddenStatus"
  })
  void metadataOfAnySpellingLeaveTheListReadable(String key, String element) throws Exception {
    String value = "<a> & ]]> \"größe\" 😀";
    member.join(Members.with(Members.with(ONE, "meta." + key, value + "\0"), "meta.", "no key"));

    byte[] xml = member.send(member.request("/apps")).body();
    Document document =
        DocumentBuilderFactory.newDefaultNSInstance()
            .newDocumentBuilder()
            .parse(new ByteArrayInputStream(xml));
    assertThat(document.getElementsByTagName(element).item(0).getTextContent())
        .isEqualTo(value + "\ufffd");
    assertThat(member.json("/apps").findPath("metadata").path(key).asString())
        .isEqualTo(value + "\0");
  }

  @Test
  void listOf2000IsCompressedOnlyOnRequest() throws IOException {
    member.join(Members.fleet("books", 2000));
    assertThat(values("instanceId")).hasSize(2000);

    byte[] plain =
        member.send(member.request("/apps").header("Accept-Encoding", "gzip;q=0")).body();
    byte[] packed =
        member.send(member.request("/apps").header("Accept-Encoding", "br, gzip;q=0.5")).body();
    assertThat(new GZIPInputStream(new ByteArrayInputStream(packed)).readAllBytes())
        .isEqualTo(plain);
  }

  @Test
  void memberGivesNoListBeforeItsJoinNorAfterIsolationHasTakenAService() {
    assertThat(member.status("/apps/delta")).isEqualTo(503);
    member.see(Phase.ISOLATED, Members.view(AnsweringMember.SELF, Members.suspected(ONE)));
    assertThat(values("status")).containsExactly("UP");

    member.see(Phase.ISOLATED, aloneAfter(MemberStatus.DEAD));
    member.see(Phase.JOINING, Members.view(AnsweringMember.SELF));
    assertThat(member.status("/apps")).isEqualTo(503);

    member.join(TWO);
    assertThat(values("instanceId")).containsExactly("10.0.0.1:Books:82");
  }

  @Test
  void memberThatHasLostAServiceInIsolationWaitsForMoreThanTheFirstToReturn() {
    Membership withFirst = Members.view(AnsweringMember.SELF, Members.serving("mail", "mail", 83));
    member.join(ONE);
    member.see(Phase.ISOLATED, aloneAfter(MemberStatus.DEAD));

    member.seeFor(9, Phase.JOINED, withFirst);
    assertThat(member.status("/apps")).isEqualTo(503);
    member.seeFor(1, Phase.JOINED, withFirst);
    assertThat(member.status("/apps")).isEqualTo(200);

    member.see(Phase.ISOLATED, withFirst);
    member.seeFor(0, Phase.JOINED, withFirst);
    assertThat(member.status("/apps")).as("after an isolation without a loss").isEqualTo(200);
  }

  @Test
  void memberThatNoClientAsksStillShortensTheWaitOfANewOne() {
    member.join(ONE);
    assertThat(member.announced).isEmpty();

    member.join(ONE, TWO);
    assertThat(member.announced).containsKey("gossip.gives-eureka-list");
  }

  @Test
  void lastMemberGoesOnAnsweringWhenTheOthersHaveLeft() {
    member.join(ONE);
    member.see(Phase.JOINING, aloneAfter(MemberStatus.LEFT));

    assertThat(values("instanceId")).isEmpty();
  }

  private static Membership aloneAfter(MemberStatus departure) {
    return new Membership(
        0, 0, AnsweringMember.SELF, List.of(AnsweringMember.SELF), List.of(ONE.with(departure)));
  }

  private List<String> values(String field) {
    return member.json("/apps").findValuesAsString(field);
  }
}
