package io.gossip.spring.fleet.eureka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ConfigurableApplicationContext;

class EurekaApplicationTest {

  private static final String[] ALL_PORTS = {
    "gossip.eureka.port=0",
    "gossip.dns.port=0",
    "management.endpoints.web.exposure.include=gossiptargets"
  };

  private static final String[] WITHHELD = {"eurekaListWithheld", "dnsWithheld", "targetsWithheld"};

  @AutoClose private final Cluster cluster = new Cluster();

  @Test
  void onlyAMemberWithThePropertyAnswersAlsoAfterARestartAndCountsThat() {
    assertThat(cluster.plain("books").getBeanNamesForType(ClusterInstances.class)).isEmpty();
    ConfigurableApplicationContext seed =
        cluster.plain(
            "seed", "gossip.eureka.port=0", "gossip.eureka.username=a", "gossip.eureka.password=b");
    seed.restart();

    URI apps = URI.create(seed.getBean(EurekaPort.class).url() + "/apps");
    assertThat(apps).hasHost("127.0.0.1");
    assertThatThrownBy(() -> apps.toURL().openStream().close()).hasMessageContaining("401");
    assertThat(
            seed.getBean(MeterRegistry.class)
                .get("gossip.eureka.requests")
                .tag("outcome", "unauthorized")
                .functionCounter()
                .count())
        .isEqualTo(1);
  }

  @Test
  void healthSaysWhichListsANewClusterHoldsBack() {
    ConfigurableApplicationContext seed = cluster.web("seed", ALL_PORTS);

    assertThat(healthDetails(seed)).containsKeys(WITHHELD);
    assertThatThrownBy(() -> eurekaList(seed)).hasMessageContaining("503");
  }

  @Test
  void withoutTheFirstWaitALoneSeedGivesItsListsAtOnce() {
    String[] properties = Arrays.copyOf(ALL_PORTS, ALL_PORTS.length + 1);
    properties[ALL_PORTS.length] = "gossip.lists.first-wait=0";
    ConfigurableApplicationContext seed = cluster.web("seed", properties);

    await()
        .atMost(Duration.ofSeconds(20))
        .ignoreExceptionsInstanceOf(IOException.class)
        .untilAsserted(() -> assertThat(eurekaList(seed)).contains("<name>SEED</name>"));
    assertThat(healthDetails(seed)).doesNotContainKeys(WITHHELD);
  }

  private static Map<String, Object> healthDetails(ConfigurableApplicationContext context) {
    return Objects.requireNonNull(
            context.getBean("gossipHealthIndicator", HealthIndicator.class).health())
        .getDetails();
  }

  private static String eurekaList(ConfigurableApplicationContext context) throws IOException {
    URI apps = URI.create(context.getBean(EurekaPort.class).url() + "/apps");
    try (InputStream list = apps.toURL().openStream()) {
      return new String(list.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void portThatIsTakenIsNamed() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, NetUtil.LOCALHOST4)) {
      assertThatThrownBy(() -> cluster.plain("seed", "gossip.eureka.port=" + taken.getLocalPort()))
          .rootCause()
          .hasMessageContainingAll("gossip.eureka.port", "'" + taken.getLocalPort() + "'");
    }
  }
}
