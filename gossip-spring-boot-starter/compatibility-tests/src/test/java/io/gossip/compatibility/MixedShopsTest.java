package io.gossip.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** Two instances of one service, of the release and of this version, on loopback. */
@Tag("slow")
@Tag("gate")
class MixedShopsTest {

  private static final String OUTCOME = "/actuator/gossipsettings/shop.colour";

  @AutoClose private static ShopProcess released;
  @AutoClose private static ShopProcess present;

  @BeforeAll
  static void start() {
    Version.assumeReleased();
    Awaitility.setDefaultTimeout(Duration.ofSeconds(60));
    released = ShopProcess.start("released", Version.RELEASED, "--shop.refused-colour=released-1");
    present =
        ShopProcess.start(
            "present",
            Version.PRESENT,
            "--shop.refused-colour=present-1",
            "--gossip.instance.weight=3",
            "--gossip.seeds=" + released.process().address());
  }

  static List<Arguments> bothDirections() {
    return List.of(Arguments.of(released, present), Arguments.of(present, released));
  }

  @Test
  void bothNameTheSameOwnersOfKeys() {
    released.awaitInstances("shop", released.id(), present.id());
    present.awaitInstances("shop", released.id(), present.id());

    released.awaitAnswer(
        "/owners",
        owners -> {
          assertThat(owners)
              .map(each -> each.path(0).asString(""))
              .contains(released.id(), present.id());
          assertThat(present.web().get("/owners")).isEqualTo(owners);
        });
  }

  @ParameterizedTest(autoCloseArguments = false)
  @MethodSource("bothDirections")
  void writerOfASettingLearnsWhetherTheOtherVersionHasAppliedIt(
      ShopProcess writer, ShopProcess other) {
    String good = "red-of-" + writer.id();
    writer.web().post("/actuator/gossipsettings", "{'key':'shop.colour','value':'" + good + "'}");

    JsonNode applied = writer.web().get(OUTCOME + "?timeout=30s&value=" + good);
    assertThat(takers(applied)).as("%s", applied).isEqualTo(2);
    assertThat(other.web().get("/shop").path("colour").asString()).isEqualTo(good);

    writer
        .web()
        .post("/actuator/gossipsettings", "{'key':'shop.colour','value':'" + other.id() + "'}");

    writer.awaitAnswer(
        OUTCOME,
        outcome -> {
          assertThat(takers(outcome)).isEqualTo(1);
          assertThat(outcome.at("/refused/" + other.id()).asString("")).contains("refused by Shop");
        });
    assertThat(other.web().get("/shop").path("colour").asString()).isEqualTo(good);
  }

  @ParameterizedTest(autoCloseArguments = false)
  @MethodSource("bothDirections")
  void operatorSetsTheStatusOfAMemberOfTheOtherVersion(ShopProcess asked, ShopProcess other) {
    asked.awaitInstances("shop", asked.id(), other.id());

    setStatus(asked, other.id(), "OUT_OF_SERVICE");

    asked.awaitInstances("shop", asked.id());
    other.awaitInstances("shop", asked.id());
    assertThat(other.web().get("/actuator/gossipinstances?service=shop").findValues("statusCause"))
        .anyMatch(cause -> cause.asString("").contains(asked.id()));

    setStatus(asked, other.id(), "CANCEL_OVERRIDE");

    asked.awaitInstances("shop", asked.id(), other.id());
  }

  @ParameterizedTest(autoCloseArguments = false)
  @MethodSource("bothDirections")
  void outsideInstanceRegistersAtOneVersionAndGoesOnAtTheOther(
      ShopProcess first, ShopProcess second) {
    String service = "covers-" + first.process().name();
    String id = service + "-1";
    String application = "/eureka/apps/" + service;
    int port = first.equals(released) ? 3000 : 3001;
    String registration = Registrations.json(service, port);
    await()
        .until(() ->
            first.eureka().send("POST " + application, Http.JSON, registration).statusCode()
                == 204);

    second.awaitAnswer(
        "/instances/" + service,
        all ->
            assertThat(all)
                .map(JsonNode::asString)
                .containsExactly(id + " http://127.0.0.9:" + port + " Küche & Co"));
    assertThat(second.eureka().status("PUT " + application + "/" + id)).isEqualTo(200);

    setStatus(second, id, "OUT_OF_SERVICE");
    first.awaitInstances(service);
    setStatus(first, id, "CANCEL_OVERRIDE");
    second.awaitInstances(service, id);

    assertThat(second.eureka().status("DELETE " + application + "/" + id)).isEqualTo(200);
    first.awaitAnswer(
        "/actuator/gossipinstances?service=" + service,
        answer -> assertThat(answer.path("instances")).isEmpty());
  }

  @Test
  void neitherVersionListsAnInstanceInALane() {
    try (ShopProcess ofAda =
        ShopProcess.start(
            "ada",
            Version.PRESENT,
            "--gossip.instance.lane=ada",
            "--gossip.seeds=" + released.process().address())) {
      for (ShopProcess each : List.of(released, present)) {
        each.awaitAnswer(
            "/actuator/gossip", view -> assertThat(view.toString()).contains(ofAda.id()));
        each.awaitInstances("shop", released.id(), present.id());
        await()
            .untilAsserted(() ->
                assertThat(each.eureka().send("GET /eureka/apps", Http.JSON, "").body())
                    .contains(Integer.toString(present.web().port()))
                    .doesNotContain(Integer.toString(ofAda.web().port())));
      }
    }
  }

  @Test
  void theAnswerToAShareNamesTheMemberOfTheRelease() {
    present.awaitInstances("shop", released.id(), present.id());

    String answer =
        present
            .web()
            .send(
                "POST /actuator/gossiptraffic",
                Http.JSON,
                "{\"service\":\"mail\",\"version\":2,\"percent\":10,\"ahead\":true}")
            .body();

    assertThat(answer).contains("\"tooOld\":[\"" + released.id() + "\"]", "\"heldByOthers\":true");
  }

  /** The release counts a member that has refreshed as one that has applied the value. */
  private static int takers(JsonNode outcome) {
    return outcome.path("applied").asInt() + outcome.path("refreshed").asInt(0);
  }

  private static void setStatus(ShopProcess asked, String instance, String status) {
    asked
        .web()
        .post(
            "/actuator/gossipinstances",
            "{'instance':'%s','status':'%s'}".formatted(instance, status));
  }
}
