package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.membership.Problem;
import io.gossip.spring.Cluster;
import io.gossip.spring.actuate.explain.ApplicationProblems;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpMethod;
import tools.jackson.databind.JsonNode;

class SettingsEndpointTest {

  private static final String PATH = "/gossipsettings";
  private static final String KEYS = "gossip.settings.keys=shop.*";

  @Test
  void writeAtAnOpenedEndpointReachesOthersAndSurvivesTheirRefresh() {
    try (Cluster cluster = new Cluster()) {
      ConfigurableApplicationContext first =
          cluster.web(
              "shop",
              Actuator.open(
                  KEYS,
                  "management.endpoint.gossipsettings.access=unrestricted",
                  "management.endpoint.gossipsettings.show-values=always"));
      Actuator open = new Actuator(first);
      assertThat(post(open, "shop.limit", "5")).as("no other member has it").isEqualTo(202);
      assertThat(post(open, "spring.a", "5")).isEqualTo(403);
      assertThat(post(open, "shop.text", "x".repeat(1000))).isEqualTo(400);
      assertThat(post(open, "shop.text", "x".repeat(300_000))).isEqualTo(400);

      ConfigurableApplicationContext second =
          cluster.web(
              "shop",
              Actuator.open(
                  KEYS,
                  "gossip.settings.refresh-keys=shop.limit",
                  "gossip.settings.startup-timeout=30s"));
      Actuator closed = new Actuator(second);
      assertThat(post(closed, "shop.limit", "6")).isEqualTo(405);
      second.getBean(ContextRefresher.class).refresh();
      assertThat(second.getEnvironment().getProperty("shop.limit")).isEqualTo("5");
      JsonNode entry = closed.get(PATH).path("settings").path(0);
      assertThat(entry.path("writer").asString()).isEqualTo(Cluster.node(first).id().value());
      assertThat(entry.path("inForce").asBoolean()).isTrue();

      Cluster.awaitMembers(first, 2);
      JsonNode outcome = open.get(PATH + "/shop.limit?value=5&service=shop&timeout=30s");
      assertThat(outcome.path("refreshed").asInt()).isPositive();
      assertThat(outcome.path("members").asInt()).isEqualTo(2);
      assertThat(open.status(HttpMethod.GET, PATH + "/shop.limit?value=6&timeout=1ms", null))
          .isEqualTo(504);
      assertThat(open.status(HttpMethod.GET, PATH + "/shop.none", null)).isEqualTo(404);
      assertThat(open.status(HttpMethod.GET, PATH + "?value=5", null)).isEqualTo(400);
      for (String key :
          List.of("shop.prices[http://a/x]", "shop.prices[café]", "shop.prices[a@b.de]")) {
        for (String form : List.of("/", "?key=")) {
          assertThat(post(open, key, "1")).isEqualTo(200);
          assertThat(open.status(HttpMethod.GET, PATH + "?value=2&timeout=1ms&key=" + key, null))
              .isEqualTo(504);
          assertThat(open.get(PATH + form + key).path("value").asString()).isEqualTo("1");
          assertThat(open.status(HttpMethod.DELETE, PATH + form + key, null)).isEqualTo(200);
          assertThat(Cluster.node(first).settings().values()).containsOnlyKeys("shop.limit");
        }
      }
      assertThat(open.status(HttpMethod.DELETE, PATH + "/shop.limit", null)).isEqualTo(200);
      await()
          .atMost(Cluster.PATIENCE)
          .until(() -> !second.getEnvironment().containsProperty("shop.limit"));
    }
  }

  @Test
  void writeIsRefusedWhileNoMemberStoresSettings(@TempDir Path folder) {
    try (Cluster cluster = new Cluster()) {
      ConfigurableApplicationContext shop =
          cluster.web(
              "shop",
              Actuator.open(
                  KEYS,
                  "gossip.settings.file=",
                  "management.endpoint.gossipsettings.access=unrestricted"));
      Actuator open = new Actuator(shop);
      Map<String, String> write = Map.of("key", "shop.limit", "value", "5");
      assertThat(open.status(HttpMethod.POST, PATH, write)).isEqualTo(403);
      assertThat(open.text(HttpMethod.POST, PATH, write)).contains("gossip.settings.file");
      assertThat(Cluster.node(shop).settings().values()).isEmpty();

      Path file = folder.resolve("settings.json");
      ConfigurableApplicationContext admin = cluster.plain("admin", "gossip.settings.file=" + file);
      await().atMost(Cluster.PATIENCE).until(() -> post(open, "shop.limit", "5") == 200);
      await()
          .atMost(Cluster.PATIENCE)
          .untilAsserted(() -> assertThat(file).content().contains("shop.limit"));

      admin.close();
      Cluster.awaitMembers(shop, 1);
      assertThat(post(open, "shop.limit", "6")).isEqualTo(403);
      assertThat(open.status(HttpMethod.DELETE, PATH + "/shop.limit", null)).isEqualTo(202);
    }
  }

  @Test
  void laterReadIsAProblemButTheEndpointOfTheEnvironmentIsNone() {
    try (Cluster cluster = new Cluster()) {
      ConfigurableApplicationContext shop =
          cluster.web(
              "shop",
              Actuator.open(
                  "gossip.settings.keys=shop.*",
                  "gossip.settings.startup-timeout=0s",
                  "cart.size=${shop.size:1}"));
      assertThat(new Actuator(shop).get("/env").toString()).contains("cart.size");

      shop.getEnvironment().getProperty("shop.limit");

      await()
          .atMost(Cluster.PATIENCE)
          .untilAsserted(() ->
              assertThat(shop.getBean(ApplicationProblems.class).current())
                  .singleElement()
                  .returns(Problem.Kind.SETTING_IGNORED, Problem::kind)
                  .asString()
                  .contains("has read shop.limit from", "refresh-keys"));
    }
  }

  private static int post(Actuator actuator, String key, String value) {
    return actuator.status(HttpMethod.POST, PATH, Map.of("key", key, "value", value));
  }
}
