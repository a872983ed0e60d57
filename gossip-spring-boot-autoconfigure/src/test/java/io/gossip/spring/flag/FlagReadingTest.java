package io.gossip.spring.flag;

import static org.assertj.core.api.Assertions.assertThat;

import dev.openfeature.sdk.ErrorCode;
import dev.openfeature.sdk.ImmutableContext;
import dev.openfeature.sdk.Value;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

/** Flags read what beans read, also where a setting lies above the configuration. */
class FlagReadingTest {

  private final MockEnvironment environment = new MockEnvironment();
  private final GossipFlagProvider flags = new GossipFlagProvider(environment);

  @ParameterizedTest
  @CsvSource({
    "feature.zones, 'a, b'",
    "feature.zones, a",
    "feature.zones, ''",
    "feature.zones[0], a"
  })
  void settingReplacesAConfiguredListAsForBeans(String key, String value) {
    environment.withProperty("feature.zones[0]", "x").withProperty("feature.zones[1]", "y");
    set(key, value);

    assertThat(object("zones").asList())
        .map(Value::asString)
        .isEqualTo(
            Binder.get(environment).bind("feature.zones", Bindable.listOf(String.class)).get());
  }

  @Test
  void singleElementReplacesAListThatIsConfiguredWithCommas() {
    environment.setProperty("feature.zones", "x,y");
    set("feature.zones", "a");

    assertThat(object("zones").asList()).containsExactly(new Value("a"));
  }

  @Test
  void partOfAMapKeepsTheRest() {
    environment
        .withProperty("feature.box.title", "Tea, hot")
        .withProperty("feature.box.zones[0]", "x");
    set("feature.box.zones", "a,b");

    assertThat(fields("box")).isEqualTo(Map.of("title", "Tea, hot", "zones", List.of("a", "b")));
  }

  @Test
  void keysOfAMapAreThoseThatBeansGet() {
    environment
        .withProperty("feature.box.sku-12-3", "a")
        .withProperty("feature.box.sku-1-23", "b")
        .withProperty("feature.box[a.b/c]", "c")
        .withProperty("feature.box.max-size", "d");
    set("feature.box.maxSize", "e");

    assertThat(fields("box"))
        .containsEntry("sku-1-23", "b")
        .isEqualTo(
            Binder.get(environment)
                .bind("feature.box", Bindable.mapOf(String.class, String.class))
                .get());
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.10", "01.5", "+1.5", "1.5e3", "0.12345678901234567890123"})
  void textThatANumberWouldChangeStaysText(String text) {
    environment.setProperty("feature.box.rate", "0.0001");
    set("feature.box.version", text);

    assertThat(fields("box")).isEqualTo(Map.of("version", text, "rate", 0.0001));
  }

  @ParameterizedTest
  @ValueSource(strings = {"new-checkout", "newCheckout", "new_checkout"})
  void percentageHasTheUsersOfTheStoredKeyUnderAnySpelling(String stored) {
    environment.setProperty("feature.new-checkout", "off");
    set("feature." + stored, "25%");

    assertUsersAreThoseOf(stored);
  }

  @Test
  void percentageFromAnEnvironmentVariableHasTheUsersOfTheNameWithHyphens() {
    environment
        .getPropertySources()
        .addFirst(
            new SystemEnvironmentPropertySource(
                "systemEnvironment", Map.of("FEATURE_NEW_CHECKOUT", "25%")));

    assertUsersAreThoseOf("new-checkout");
  }

  @ParameterizedTest
  @CsvSource({"off, false", "NO, false", "0%, false", "on, true", "25%, true"})
  void booleanOfAnObjectStaysOneHoweverItIsWritten(String text, boolean expected) {
    environment.withProperty("feature.box.dark", "true").withProperty("feature.box.country", "no");
    set("feature.box.dark", text);

    assertThat(fields("box")).isEqualTo(Map.of("dark", expected, "country", "no"));
  }

  @Test
  void percentageForABooleanOfAnObjectHasTheUsersOfItsOwnFlag() {
    environment.setProperty("feature.box.dark", "false");
    set("feature.box.dark", "50%");

    for (int id = 0; id < 20; id++) {
      ImmutableContext user = new ImmutableContext("user-" + id);
      assertThat(
              flags
                  .getObjectEvaluation("box", new Value(), user)
                  .getValue()
                  .asStructure()
                  .asObjectMap())
          .containsEntry("dark", flags.getBooleanEvaluation("box.dark", false, user).getValue());
    }
  }

  @Test
  void textThatReplacesANumberOfYamlIsANumber() {
    environment.withProperty("feature.box.price", 1.5).withProperty("feature.box.version", "1.9");
    set("feature.box.price", "2.50");
    assertThat(fields("box")).containsEntry("price", 2.5);

    set("feature.box.version", "1.10");
    assertThat(fields("box")).containsEntry("version", "1.10");
  }

  @Test
  void namesInAnotherScriptStayApart() {
    set("feature.a-茶", "on");

    assertThat(flags.getBooleanEvaluation("a-茶", false, null).getValue()).isTrue();
    assertThat(flags.getBooleanEvaluation("a-水", false, null).getErrorCode())
        .isEqualTo(ErrorCode.FLAG_NOT_FOUND);
  }

  private void assertUsersAreThoseOf(String stored) {
    List<String> users = IntStream.range(0, 50).mapToObj(user -> "user-" + user).toList();
    for (String asked : List.of("new-checkout", "newCheckout", "new_checkout")) {
      assertThat(users)
          .as(asked)
          .filteredOn(user ->
              flags.getBooleanEvaluation(asked, false, new ImmutableContext(user)).getValue())
          .isEqualTo(
              users.stream().filter(user -> Percentage.bucket(stored, user) < 250_000).toList());
    }
  }

  @Test
  void objectWithALargeIntegerCanBeReadAsAMap() {
    environment.setProperty("feature.box.sale.ends[0]", "1798000000000");

    assertThat(fields("box"))
        .isEqualTo(Map.of("sale", Map.of("ends", List.of(1_798_000_000_000L))));
  }

  private void set(String key, String value) {
    environment
        .getPropertySources()
        .addFirst(new MapPropertySource("settings", Map.of(key, value)));
    ConfigurationPropertySources.attach(environment);
  }

  private Value object(String key) {
    return flags.getObjectEvaluation(key, new Value(), null).getValue();
  }

  private Map<String, Object> fields(String key) {
    return object(key).asStructure().asObjectMap();
  }
}
