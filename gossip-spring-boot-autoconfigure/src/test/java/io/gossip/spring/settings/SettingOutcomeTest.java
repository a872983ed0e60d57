package io.gossip.spring.settings;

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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.actuate.env.EnvironmentEndpoint;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.task.TaskExecutionProperties;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration.RefreshProperties;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.PropertySource;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

class SettingOutcomeTest {
  static class Cart {
    final Shop shop;
    final int firstLimit;

    Cart(Shop shop) {
      this.shop = shop;
      this.firstLimit = limit();
    }

    private int limit() {
      return shop.getLimit();
    }

    List<String> tags() {
      return shop.getTags();
    }
  }

  static class Till {
    @Value("${shop.till:1}")
    int number;
  }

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
  void keyThatNothingReadsIsPointedOut() {
    local(Shop.bean())
        .run(context -> {
          assertThat(set(context, "shop.limt", "1").warning()).contains("check its spelling");
          assertThat(set(context, "feature.paymnts", "off").notUsing()).containsExactly("local");
          assertThat(context.getEnvironment().getProperty("shop.limt")).isEqualTo("1");
          assertThat(settings(context).outcome("shop.LIMT").applied()).isOne();
        });
  }

  @Test
  void whatIsReadOnlyAtTheStartIsNotCountedAsApplied() {
    record Beans() {
      @Bean
      @ConfigurationProperties("pool")
      TaskExecutionProperties tasks() {
        return new TaskExecutionProperties();
      }

      @Bean
      String greeting(Environment environment) {
        return environment.getProperty("shop.greeting", "");
      }
    }
    local(Till.class, Beans.class)
        .run(context -> {
          for (String key : List.of("shop.till", "shop.greeting", "pool.pool.core-size")) {
            assertThat(set(context, key, "2").needRestart().get("local"))
                .as(key)
                .contains("gossip.settings.file");
            settings(context).remove(key);
            assertThat(settings(context).outcome(key).needRestart()).isEmpty();
          }
        });
  }

  @Test
  void singletonThatHasCopiedAValueIsNamed() {
    record Beans() {
      @Bean
      String host(Shop shop) {
        return shop.getRegions().getOrDefault("eu", new Shop.Server()).getHost();
      }
    }
    local(Shop.bean(), Cart.class, Beans.class)
        .withInitializer(configured(Map.of("shop.regions.eu.host", "a")))
        .run(context -> {
          assertThat(set(context, "shop.limit", "8").needRestart().get("local")).contains("Cart");
          assertThat(set(context, "shop.regions.eu.host", "b").needRestart().get("local"))
              .contains("bean host");
          assertThat(set(context, "shop.regions.eu.port", "1").applied()).isOne();
          assertThat(set(context, "shop.tags", "a").applied()).isOne();
          assertThat(context.getBean(Cart.class).tags()).containsExactly("a");
        });
  }

  @Test
  void copyFromTheRefreshScopeThroughAnotherMethodIsNamed() {
    record Beans() {
      @Bean
      @RefreshScope
      @ConfigurationProperties("shop")
      Shop shop() {
        return new Shop();
      }

      @Bean
      Integer most(Shop shop) {
        return shop.doubled();
      }
    }
    local(Beans.class)
        .run(context -> {
          assertThat(set(context, "shop.limit", "8").needRestart().get("local"))
              .contains("bean most");
          assertThat(set(context, "shop.tags", "a").applied()).isOne();
        });
  }

  @Test
  void conditionOfTheApplicationsOwnClassIsNamed() {
    record IsWholesale() implements Condition {
      @Override
      public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
        return context.getEnvironment().getProperty("shop.limit", int.class, 1) > 3;
      }
    }
    record Beans() {
      @Bean
      @Conditional(IsWholesale.class)
      String pallets() {
        return "";
      }
    }
    local(Shop.bean(), Beans.class)
        .run(context -> {
          assertThat(set(context, "shop.limit", "5").needRestart().get("local"))
              .contains("a condition");
          assertThat(set(context, "shop.tags", "a").complete()).isTrue();
        });
  }

  @Test
  void deletionOfAKeyThatIsOnlyConfiguredIsPointedOut() {
    member("shop", Shop.bean())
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
  void valueAtWhichAListenerFailsIsNotApplied() {
    local(Shop.bean())
        .run(context -> {
          context.addApplicationListener(event -> {
            if (event instanceof EnvironmentChangeEvent
                && "8".equals(context.getEnvironment().getProperty("shop.limit"))) {
              throw new IllegalArgumentException("too many");
            }
          });
          assertThat(set(context, "shop.limit", "8").needRestart().get("local"))
              .contains("listener", "IllegalArgumentException");
          assertThat(set(context, "shop.limit", "2").complete()).isTrue();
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
  void placeholderWithAnotherPrefixIsCheckedAndReported() {
    record Beans() {
      @Bean
      static PropertySourcesPlaceholderConfigurer configurer() {
        PropertySourcesPlaceholderConfigurer configurer =
            new PropertySourcesPlaceholderConfigurer();
        configurer.setPlaceholderPrefix("@{");
        return configurer;
      }

      @Bean
      String copy(@Value("@{shop.limit:1}") int limit) {
        return "at most " + limit;
      }
    }
    local(Beans.class)
        .run(context -> {
          assertThatThrownBy(() -> set(context, "shop.limit", "x"))
              .hasMessageContaining("type int");
          assertThat(set(context, "shop.limit", "2").needRestart().get("local"))
              .contains("bean copy");
        });
  }

  @Test
  void conditionThatCannotFollowIsNamed() {
    record Beans() {
      @Bean
      @ConditionalOnProperty("feature.mail")
      String mail() {
        return "";
      }

      @Bean
      @ConditionalOnProperty(
          prefix = "shop",
          name = {"fax", "fax-line"},
          havingValue = "on")
      String fax() {
        return "";
      }
    }
    local(Beans.class)
        .withInitializer(configured(Map.of("feature.mail", true)))
        .run(context -> {
          assertThat(set(context, "feature.mail", "false").needRestart().get("local"))
              .contains("condition");
          assertThat(set(context, "shop.faxLine", "on").complete()).isFalse();
          assertThat(set(context, "feature.mail", "true").complete()).isTrue();
        });
  }

  @Test
  void soIsItIfTheKeysComeFromAFileThatIsReadAfterTheCondition(@TempDir Path files)
      throws IOException {
    @ConditionalOnProperty("feature.mail")
    record Mail() {}
    @PropertySource("${keys-file}")
    record Keys() {}
    Path keys =
        Files.writeString(files.resolve("keys.properties"), "gossip.settings.keys=feature.*");

    Applications.withoutKeys(Mail.class, Keys.class)
        .withPropertyValues("keys-file=" + keys.toUri())
        .run(context ->
            assertThat(set(context, "feature.mail", "true").needRestart().get("local"))
                .contains("condition"));
  }

  @Test
  void writerLearnsWhoRefusesAndTheLastGoodValueSurvivesARestart() {
    member("admin")
        .run(admin -> {
          ClusterSettings writer = settings(admin);
          GossipSettingsEndpoint endpoint = Applications.endpoint(admin);
          assertThat(endpoint.settings(SecurityContext.NONE).fetched()).isFalse();
          ApplicationContextRunner shops =
              member("shop", Shop.bean())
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
            assertThat(shop.getBean(Shop.class).getLimit()).isEqualTo(500);
            await()
                .atMost(Cluster.PATIENCE)
                .until(() ->
                    Cluster.node(admin).settings().values().containsValue("500")
                        && endpoint.settings(SecurityContext.NONE).fetched());
          });
          shops.run(shop -> assertThat(shop.getBean(Shop.class).getLimit()).isEqualTo(500));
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
  void listingAllPropertiesIsNoUseOfAKey() {
    Applications.local()
        .run(context -> {
          Applications.set(context, "shop.typo", "1");

          new ContextRefresher(
              context,
              new org.springframework.cloud.context.scope.refresh.RefreshScope(),
              new RefreshProperties()) {
            @Override
            protected void updateEnvironment() {}
          }.refreshEnvironment();
          EnvironmentEndpoint endpoint =
              new EnvironmentEndpoint(context.getEnvironment(), List.of(), Show.ALWAYS);
          endpoint.environment(null);
          endpoint.environmentEntry("shop.typo");
          assertThat(Applications.settings(context).outcome("shop.typo").notUsing()).hasSize(1);

          assertThat(context.getEnvironment().getProperty("shop.typo")).isEqualTo("1");
          assertThat(Applications.settings(context).outcome("shop.typo").applied()).isOne();
        });
  }

  @Test
  void percentageIsNotAppliedWhileNoCallerPassesATargetingKey() {
    Applications.local()
        .run(context -> {
          Client flags = context.getBean(Client.class);
          flags.getBooleanValue("beta", false);

          assertThat(Applications.set(context, "feature.beta", "100%").applied()).isOne();
          assertThat(Applications.set(context, "feature.beta", "25%").needRestart().values())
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

          assertThat(Applications.settings(context).outcome("feature.beta").needRestart().values())
              .singleElement()
              .asString()
              .contains("set true, false");
          assertThat(Applications.set(context, "feature.beta", "on").applied()).isOne();
        });
  }
}
