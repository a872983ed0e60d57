package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.binding;
import static io.gossip.spring.settings.Applications.configured;
import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.set;
import static io.gossip.spring.settings.Applications.settings;
import static io.gossip.spring.settings.Applications.withoutKeys;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.openfeature.sdk.Client;
import io.gossip.membership.NodeId;
import io.gossip.spring.autoconfigure.GossipSettingsAutoConfiguration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Settings are not in the environment, and an application that reads them there is told so. */
class EnvironmentReadsTest {

  record Injected() {
    @Bean
    Integer limit(@Value("${shop.limit:1}") int limit) {
      return limit;
    }
  }

  record Scoped() {
    @Bean
    @RefreshScope
    Supplier<Integer> limit(@Value("${shop.limit:1}") int limit) {
      return () -> limit;
    }
  }

  record Called() {
    @Bean
    String limit(Environment environment) {
      return environment.getProperty("shop.limit", "");
    }
  }

  record Indirect() {
    @Bean
    String limit(Environment environment) {
      return environment.getProperty("cart.limit", "");
    }
  }

  static Stream<Class<?>> readers() {
    return Stream.of(Injected.class, Scoped.class, Called.class, Indirect.class, Shop.asBean());
  }

  @ParameterizedTest
  @MethodSource("readers")
  void readDuringTheStartFailsItWithTheKeyAndTheRemedies(Class<?> beans) {
    ApplicationContextRunner application =
        local(beans).withInitializer(configured(Map.of("cart.limit", "${shop.limit:1}")));

    application.run(context ->
        assertThat(context)
            .getFailure()
            .hasMessageContainingAll("shop.limit", "ClusterSettings.bind", "refresh-keys=none"));
    for (String remedy : List.of("none", "shop.*")) {
      application
          .withPropertyValues("gossip.settings.refresh-keys=" + remedy)
          .run(context -> assertThat(context).hasNotFailed());
    }
  }

  @Test
  void mapThatWouldTakeAnAllowedKeyFailsTheStartButAnObjectBesideItDoesNot() {
    ApplicationContextRunner application = withoutKeys(Shop.asBean());

    application
        .withPropertyValues("gossip.settings.keys=shop.prices.tea")
        .run(context ->
            assertThat(context).getFailure().hasMessageContaining("reads shop.prices.* from"));
    application
        .withPropertyValues("gossip.settings.keys=shop.discount")
        .run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void mapWithOtherEntriesFailsTheStartToo() {
    withoutKeys(Shop.asBean())
        .withInitializer(configured(Map.of("shop.prices.tea", "1")))
        .withPropertyValues("gossip.settings.keys=shop.prices.coffee")
        .run(context ->
            assertThat(context).getFailure().hasMessageContaining("reads shop.prices.* from"));
  }

  @Test
  void keyThatRefreshKeysLeaveOutIsAProblem() {
    local(Injected.class)
        .withPropertyValues("gossip.settings.refresh-keys=shop.size")
        .run(context ->
            assertThat(context.getBean(SettingsService.class).problem(new NodeId("shop")))
                .asString()
                .contains("has read shop.limit from")
                .doesNotContain("=none"));
  }

  @Test
  void keysThatRefreshKeysListAreNoProblemWithTheirElementsAndParents() {
    withoutKeys(Shop.asBean())
        .withInitializer(configured(Map.of("shop.tags[0]", "a", "shop.prices.tea", "1")))
        .withPropertyValues(
            "gossip.settings.keys=shop.tags,shop.tags.*,shop.prices.*",
            "gossip.settings.refresh-keys=shop.tags,shop.prices.*")
        .run(context ->
            assertThat(context.getBean(SettingsService.class).problem(new NodeId("shop")))
                .isNull());
  }

  @ParameterizedTest
  @CsvSource({"shop.prices.*, true", "shop.*, true", "shop.prices.tea, false"})
  void mapIsAProblemIfRefreshKeysLeaveOutSomeOfItsAllowedEntries(String keys, boolean isProblem) {
    withoutKeys(Shop.asBean())
        .withInitializer(configured(Map.of("shop.prices.tea", "1")))
        .withPropertyValues(
            "gossip.settings.keys=" + keys, "gossip.settings.refresh-keys=shop.prices.tea")
        .run(context -> {
          Object problem = context.getBean(SettingsService.class).problem(new NodeId("shop"));
          assertThat(String.valueOf(problem).contains("shop.prices")).isEqualTo(isProblem);
        });
  }

  @Test
  void readInARunnerFailsTheStartToo() {
    record Runner() {
      @Bean
      ApplicationRunner runner(Environment environment) {
        return arguments -> environment.getProperty("shop.limit");
      }
    }
    SpringApplicationBuilder application =
        new SpringApplicationBuilder(Runner.class, GossipSettingsAutoConfiguration.class)
            .web(WebApplicationType.NONE)
            .properties("gossip.settings.keys=shop.*");

    assertThatThrownBy(application::run).hasMessageContaining("reads shop.limit");
  }

  @Test
  void handlesFlagsAndLogLevelsNeedNoChangeAndLeaveTheEnvironmentAlone() {
    local()
        .with(binding(Shop.class))
        .withInitializer(
            configured(Map.of("shop.limit", "${pool.size:2}", "feature.sale", "${shop.sale:off}")))
        .run(context -> {
          settings(context)
              .update(
                  Map.of("pool.size", "5", "shop.sale", "on", "logging.level.shop.read", "warn"));
          context.publishEvent(new EnvironmentChangeEvent(Set.of("shop.limit")));

          assertThat(Applications.shop(context, Shop.class).getLimit()).isEqualTo(5);
          assertThat(context.getBean(Client.class).getBooleanValue("sale", false)).isTrue();
          assertThat(context.getBean(SettingsService.class).problem(new NodeId("shop"))).isNull();
          assertThat(context.getEnvironment().getProperty("shop.limit")).isEqualTo("2");
        });
  }

  @Test
  void withNoneAValueReachesNoBeanAndTheOutcomeSaysSo() {
    local(Scoped.class)
        .withPropertyValues("gossip.settings.refresh-keys=none")
        .run(context -> {
          assertThat(set(context, "shop.limit", "no number").notUsing()).containsExactly("local");
          context
              .getBean(org.springframework.cloud.context.scope.refresh.RefreshScope.class)
              .refreshAll();

          assertThat(context.getBean("limit", Supplier.class).get()).isEqualTo(1);
          assertThat(context.getBean(SettingsService.class).problem(new NodeId("shop"))).isNull();
        });
  }
}
