package io.gossip.spring.actuate.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.spring.Cluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

/** Checks the paths under which the dashboard is served, and that other files are not served. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class DashboardEndpointTest {

  /** The properties that enable the dashboard. */
  static final String[] DASHBOARD = {
    "gossip.dashboard.enabled=true", "management.endpoints.web.exposure.include=gossip"
  };

  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  private final Cluster cluster = new Cluster();

  @AfterEach
  void stop() {
    cluster.close();
  }

  static Stream<Arguments> placesAndStacks() {
    return Stream.of(WebApplicationType.SERVLET, WebApplicationType.REACTIVE)
        .flatMap(type ->
            Stream.of(
                Arguments.of(type, "/actuator", new String[] {}),
                Arguments.of(
                    type,
                    "/ops/inner",
                    new String[] {
                      "management.server.port=0", "management.endpoints.web.base-path=/ops/inner"
                    }),
                Arguments.of(
                    type,
                    "/admin/actuator",
                    new String[] {
                      "management.server.port=0", "management.server.base-path=/admin"
                    })));
  }

  @ParameterizedTest
  @MethodSource("placesAndStacks")
  void thePageAndItsFilesAreServedUnderTheManagementPath(
      WebApplicationType type, String base, String[] more) throws Exception {
    ConfigurableApplicationContext context = start(type, more);
    String dashboard = base + "/gossipdashboard";
    HttpResponse<String> page = get(context, dashboard, "text/html,*/*;q=0.8");
    assertThat(page.statusCode()).isEqualTo(200);
    assertThat(page.headers().firstValue("Content-Type")).hasValue("text/html;charset=UTF-8");
    assertThat(page.headers().firstValue("Content-Security-Policy").orElse(""))
        .contains("default-src 'none'")
        .contains("frame-ancestors 'none'")
        .doesNotContain("unsafe");
    assertThat(page.headers().firstValue("X-Content-Type-Options")).hasValue("nosniff");
    assertThat(page.body()).contains("src=\"gossipdashboard/main.js\"").doesNotContain("{");
    for (String name : Assets.NAMES) {
      HttpResponse<String> file = get(context, dashboard + "/" + name, "*/*");
      assertThat(file.statusCode()).as(name).isEqualTo(200);
      assertThat(file.headers().firstValue("Content-Type"))
          .hasValue("text/" + (name.endsWith("css") ? "css" : "javascript") + ";charset=UTF-8");
      assertThat(file.headers().firstValue("X-Content-Type-Options")).hasValue("nosniff");
      assertThat(file.headers().firstValue("Content-Security-Policy")).isPresent();
    }
    assertThat(get(context, base + "/gossip", "application/json").statusCode()).isEqualTo(200);
  }

  @ParameterizedTest
  @EnumSource(names = {"SERVLET", "REACTIVE"})
  void thePageFindsEndpointsByTheNamesThatTheApplicationGivesThem(WebApplicationType type)
      throws Exception {
    ConfigurableApplicationContext context =
        start(
            type,
            "management.endpoints.web.path-mapping.gossipdashboard=views/cluster",
            "management.endpoints.web.path-mapping.gossip=members");
    HttpResponse<String> page = get(context, "/actuator/views/cluster", "text/html");
    assertThat(page.body())
        .contains("src=\"cluster/main.js\"")
        .contains("data-gossip=\"../members\"");
    assertThat(page.headers().firstValue("Content-Security-Policy")).isPresent();
    assertThat(get(context, "/actuator/views/cluster/main.js", "*/*").statusCode()).isEqualTo(200);
  }

  @ParameterizedTest
  @EnumSource(names = {"SERVLET", "REACTIVE"})
  void onlyItsOwnFilesAreServed(WebApplicationType type) throws Exception {
    ConfigurableApplicationContext context = start(type);
    for (String name :
        List.of(
            "index.html",
            "DashboardEndpoint.class",
            "..%2fdashboard%2fmain.js",
            "%2e%2e%2f%2e%2e%2fGossipProperties.class",
            "main.js%00",
            "more/main.js")) {
      assertThat(get(context, "/actuator/gossipdashboard/" + name, "*/*").statusCode())
          .as(name)
          .isBetween(400, 499);
    }
  }

  @Test
  void itIsNotServedUnlessEnabled() throws Exception {
    ConfigurableApplicationContext context =
        cluster.web("shop", "management.endpoints.web.exposure.include=*");
    assertThat(get(context, "/actuator/gossip", "*/*").statusCode()).isEqualTo(200);
    assertThat(get(context, "/actuator/gossipdashboard", "*/*").statusCode()).isEqualTo(404);
  }

  @Test
  void ifTheEndpointIsNotExposedTheLogSaysWhatToDo(CapturedOutput log) throws Exception {
    ConfigurableApplicationContext context =
        cluster.web("shop", "gossip.dashboard.enabled=true", "logging.level.io.gossip=info");
    assertThat(get(context, "/actuator/gossipdashboard", "*/*").statusCode()).isEqualTo(404);
    assertThat(log).contains("add gossip to management.endpoints.web.exposure.include");
  }

  @Test
  void anExcludedDashboardIsNotServedAndTheLogSaysWhy(CapturedOutput log) throws Exception {
    ConfigurableApplicationContext context =
        start(
            WebApplicationType.SERVLET,
            "management.endpoints.web.exposure.exclude=gossipdashboard");
    assertThat(get(context, "/actuator/gossipdashboard", "*/*").statusCode()).isEqualTo(404);
    assertThat(log).contains("management.endpoints.web.exposure.exclude");
  }

  @Test
  void aDashboardWithoutAccessIsNotServedAndTheLogSaysWhy(CapturedOutput log) throws Exception {
    ConfigurableApplicationContext context =
        start(WebApplicationType.REACTIVE, "management.endpoint.gossipdashboard.access=none");
    assertThat(get(context, "/actuator/gossipdashboard", "*/*").statusCode()).isEqualTo(404);
    assertThat(log).contains("management.endpoint.gossipdashboard.access");
  }

  @Test
  void theLogNamesItsPathAndOtherEndpointsStayHidden(CapturedOutput log) throws Exception {
    ConfigurableApplicationContext context =
        start(WebApplicationType.SERVLET, "logging.level.io.gossip.spring.actuate.dashboard=info");
    assertThat(log).containsOnlyOnce("The dashboard is at /actuator/gossipdashboard");
    assertThat(get(context, "/actuator/info", "*/*").statusCode()).isEqualTo(404);
  }

  private ConfigurableApplicationContext start(WebApplicationType type, String... more) {
    String[] all = Stream.concat(Stream.of(DASHBOARD), Stream.of(more)).toArray(String[]::new);
    return cluster.start(type, Cluster.Application.class, "shop", all);
  }

  private static HttpResponse<String> get(
      ConfigurableApplicationContext context, String path, String accept)
      throws IOException, InterruptedException {
    URI uri = Cluster.management(context, path);
    return CLIENT.send(
        HttpRequest.newBuilder(uri).header("Accept", accept).timeout(Cluster.PATIENCE).build(),
        BodyHandlers.ofString());
  }
}
