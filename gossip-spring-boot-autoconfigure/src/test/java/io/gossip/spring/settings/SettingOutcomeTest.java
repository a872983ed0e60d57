package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.binding;
import static io.gossip.spring.settings.Applications.configured;
import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.member;
import static io.gossip.spring.settings.Applications.set;
import static io.gossip.spring.settings.Applications.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.ImmutableContext;
import io.gossip.Settings;
import io.gossip.setting.Setting;
import io.gossip.spring.Cluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;

class SettingOutcomeTest {

  @Test
  void flagAcceptsOnlyValuesOfItsKind() {
    local()
        .withInitializer(
            configured(
                Map.of("feature.payments", true, "feature.limit", 5, "feature.theme", "dark")))
        .run(context -> {
          ClusterSettings settings = settings(context);
          Map<String, @Nullable String> good =
              new HashMap<>(
                  Map.of(
                      "feature.payments",
                      "off",
                      "feature.banner",
                      "25%",
                      "feature.limit",
                      "6",
                      "feature.theme",
                      "off"));
          settings.update(good);
          for (String wrong : List.of("flase", "0", "150%", "2,5%", "")) {
            assertThatThrownBy(() -> settings.set("feature.payments", wrong))
                .hasMessageContaining("percentage");
            assertThatThrownBy(() -> settings.set("feature.banner", wrong))
                .hasMessageContaining("delete it first");
          }
          assertThatThrownBy(() -> settings.set("feature.limit", "6OO"))
              .hasMessageContaining("a number");
          assertThat(settings.values()).isEqualTo(good);
          assertThat(set(context, "feature.theme", "light").applied()).isOne();
        });
  }

  @Test
  void onlyAKeyThatHasGoneIntoAnObjectOrAFlagIsApplied() {
    local()
        .with(binding(Shop.class))
        .run(context -> {
          assertThat(set(context, "shop.limt", "1").warning()).contains("check its spelling");
          assertThat(set(context, "shop.hours.form", "1").notUsing()).containsExactly("local");
          assertThat(set(context, "shop.hours.from", "1").applied()).isOne();
          assertThat(set(context, "shop.regions.eu.host", "a").applied()).isOne();
          assertThat(set(context, "shop.regions.eu.prot", "1").notUsing()).containsExactly("local");
          assertThat(set(context, "shop.tags", "a,b").applied()).isOne();
          assertThat(set(context, "shop.prices[a b]", "1").applied()).isOne();
          assertThat(set(context, "feature.payments", "off").notUsing()).containsExactly("local");

          context.getBean(Client.class).getBooleanValue("payments", true);

          assertThat(settings(context).outcome("feature.PAYMENTS").applied()).isOne();
        });
  }

  @Test
  void levelOutlastsARefreshAndEndsWithItsSetting() {
    local()
        .withInitializer(configured(Map.of("logging.level.shop.kept", "warn")))
        .run(context -> {
          Logger logger = LoggerFactory.getLogger("shop.kept");
          assertThatThrownBy(() -> set(context, "logging.level.shop.kept", "loud"))
              .hasMessageContaining("a log level");
          set(context, "logging.level.shop.kept", "trace");

          context.publishEvent(new EnvironmentChangeEvent(Set.of()));
          assertThat(logger.isTraceEnabled()).isTrue();

          settings(context).remove("logging.level.shop.kept");
          assertThat(logger.isInfoEnabled()).isFalse();
        });
  }

  @Test
  void deletionOfAKeyThatIsOnlyConfiguredIsPointedOut() {
    member("shop")
        .with(binding(Shop.class))
        .withInitializer(configured(Map.of("shop.limit", 3)))
        .run(context -> {
          var endpoint = Applications.endpoint(context);
          assertThat(endpoint.removeByParameter("shop.limit", SecurityContext.NONE).getBody())
              .extracting("outcome.warning")
              .asString()
              .contains("was not set");
          endpoint.set("shop.limit", "5", SecurityContext.NONE);
          assertThat(endpoint.removeByParameter("shop.limit", SecurityContext.NONE).getBody())
              .extracting("outcome.warning")
              .isNull();
        });
  }

  @ParameterizedTest
  @CsvSource({
    "org:create, feature.org:create, feature.org-create",
    "org:create, feature.org:create, feature[org:create]",
    "shop/cart, feature[shop/cart], feature[shop/cart]"
  })
  void flagWithOtherCharactersInItsNameIsSwitched(String flag, String inFile, String key) {
    local()
        .withInitializer(configured(Map.of(inFile, true)))
        .run(context -> {
          Client flags = context.getBean(Client.class);
          assertThat(flags.getBooleanValue(flag, false)).isTrue();
          assertThatThrownBy(() -> set(context, key, "flase")).hasMessageContaining("percentage");
          assertThat(set(context, key, "off").applied()).isOne();
          assertThat(flags.getBooleanValue(flag, true)).isFalse();
        });
  }

  @Test
  void logLevelThatWasResetIsNotAppliedUntilItIsSetAgain() {
    String key = "logging.level.shop.reloaded";
    local()
        .run(context -> {
          set(context, key, "trace");
          LoggingSystem.get(getClass().getClassLoader()).setLogLevel("shop.reloaded", null);
          assertThat(settings(context).outcome(key).complete()).isFalse();

          assertThat(set(context, key, "trace").complete()).isTrue();
          assertThat(LoggerFactory.getLogger("shop.reloaded").isTraceEnabled()).isTrue();
        });
  }

  @Test
  void loggerThatDiffersOnlyInCaseDoesNotChangeTheOther() {
    local()
        .run(context -> {
          set(context, "logging.level.shop.till", "error");
          assertThatThrownBy(() -> set(context, "logging.level.shop.Till", "trace"))
              .hasMessageContaining("logging.level[shop.Till]");

          set(context, "logging.level[shop.Till]", "trace");
          assertThat(LoggerFactory.getLogger("shop.Till").isTraceEnabled()).isTrue();
          assertThat(LoggerFactory.getLogger("shop.till").isWarnEnabled()).isFalse();
        });
  }

  @Test
  void writerLearnsWhoRefusesAndTheLastGoodValueSurvivesARestart() {
    member("admin")
        .run(admin -> {
          ClusterSettings writer = settings(admin);
          GossipSettingsEndpoint endpoint = Applications.endpoint(admin);
          assertThat(endpoint.settings(SecurityContext.NONE).fetched()).isFalse();
          ApplicationContextRunner shops =
              member("shop")
                  .with(binding(Shop.class))
                  .withPropertyValues(
                      "gossip.seeds=127.0.0.1:" + Cluster.port(admin),
                      "gossip.settings.startup-timeout=30s");
          shops.run(shop -> {
            writer.set("shop.limit", "500");
            assertThat(writer.awaitApplied("shop.limit", "500", null, Cluster.PATIENCE))
                .returns(true, SettingOutcome::complete)
                .returns(1, SettingOutcome::applied)
                .returns(List.of("admin"), SettingOutcome::notUsing);
            assertThat(writer.awaitApplied("shop.limit", "500", "none", Duration.ZERO).complete())
                .isFalse();
            writer.set("shop.limit", "6OO");
            assertThat(writer.awaitApplied("shop.limit", "6OO", null, Cluster.PATIENCE).refused())
                .isEqualTo(Map.of("shop", "shop.limit needs a value of type int"));
            assertThat(Applications.shop(shop, Shop.class).getLimit()).isEqualTo(500);
            await()
                .atMost(Cluster.PATIENCE)
                .until(() ->
                    Cluster.node(admin).settings().values().containsValue("500")
                        && endpoint.settings(SecurityContext.NONE).fetched());
          });
          shops.run(
              shop -> assertThat(Applications.shop(shop, Shop.class).getLimit()).isEqualTo(500));
          assertThat(endpoint.settings(SecurityContext.NONE).settings()).hasSize(1);
          writer.remove("shop.limit");
          assertThat(Cluster.node(admin).settings().values()).isEmpty();
        });
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void lastHolderNamesTheKeysThatEndWithIt(CapturedOutput output) {
    member("shop").run(context -> settings(context).set("shop.limit", "5"));
    assertThat(output).contains("they end with this node: [shop.limit]");
  }

  @Test
  void flagIsStoredAsConfiguredSoThatAPercentageKeepsItsUsers() {
    local()
        .withInitializer(configured(Map.of("feature.new-checkout", "25%")))
        .run(context -> {
          settings(context).set("feature.newCheckout", "50%");
          assertThat(settings(context).values()).containsOnlyKeys("feature.new-checkout");
        });
  }

  @Test
  void initialValueYieldsToADeletionInAnotherSpelling() {
    member("shop")
        .run(context -> {
          Cluster.node(context).settings().fill(Map.of("shop.maxItems", "1"));
          Cluster.node(context).settings().remove("shop.max-items");
          settings(context).set("shop.other", "1");
          assertThat(settings(context).values()).containsOnlyKeys("shop.other");
        });
  }

  @Test
  void writerKeepsTheLastGoodValueForOthersAcrossTwoWrongOnes() {
    Settings table = new LocalSettings();
    LastGoodValues values = new LastGoodValues();
    for (String previous : List.of("500", "6OO")) {
      values.keepForOthers(
          table, "shop.limit", new Setting("shop.limit", previous, 1, "admin", ""));
      values.read(table.entries());
    }
    assertThat(values.find("shop.limit")).isEqualTo("500");
  }

  @Test
  void percentageIsNotAppliedWhileNoCallerPassesATargetingKey() {
    Applications.local()
        .run(context -> {
          Client flags = context.getBean(Client.class);
          flags.getBooleanValue("beta", false);

          assertThat(Applications.set(context, "feature.beta", "100%").applied()).isOne();
          assertThat(Applications.set(context, "feature.beta", "25%").refused().values())
              .singleElement()
              .asString()
              .contains("targeting key");

          flags.getBooleanValue("beta", false, new ImmutableContext("ada"));
          flags.getBooleanValue("beta", false);
          assertThat(Applications.settings(context).outcome("feature.beta").applied()).isOne();
        });
  }

  @Test
  void newFlagThatItsCallersCannotReadIsNotApplied() {
    Applications.local()
        .run(context -> {
          Applications.set(context, "feature.beta", "ture");
          context.getBean(Client.class).getBooleanValue("beta", false);

          assertThat(Applications.settings(context).outcome("feature.beta").refused().values())
              .singleElement()
              .asString()
              .contains("set true, false");
          assertThat(Applications.set(context, "feature.beta", "on").applied()).isOne();
        });
  }
}
