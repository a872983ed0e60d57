package io.gossip.spring.flag;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.ErrorCode;
import dev.openfeature.sdk.ImmutableContext;
import dev.openfeature.sdk.OpenFeatureAPI;
import dev.openfeature.sdk.Value;
import io.gossip.spring.autoconfigure.GossipFlagsAutoConfiguration;
import io.gossip.spring.settings.SettingsChangedEvent;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.core.env.MapPropertySource;

class FlagsTest {

  private final Map<String, Object> changed = new ConcurrentHashMap<>();
  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(GossipFlagsAutoConfiguration.class))
          .withInitializer(context ->
              context
                  .getEnvironment()
                  .getPropertySources()
                  .addFirst(new MapPropertySource("changed", changed)))
          .withPropertyValues(
              "gossip.enabled=false",
              "feature.gift=on",
              "feature.limit=12",
              "feature.large=9007199254740993",
              "feature.rate=0.5",
              "feature.quarter=25%",
              "feature.box.zip=007",
              "feature.box.open=true",
              "feature.box.sizes[0]=1",
              "feature.box.sizes[1]=2.5",
              "feature.box.sizes[2]=2.50");

  @Test
  void readsEachType() {
    withClient(flags -> {
      assertThat(flags.getBooleanDetails("gift", false))
          .extracting("value", "variant", "reason", "errorCode")
          .containsExactly(true, "on", "STATIC", null);
      assertThat(flags.getStringValue("quarter", "")).isEqualTo("25%");
      assertThat(flags.getIntegerValue("limit", 0)).isEqualTo(12);
      assertThat(flags.getLongValue("large", 0L)).isEqualTo(9007199254740993L);
      assertThat(flags.getDoubleValue("rate", 0.0)).isEqualTo(0.5);
      assertThat(flags.getObjectValue("box", new Value()).asStructure().asObjectMap())
          .isEqualTo(Map.of("zip", "007", "open", true, "sizes", List.of(1, 2.5, "2.50")));
      assertThat(flags.getObjectValue("box.sizes", new Value()).asList()).hasSize(3);
    });
  }

  @Test
  void errorsReturnTheDefaultWithTheirCode() {
    withClient(flags -> {
      assertThat(flags.getBooleanDetails("none", true))
          .extracting("value", "reason", "errorCode")
          .containsExactly(true, "ERROR", ErrorCode.FLAG_NOT_FOUND);
      assertThat(flags.getObjectDetails("", new Value()).getErrorCode())
          .isEqualTo(ErrorCode.FLAG_NOT_FOUND);
      assertThat(
              List.of(
                  flags.getBooleanDetails("limit", false),
                  flags.getIntegerDetails("rate", 0),
                  flags.getIntegerDetails("large", 0),
                  flags.getDoubleDetails("gift", 0.0),
                  flags.getStringDetails("box", ""),
                  flags.getObjectDetails("gift", new Value())))
          .extracting("errorCode")
          .containsOnly(ErrorCode.TYPE_MISMATCH);
      assertThat(flags.getBooleanDetails("quarter", false).getErrorCode())
          .isEqualTo(ErrorCode.TARGETING_KEY_MISSING);
      for (String wrong : List.of("101%", "-1%", "0,5%", "%", "0.00001%")) {
        changed.put("feature.quarter", wrong);
        assertThat(flags.getBooleanDetails("quarter", false).getErrorCode())
            .isEqualTo(ErrorCode.PARSE_ERROR);
      }
    });
  }

  @Test
  void onlyAPercentageBetweenNoneAndAllNeedsATargetingKey() {
    withClient(flags -> {
      assertThat(flags.getBooleanDetails("quarter", false, new ImmutableContext("ada")).getReason())
          .isEqualTo("SPLIT");
      changed.put("feature.quarter", "100%");
      assertThat(flags.getBooleanValue("quarter", false)).isTrue();
      changed.put("feature.quarter", "0 %");
      assertThat(flags.getBooleanValue("quarter", true)).isFalse();
    });
  }

  @Test
  void bucketsAreTheSameInEveryVersion() {
    assertThat(Percentage.bucket("new-checkout", "ada")).isEqualTo(276_932);
    assertThat(Percentage.bucket("new-checkout", "Jürgen")).isEqualTo(861_092);
    assertThat(Percentage.bucket("gift", "ada")).isEqualTo(211_442);
    assertThat(Percentage.bucket("gift", "42")).isEqualTo(561_183);
  }

  @Test
  void percentagesAreIndependentAndRaisingOneOnlyAddsKeys() {
    Set<Integer> quarter = included("one", "25%");

    assertThat(quarter).hasSizeBetween(2_370, 2_630);
    assertThat(included("one", "0.5%")).hasSizeBetween(30, 70).allMatch(quarter::contains);
    assertThat(included("other", "25%").stream().filter(quarter::contains))
        .hasSizeBetween(550, 700);
  }

  @Test
  void handlersAreToldOnceWhichFlagsHaveChanged() {
    List<List<String>> told = new CopyOnWriteArrayList<>();
    runner.run(context -> {
      context
          .getBean(Client.class)
          .onProviderConfigurationChanged(event -> told.add(event.getFlagsChanged()));
      changed.putAll(Map.of("feature.gift", "off", "feature.limit", "12", "feature.box.zip", "1"));
      context.publishEvent(new EnvironmentChangeEvent(changed.keySet()));
      context.publishEvent(new EnvironmentChangeEvent(changed.keySet()));
      await().until(() -> !told.isEmpty());
      changed.remove("feature.gift");
      context.publishEvent(new SettingsChangedEvent(Set.of("feature.gift")));
      await().until(() -> told.size() > 1);
    });
    assertThat(told).containsExactly(List.of("box", "box.zip", "gift"), List.of("gift"));
  }

  @Test
  void handlersAreToldOfAFlagThatChangesThroughAPlaceholder() {
    List<List<String>> told = new CopyOnWriteArrayList<>();
    runner
        .withPropertyValues("feature.sale=${shop.sale:off}")
        .run(context -> {
          context
              .getBean(Client.class)
              .onProviderConfigurationChanged(event -> told.add(event.getFlagsChanged()));
          changed.put("shop.sale", "on");
          context.publishEvent(new SettingsChangedEvent(Set.of("shop.sale")));
          await().until(() -> !told.isEmpty());
        });
    assertThat(told).containsExactly(List.of("sale"));
  }

  @Test
  void contextsDisturbNeitherEachOtherNorTheGlobalInstance() {
    withClient(flags -> {
      runner
          .withPropertyValues("feature.limit=3")
          .run(other ->
              assertThat(other.getBean(Client.class).getIntegerValue("limit", 0)).isEqualTo(3));
      assertThat(flags.getIntegerValue("limit", 0)).isEqualTo(12);
      assertThat(OpenFeatureAPI.getInstance().getProvider())
          .isNotInstanceOf(GossipFlagProvider.class);
    });
  }

  @Test
  void applicationWithItsOwnInstanceGetsOnlyTheProvider() {
    runner
        .withBean(OpenFeatureAPI.class, OpenFeatureAPI::createIsolated)
        .run(context ->
            assertThat(context)
                .hasSingleBean(OpenFeatureAPI.class)
                .hasSingleBean(GossipFlagProvider.class)
                .doesNotHaveBean(Client.class));
  }

  @Test
  void applicationStartsWithoutTheSdk() {
    runner
        .withClassLoader(new FilteredClassLoader("dev.openfeature"))
        .run(context -> assertThat(context).doesNotHaveBean(GossipFlagProvider.class));
  }

  private void withClient(Consumer<Client> test) {
    runner.run(context -> test.accept(context.getBean(Client.class)));
  }

  private static Set<Integer> included(String flag, String text) {
    Percentage share = Objects.requireNonNull(Percentage.parse(text));
    return IntStream.range(0, 10_000)
        .filter(user -> share.includes(flag, "user-" + user))
        .boxed()
        .collect(Collectors.toSet());
  }
}
