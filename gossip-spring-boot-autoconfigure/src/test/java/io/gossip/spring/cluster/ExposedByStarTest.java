package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.http.HttpMethod.GET;
import static org.springframework.http.HttpMethod.POST;

import io.gossip.spring.Cluster;
import io.gossip.spring.settings.ClusterSettings;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** What an application gives away with {@code management.endpoints.web.exposure.include=*}. */
class ExposedByStarTest {

  private static final List<String> METADATA =
      List.of("gossip", "gossipinstances", "gossiptargets");

  @AutoClose private final Cluster cluster = new Cluster();

  @Test
  void valuesAreHiddenAsAtTheEndpointEnv() {
    Actuator actuator = shop();

    for (String endpoint : METADATA) {
      assertThat(actuator.text(GET, "/" + endpoint, null))
          .as(endpoint)
          .contains("database", "/meters")
          .doesNotContain("SECRET");
    }
    assertThat(actuator.text(GET, "/gossip/shop-1", null))
        .contains("database")
        .doesNotContain("SECRET");
    assertThat(actuator.text(GET, "/gossipsettings", null))
        .contains("shop.dsn", "25%", "TRACE")
        .doesNotContain("SECRET");
    for (String path : List.of("/shop.dsn", "?key=shop.dsn", "/shop.dsn?value=x&timeout=1ms")) {
      assertThat(actuator.get("/gossipsettings" + path).path("value").asString())
          .isEqualTo("******");
    }
  }

  @Test
  void endpointShowsValuesIfItIsAskedToButNoneThatASanitizerHides() {
    Actuator actuator =
        shop(
            "management.endpoint.gossipinstances.show-values=always",
            "management.endpoint.gossipsettings.show-values=always",
            "management.endpoint.gossip.show-values=when-authorized");

    assertThat(actuator.text(GET, "/gossipinstances", null))
        .contains("SECRET-1")
        .doesNotContain("SECRET-2", "SECRET-3");
    assertThat(actuator.text(GET, "/gossipsettings", null)).contains("SECRET-4");
    assertThat(actuator.text(GET, "/gossip", null)).doesNotContain("SECRET");
  }

  @ParameterizedTest
  @CsvSource({
    "management.endpoints.web.exposure.include=*, 405, UP",
    "management.endpoints.web.exposure.include=serviceregistry, 200, OUT_OF_SERVICE",
    "management.endpoint.serviceregistry.access=unrestricted, 200, OUT_OF_SERVICE"
  })
  void serviceRegistryTakesAWriteOnlyIfItIsNamed(String property, int answer, String status) {
    Actuator actuator = new Actuator(cluster.web("shop", Actuator.open(property)));

    assertThat(actuator.status(POST, "/serviceregistry", Map.of("status", "OUT_OF_SERVICE")))
        .isEqualTo(answer);
    assertThat(actuator.text(GET, "/serviceregistry", null)).contains(status);
  }

  private Actuator shop(String... more) {
    Stream<String> usual =
        Stream.of(
            "gossip.node-id=shop-1",
            "gossip.lists.first-wait=0",
            "gossip.settings.keys=shop.*,feature.*,logging.level.*",
            "gossip.instance.metadata.database=postgres://shop:SECRET-1@db/shop",
            "gossip.instance.metadata.api-key=SECRET-2",
            "gossip.instance.metadata.prometheus.password=SECRET-3",
            "gossip.instance.metadata.prometheus.path=/meters");
    ConfigurableApplicationContext shop =
        cluster.web(
            Sanitizers.class,
            "shop",
            Actuator.open(Stream.concat(usual, Stream.of(more)).toArray(String[]::new)));
    ClusterSettings settings = shop.getBean(ClusterSettings.class);
    settings.set("shop.dsn", "SECRET-4");
    settings.set("feature.new-checkout", "25%");
    settings.set("logging.level.no.such.logger", "TRACE");
    return new Actuator(shop);
  }

  static class Sanitizers {
    @Bean
    SanitizingFunction keys() {
      return SanitizingFunction.sanitizeValue().ifKeyEndsWith("key");
    }
  }
}
