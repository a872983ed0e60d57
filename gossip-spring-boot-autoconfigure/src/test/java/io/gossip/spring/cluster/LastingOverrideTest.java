package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.http.HttpMethod.GET;
import static org.springframework.http.HttpMethod.POST;

import io.gossip.GossipNode;
import io.gossip.spring.Cluster;
import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.override.LastingOverride;
import io.gossip.spring.registry.GossipRegistration;
import io.gossip.spring.registry.GossipServiceRegistry;
import io.gossip.spring.service.ServiceStatus;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** An operator sets the status of an instance with a fixed id, which then restarts. */
class LastingOverrideTest {

  private static final String FIXED = "gossip.node-id=stock-1";

  @AutoClose private final Cluster cluster = new Cluster();
  private Actuator operator;

  @BeforeEach
  void start() {
    ConfigurableApplicationContext shop =
        cluster.web(
            "shop", Actuator.open("management.endpoint.gossipinstances.access=unrestricted"));
    operator = new Actuator(shop);
  }

  @ParameterizedTest
  @ValueSource(strings = {FIXED, "gossip.instance.instance-id=stock-1"})
  void instanceStaysOutOfServiceUntilThatIsCancelled(String id) {
    ConfigurableApplicationContext stock = stock(id);
    set(stock, "OUT_OF_SERVICE");
    stock.close();

    stock = stock(id);
    assertThat(statusOf(stock)).as("when it is ready").isEqualTo(ServiceStatus.OUT_OF_SERVICE);
    assertThat(operator.text(GET, "/gossipsettings", null)).doesNotContain("gossip.status");

    set(stock, "CANCEL_OVERRIDE");
    stock.close();
    assertThat(statusOf(stock(id))).isEqualTo(ServiceStatus.UP);
  }

  @ParameterizedTest
  @CsvSource({"6, DOWN, 1", "8, UP, 0"})
  void statusEndsWhenTheInstanceHasBeenGoneForAWeek(int days, ServiceStatus status, int entries) {
    ConfigurableApplicationContext stock = stock(FIXED);
    set(stock, "DOWN");
    stock.close();

    stock = cluster.plain(Later.class, "stock", FIXED, "gossip.instance.port=81", "days=" + days);

    assertThat(statusOf(stock)).isEqualTo(status);
    assertThat(Cluster.node(stock).settings().values()).hasSize(entries);
  }

  @Test
  void statusThatAHookSetsBeforeAStopEndsWithTheProcess() {
    ConfigurableApplicationContext stock = stock(FIXED);
    setAsHook(stock, "OUT_OF_SERVICE");
    stock.close();

    assertThat(statusOf(stock(FIXED))).isEqualTo(ServiceStatus.UP);
  }

  @Test
  void upThatAHookSetsLeavesTheOperatorsStatusForTheNextProcess() {
    ConfigurableApplicationContext stock = stock(FIXED);
    set(stock, "OUT_OF_SERVICE");

    setAsHook(stock, "UP");
    stock.close();

    assertThat(statusOf(stock(FIXED))).isEqualTo(ServiceStatus.OUT_OF_SERVICE);
  }

  @Test
  void hooksOfTheNextProcessDoNotEndTheOperatorsStatusUnlessTheyCancelIt() {
    ConfigurableApplicationContext stock = stock(FIXED);
    set(stock, "OUT_OF_SERVICE");
    stock.close();
    stock = stock(FIXED);

    setAsHook(stock, "DOWN");
    setAsHook(stock, "UP");
    assertThat(statusOf(stock)).isEqualTo(ServiceStatus.OUT_OF_SERVICE);

    setAsHook(stock, "CANCEL_OVERRIDE");
    assertThat(statusOf(stock)).isEqualTo(ServiceStatus.UP);
    setAsHook(stock, "DOWN");
    assertThat(statusOf(stock)).isEqualTo(ServiceStatus.DOWN);
  }

  private static void setAsHook(ApplicationContext stock, String status) {
    stock
        .getBean(GossipServiceRegistry.class)
        .setStatus(stock.getBean(GossipRegistration.class), status);
  }

  private ConfigurableApplicationContext stock(String id) {
    return cluster.plain("stock", id, "gossip.instance.port=81");
  }

  private void set(ConfigurableApplicationContext stock, String status) {
    Map<String, String> body = Map.of("instance", "stock-1", "status", status);
    await()
        .atMost(Cluster.PATIENCE)
        .until(() -> operator.status(POST, "/gossipinstances", body) == 200);
    await()
        .atMost(Cluster.PATIENCE)
        .until(() -> (statusOf(stock) == ServiceStatus.UP) == status.equals("CANCEL_OVERRIDE"));
  }

  private static ServiceStatus statusOf(ApplicationContext stock) {
    return stock.getBean(LocalService.class).status();
  }

  /** Lets the application start some days later. */
  static class Later {
    @Bean
    static BeanPostProcessor later(ApplicationContext context, Environment environment) {
      Duration days = Duration.ofDays(environment.getRequiredProperty("days", Long.class));
      return new BeanPostProcessor() {
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
          return name.equals("gossipLastingOverride")
              ? new LastingOverride(
                  context.getBean(GossipNode.class),
                  context.getBean(LocalService.class),
                  InstantSource.offset(InstantSource.system(), days))
              : bean;
        }
      };
    }
  }
}
