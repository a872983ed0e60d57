package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.binding;
import static io.gossip.spring.settings.Applications.member;
import static io.gossip.spring.settings.Applications.set;
import static io.gossip.spring.settings.Applications.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.openfeature.sdk.Client;
import io.gossip.spring.Cluster;
import io.gossip.spring.autoconfigure.GossipSeedTableAutoConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.util.Assert;

/** What members do while the cluster holds a value that they refuse. */
class RefusedValuesTest {

  private static final String REFRESH = "gossip.settings.refresh-keys=shop.*";

  @Test
  void newcomerWhoseCallbackRefusesAValueGetsTheLastGoodOne() {
    record Zone(@DefaultValue("UTC") String zone) {}
    var zones =
        Applications.subscribing(
            Zone.class, now -> assertThat(ZoneId.of(now.zone()).getRules()).isNotNull());
    member("first")
        .with(zones)
        .run(first -> {
          set(first, "shop.zone", "Europe/Berlin");
          set(first, "shop.zone", "Europe/Berln");
          newcomer(first, "shop.zone")
              .with(zones)
              .run(second -> {
                assertThat(Applications.shop(second, Zone.class).zone()).isEqualTo("Europe/Berlin");
                assertThat(settings(second).outcome("shop.zone").refused()).containsKey("second");
              });
        });
  }

  @Test
  void valuesThatAreValidOnlyTogetherStayBesideARefusedOne() {
    record Box(int depth, int width) {
      @SuppressWarnings("UnusedMethod") // Spring calls it
      Box {
        Assert.isTrue(depth == width, "square");
      }
    }
    member("first")
        .with(binding(Box.class))
        .run(first -> {
          settings(first).update(Map.of("shop.depth", "2", "shop.width", "2"));
          Cluster.node(first).settings().set("shop.width", "3O");
          newcomer(first, "shop.width")
              .with(binding(Box.class))
              .run(second ->
                  assertThat(settings(second).values())
                      .isEqualTo(settings(first).values())
                      .isEqualTo(Map.of("shop.depth", "2", "shop.width", "2")));
        });
  }

  @Test
  void recordOfANewVersionStartsWithTheValueThatTheOldOneRefused(@TempDir Path folder) {
    @ConfigurationProperties("shop")
    record Old(int limit) {}
    @ConfigurationProperties("shop")
    record Present(double limit) {}
    @EnableConfigurationProperties(Old.class)
    record OldBeans() {}
    @EnableConfigurationProperties(Present.class)
    record PresentBeans() {}
    Path file = folder.resolve("file");
    ApplicationContextRunner stored =
        member("shop").withPropertyValues("gossip.settings.file=" + file, REFRESH);
    stored
        .withUserConfiguration(OldBeans.class)
        .run(old -> {
          settings(old).set("shop.limit", "2");
          Cluster.node(old).settings().set("shop.limit", "2.5");
          await()
              .atMost(Cluster.PATIENCE)
              .until(() -> Files.exists(file) && Files.readString(file).contains("last-good"));
        });

    stored
        .withUserConfiguration(OldBeans.class)
        .run(old -> assertThat(old.getBean(Old.class).limit()).isEqualTo(2));
    stored
        .withUserConfiguration(PresentBeans.class)
        .run(present -> assertThat(present.getBean(Present.class).limit()).isEqualTo(2.5));
  }

  @Test
  void deletionOfAKeyWithoutDefaultIsRefusedAndFailsNoStart(@TempDir Path folder)
      throws IOException {
    record Limit(Integer limit) {
      @SuppressWarnings("UnusedMethod") // Spring calls it
      Limit {
        Objects.requireNonNull(limit);
      }
    }
    Path file =
        Files.writeString(
            folder.resolve("file"), "{\"version\": 1, \"settings\": {\"shop.limit\": 5}}");
    ApplicationContextRunner stored =
        member("shop")
            .with(binding(Limit.class))
            .withPropertyValues("gossip.settings.file=" + file);
    stored.run(context -> {
      assertThatThrownBy(() -> settings(context).remove("shop.limit"))
          .hasMessageContaining("no default");
      Cluster.node(context).settings().remove("shop.limit"); // as a writer without the handle does
      await().atMost(Cluster.PATIENCE).until(() -> Files.readString(file).contains("last-good"));
    });

    stored.run(context -> {
      assertThat(Applications.shop(context, Limit.class).limit()).isEqualTo(5);
      assertThat(settings(context).outcome("shop.limit").refused()).containsKey("shop");
      assertThat(set(context, "shop.limit", "5").applied()).isOne();
    });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void memberThatAStoredValueKeepsFromStartingGetsTheCorrection(
      boolean byTable, @TempDir Path folder) {
    record Beans() {
      @Bean
      ZoneId zone(@Value("${shop.zone:UTC}") String zone) {
        return ZoneId.of(zone);
      }
    }
    UnaryOperator<ApplicationContextRunner> table =
        runner ->
            runner
                .withConfiguration(AutoConfigurations.of(GossipSeedTableAutoConfiguration.class))
                .withPropertyValues(
                    "gossip.seed-table.enabled=" + byTable,
                    "gossip.security.insecure=true",
                    "gossip.seed-table.url=jdbc:h2:mem:"
                        + folder.getFileName()
                        + ";DB_CLOSE_DELAY=-1");
    member("first")
        .with(table)
        .run(first -> {
          ApplicationContextRunner stored =
              member("second", Beans.class)
                  .with(table)
                  .withPropertyValues(
                      REFRESH,
                      "gossip.seeds=" + (byTable ? "" : "127.0.0.1:" + Cluster.port(first)),
                      "gossip.settings.startup-timeout=30s",
                      "gossip.settings.file=" + folder.resolve("file"));
          set(first, "shop.zone", "Europe/Berln");
          stored.run(second -> assertThat(second).hasNotFailed());
          set(first, "shop.zone", "Europe/Berlin");

          stored.run(second -> assertThat(second).hasFailed());

          stored.run(
              second -> assertThat(second.getBean(ZoneId.class)).hasToString("Europe/Berlin"));
        });
  }

  @Test
  void flagAcceptsOnlyWhatTheApplicationCanRead() {
    Applications.local()
        .withInitializer(
            Applications.configured(
                Map.of("feature.page-size", 5, "feature.ratio", 1, "feature.color", "red")))
        .run(context -> {
          Client flags = context.getBean(Client.class);
          flags.getIntegerValue("pageSize", 0);
          flags.getDoubleValue("pageSize", 0.0);
          flags.getDoubleValue("ratio", 0.0);
          flags.getBooleanValue("unset", false);
          flags.getBooleanValue("color", false); // a mistake of the caller

          assertThatThrownBy(() -> set(context, "feature.page-size", "2.5"))
              .hasMessageContaining("whole number");
          assertThatThrownBy(() -> set(context, "feature.page-size", "3000000000"))
              .hasMessageContaining("32 bits");
          assertThatThrownBy(() -> set(context, "feature.unset", "0,5%"))
              .hasMessageContaining("percentage");
          assertThat(set(context, "feature.ratio", "2.5").applied()).isOne();
          assertThat(set(context, "feature.color", "blue").applied()).isOne();
        });
  }

  @Test
  void flagKeepsItsKindThroughAPlaceholder() {
    Applications.local()
        .withInitializer(
            Applications.configured(
                Map.of("feature.sale", "${shop.sale:off}", "feature.gift", "${shop.share:5}%")))
        .run(context -> {
          assertThat(set(context, "shop.sale", "on").applied()).isOne();
          assertThat(set(context, "shop.share", "50").applied()).isOne();

          assertThatThrownBy(() -> set(context, "shop.sale", "flase"))
              .hasMessageContaining("feature.sale");
          assertThatThrownBy(() -> set(context, "shop.share", "150"))
              .hasMessageContaining("feature.gift");
        });
  }

  @Test
  void placeholderIsNotLeftWithoutAValue() {
    record Place(String url) {}
    Applications.local()
        .withInitializer(
            Applications.configured(
                Map.of("cart.url", "${shop.${shop.region:eu}.url}", "shop.eu.url", "a")))
        .run(context -> {
          SettingsHandle<Place> place = settings(context).bind("cart", Place.class);
          assertThatThrownBy(() -> set(context, "shop.region", "us"))
              .hasMessageContaining("no property has that name");

          settings(context).update(Map.of("shop.region", "us", "shop.us.url", "b"));

          assertThatThrownBy(() -> settings(context).remove("shop.us.url"))
              .hasMessageContaining("cannot be deleted");
          assertThat(place.get()).isEqualTo(new Place("b"));
        });
  }

  @Test
  void valueThatAnObjectWouldIgnoreIsRefused() {
    @ConfigurationProperties(prefix = "shop", ignoreInvalidFields = true)
    record Server(String host, Integer port) {}
    Applications.local()
        .with(binding(Server.class))
        .withInitializer(Applications.configured(Map.of("shop.port", "wrong")))
        .run(context -> {
          assertThat(set(context, "shop.host", "a").applied()).isOne();
          assertThatThrownBy(() -> set(context, "shop.port", "6OO"))
              .hasMessageContaining("type Integer");
        });
  }

  @Test
  void emptyValueIsRefusedWhereItWouldBeNoValue() {
    record Order(Duration timeout, Integer limit, String note, List<String> tags) {}
    Applications.local()
        .with(binding(Order.class))
        .run(context -> {
          assertThatThrownBy(() -> set(context, "shop.timeout", ""))
              .hasMessageContaining("type Duration");
          assertThatThrownBy(() -> set(context, "shop.limit", ""))
              .hasMessageContaining("type Integer");
          assertThat(set(context, "shop.note", "").refused()).isEmpty();
          assertThat(set(context, "shop.tags", "").refused()).isEmpty();
        });
  }

  @Test
  void newcomerThatHasNotReadAFlagKeepsTheLastGoodWholeNumber() {
    member("first")
        .run(first -> {
          set(first, "feature.size", "5");
          first.getBean(Client.class).getIntegerValue("size", 0);
          Cluster.node(first).settings().set("feature.size", "2.5");

          newcomer(first, "feature.size")
              .run(second ->
                  assertThat(second.getBean(Client.class).getIntegerValue("size", 0)).isEqualTo(5));
        });
  }

  @Test
  void writerThatHasNotReadAFlagGoesBackToTheLastGoodWholeNumber() {
    member("first")
        .run(first -> {
          set(first, "feature.size", "5");
          first.getBean(Client.class).getIntegerValue("size", 0);
          member("second")
              .withPropertyValues(
                  "gossip.seeds=127.0.0.1:" + Cluster.port(first),
                  "gossip.settings.startup-timeout=30s")
              .run(second -> {
                settings(second).set("feature.size", "2.5");

                await()
                    .atMost(Cluster.PATIENCE)
                    .until(() -> "5".equals(settings(second).values().get("feature.size")));
              });
        });
  }

  private static ApplicationContextRunner newcomer(
      ConfigurableApplicationContext first, String refused) {
    Applications.awaitRecord(first, refused);
    return member("second").with(Applications.joining(first));
  }

  @Test
  void objectFlagTakesNoSingleValueInThePlaceOfItsFields() {
    Applications.local()
        .withInitializer(
            Applications.configured(
                Map.of(
                    "feature.beta.enabled",
                    true,
                    "feature.beta.limits.day",
                    5,
                    "feature.other.limit",
                    1)))
        .run(context -> {
          context.getBean(Client.class).getObjectValue("beta", new dev.openfeature.sdk.Value());

          assertThatThrownBy(() -> set(context, "feature.beta", "off"))
              .hasMessageContaining("an object");
          assertThatThrownBy(() -> set(context, "feature.beta.limits", "6"))
              .hasMessageContaining("an object");
          assertThat(set(context, "feature.beta.enabled", "off").applied()).isOne();
          assertThat(set(context, "feature.other", "on").refused()).isEmpty();
        });
  }

  @Test
  void listFlagTakesASingleElementOnlyIfItStaysAList() {
    Applications.local()
        .withInitializer(Applications.configured(Map.of("feature.testers", "")))
        .run(context -> {
          for (String flag : List.of("testers", "users")) {
            set(context, "feature." + flag, "ada,bob");
            context.getBean(Client.class).getObjectValue(flag, new dev.openfeature.sdk.Value());
          }

          assertThat(set(context, "feature.testers", "ada").applied()).isOne();
          assertThatThrownBy(() -> set(context, "feature.users", "ada"))
              .hasMessageContaining("configure the flag as []");
        });
  }

  @ParameterizedTest
  @CsvSource({"true, off, false", "1.99, 2.50, 2.5", "abc, 123, def"})
  void fieldThatIsOnlyASettingKeepsItsTypeInItsObject(String first, String wrong, String good) {
    Applications.local()
        .run(context -> {
          set(context, "feature.sale.part", first);
          context.getBean(Client.class).getObjectValue("sale", new dev.openfeature.sdk.Value());

          assertThatThrownBy(() -> set(context, "feature.sale.part", wrong))
              .hasMessageContaining("another type in its object");
          assertThat(set(context, "feature.sale.part", good).applied()).isOne();
        });
  }

  @Test
  void newMemberThatLacksARequiredKeyHasItAtItsSecondStart(@TempDir Path folder) {
    class Needs {
      @Value("${shop.required}")
      int required;
    }
    Applications.member("first")
        .run(first -> {
          set(first, "shop.required", "5");
          ApplicationContextRunner second =
              Applications.member("second")
                  .withBean(Needs.class, Needs::new)
                  .withPropertyValues(
                      REFRESH,
                      "gossip.seeds=127.0.0.1:" + Cluster.port(first),
                      "gossip.settings.startup-timeout=30s",
                      "gossip.settings.file=" + folder.resolve("file"));

          second.run(context -> assertThat(context).hasFailed());
          second.run(context -> assertThat(context.getBean(Needs.class).required).isEqualTo(5));
        });
  }
}
