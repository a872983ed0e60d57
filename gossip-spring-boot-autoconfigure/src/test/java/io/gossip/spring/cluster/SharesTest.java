package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpMethod;
import org.springframework.http.ResponseEntity;
import org.springframework.web.reactive.function.client.WebClient;
import tools.jackson.databind.JsonNode;

/** The endpoint gossiptraffic, and the calls that follow it. */
@Tag("slow")
@Tag("gate")
class SharesTest {

  private static final String PATH = "/gossiptraffic";
  private static final String[] WRITABLE =
      Actuator.open("management.endpoint.gossiptraffic.access=unrestricted");

  @AutoClose private final Cluster cluster = new Cluster();
  @AutoClose private final Servers servers = new Servers();

  @Test
  void eachClientFollowsAShareThatOutlivesItsWriterAndItsInstance() {
    ConfigurableApplicationContext shop = cluster.web(Shops.Shop.class, "shop", Actuator.open());
    stock("1", 200);
    stock("1", 200);
    ConfigurableApplicationContext canary = stock("2", 200);
    ConfigurableApplicationContext desk = cluster.web("desk", WRITABLE);
    Cluster.awaitInstances(desk, "stock", 3);
    assertThat(post(shop, "stock", "2", "10").getStatusCode().value()).isEqualTo(405);

    assertThat(post(desk, "Stock", "2", "10").getBody())
        .contains(
            "\"heldByOthers\":true", "\"stored\":false", "\"tooOld\":[]", "gossip.settings.file");
    await()
        .atMost(Cluster.PATIENCE)
        .until(() -> new Actuator(shop).get(PATH + "/stock").at("/shares/2").asInt(0) == 10);
    desk.close();
    canary.close();
    Cluster.awaitInstances(shop, "stock", 2);
    assertThat(
            Stream.generate(Objects.requireNonNull(Shops.calls(shop).get("RestClient"))).limit(20))
        .containsOnly("1");
    awaitProblem(shop, "SHARE_UNMET", "Version 2 of stock");

    stock("2", 200);
    ConfigurableApplicationContext later =
        cluster.plain(Shops.Shop.class, "shop", "gossip.loadbalancer.slow-start=0");
    Cluster.awaitInstances(later, "stock", 3);
    Shops.calls(later)
        .forEach((client, call) ->
            assertThat(Stream.generate(call).limit(100).filter("2"::equals).count())
                .as(client)
                .isBetween(8L, 12L));
  }

  @Test
  void aChangeThatMakesNoSenseIsRefusedWithItsReason() {
    ConfigurableApplicationContext desk = cluster.web("desk", WRITABLE);
    stock("1", 200);
    stock("2.0 & more=ü", 200);
    Cluster.awaitInstances(desk, "stock", 2);
    assertAnswer(post(desk, "stock", "2.0 & more=ü", "60"), 200, "\"2.0 & more=ü\":60");

    assertAnswer(post(desk, "stock", "1", "41"), 400, "add up to 101 percent");
    assertAnswer(post(desk, "stock", "1", "10.5"), 400, "whole number from 0 to 100");
    assertAnswer(post(desk, "stock", "1", "-1"), 400, "whole number from 0 to 100");
    assertAnswer(post(desk, "stock", "", "1"), 400, "must have");
    assertAnswer(post(desk, "stock", "3", "0"), 404, "They have 1, 2.0 & more=ü");
    assertAnswer(
        post(desk, "stok", "1", "10"),
        404,
        "No member offers the service stok. There are desk, stock");
    Actuator actuator = new Actuator(desk);
    assertAnswer(actuator.send(HttpMethod.GET, PATH + "/stok", null), 404, "No member offers");
    assertThat(actuator.get(PATH).at("/services/0/shares").propertyNames())
        .containsExactly("2.0 & more=ü");

    assertAnswer(
        actuator.send(
            HttpMethod.POST,
            PATH,
            Map.of("service", "stock", "version", "3", "percent", "5", "ahead", "true")),
        200,
        "No instance of stock has the version 3");
    assertAnswer(post(desk, "stock", "3", "0"), 200, "\"3\":0");
    assertAnswer(actuator.send(HttpMethod.DELETE, PATH + "/stock", null), 200, "\"shares\":{}");
    assertThat(Cluster.node(desk).settings().values()).isEmpty();
  }

  @Test
  void aShareReturnsFromTheFileOfTheSettings(@TempDir Path folder) {
    String[] storing =
        Stream.concat(
                Stream.of(WRITABLE),
                Stream.of(
                    "gossip.instance.version=2",
                    "gossip.settings.file=" + folder.resolve("settings.json")))
            .toArray(String[]::new);
    ConfigurableApplicationContext first = cluster.web("stock", storing);
    assertAnswer(post(first, "stock", "2", "10"), 200, "\"stored\":true");
    first.close();

    Actuator second = new Actuator(cluster.web("stock", storing));

    await()
        .atMost(Cluster.PATIENCE)
        .until(() -> second.get(PATH + "/stock").at("/shares/2").asInt(0) == 10);
  }

  @Test
  void aFailedCallIsNamedInTheEndpointAndInTheObservationOfEachClient() {
    ConfigurableApplicationContext shop = cluster.web(ObservedShop.class, "shop", Actuator.open());
    assertThatThrownBy(Objects.requireNonNull(Shops.calls(shop).get("RestClient"))::get)
        .hasMessageContaining("No instances");
    awaitProblem(shop, "NO_INSTANCE", "calls stock");
    String id = Cluster.node(stock("2", 500)).id().value();
    Cluster.awaitInstances(shop, "stock", 1);

    Map<String, Supplier<String>> calls = Shops.calls(shop);
    WebClient observed =
        shop.getBean(WebClient.Builder.class)
            .observationRegistry(shop.getBean(ObservationRegistry.class))
            .build();
    calls.put(
        "WebClient",
        () -> observed.get().uri("http://stock/who").retrieve().bodyToMono(String.class).block());
    calls.forEach((client, call) -> {
      List<Observation.Context> spans = shop.getBean(ObservedShop.class).stopped;
      spans.clear();
      Observation request =
          Observation.createNotStarted("request", shop.getBean(ObservationRegistry.class));
      assertThatThrownBy(() -> request.observe(call));
      await(client)
          .untilAsserted(() ->
              assertThat(
                      spans.stream()
                          .flatMap(span -> span.getHighCardinalityKeyValues().stream())
                          .map(each -> each.getKey() + "=" + each.getValue()))
                  .contains(
                      "gossip.failure.instance=" + id,
                      "gossip.failure.version=2",
                      "gossip.failure.method=GET",
                      "gossip.failure.path=/who",
                      "gossip.failure.cause=status 500"));
    });

    JsonNode stock = new Actuator(shop).get(PATH + "/stock");
    assertThat(stock.at("/versions/0/failures").asInt()).isEqualTo(5);
    assertThat(stock.at("/failedCalls/0").toString())
        .contains(id, "\"GET\"", "\"/who\"", "status 500");
    awaitProblem(shop, "SERVICE_FAILS", "GET /who at " + id);
  }

  private ConfigurableApplicationContext stock(String version, int status) {
    return cluster.plain(
        "stock",
        "gossip.instance.version=" + version,
        "gossip.instance.host=127.0.0.1",
        "gossip.instance.port=" + servers.start(version, 0, status).port());
  }

  private static ResponseEntity<String> post(
      ConfigurableApplicationContext at, String service, String version, String percent) {
    return new Actuator(at)
        .send(
            HttpMethod.POST,
            PATH,
            Map.of("service", service, "version", version, "percent", percent));
  }

  private static void assertAnswer(ResponseEntity<String> answer, int status, String text) {
    assertThat(answer.getBody()).contains(text);
    assertThat(answer.getStatusCode().value()).isEqualTo(status);
  }

  private static void awaitProblem(
      ConfigurableApplicationContext caller, String kind, String text) {
    await()
        .atMost(Cluster.PATIENCE)
        .untilAsserted(() ->
            assertThat(new Actuator(caller).get("/gossip").path("problems").toString())
                .contains(kind, text));
  }

  @Configuration(proxyBeanMethods = false)
  static class ObservedShop extends Shops.Shop implements ObservationHandler<Observation.Context> {

    final List<Observation.Context> stopped = new CopyOnWriteArrayList<>();

    @Override
    public boolean supportsContext(Observation.Context context) {
      return true;
    }

    @Override
    public void onStop(Observation.Context context) {
      stopped.add(context);
    }
  }
}
