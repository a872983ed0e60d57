package io.gossip.spring.flag;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.ErrorCode;
import dev.openfeature.sdk.FlagEvaluationDetails;
import dev.openfeature.sdk.ImmutableStructure;
import dev.openfeature.sdk.OpenFeatureAPI;
import dev.openfeature.sdk.ProviderState;
import dev.openfeature.sdk.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.mock.env.MockEnvironment;

/**
 * The kinds of cases in OpenFeature's specification that a flag without variants and rules can
 * meet.
 */
class OpenFeatureCasesTest {

  private static final String FLAGS =
      """
      feature:
        full: {switch: true, text: green, count: 12, rate: 0.25, object: {open: true, size: 3}}
        zero: {switch: false, text: "", count: 0, rate: 0.0, object: "{}", list: []}
        wrong: {switch: green, text: [a], count: true, rate: true, object: true}
      """;
  private static final Value FALLBACK = new Value("fallback");

  private final OpenFeatureAPI api = OpenFeatureAPI.createIsolated();
  private final Client flags = api.getClient();

  @BeforeEach
  void start() throws IOException {
    MockEnvironment environment = new MockEnvironment();
    new YamlPropertySourceLoader()
        .load("flags", new ByteArrayResource(FLAGS.getBytes(StandardCharsets.UTF_8)))
        .forEach(environment.getPropertySources()::addFirst);
    api.setProviderAndWait(new GossipFlagProvider(environment));
  }

  @AfterEach
  void stop() {
    api.shutdown();
  }

  @Test
  void detailsHaveKeyValueVariantAndReason() {
    assertThat(flags.getProviderState()).isEqualTo(ProviderState.READY);
    assertThat(eachType("full"))
        .allMatch(details -> details.getFlagMetadata().isEmpty())
        .extracting("flagKey", "value", "variant", "reason")
        .containsExactly(
            tuple("full.switch", true, "on", "STATIC"),
            tuple("full.text", "green", "green", "STATIC"),
            tuple("full.count", 12, "12", "STATIC"),
            tuple("full.rate", 0.25, "0.25", "STATIC"),
            tuple(
                "full.object",
                object(Map.of("open", new Value(true), "size", new Value(3))),
                null,
                "STATIC"));
  }

  @Test
  void emptyValuesAreValues() {
    assertThat(eachType("zero"))
        .allMatch(details -> "STATIC".equals(details.getReason()))
        .extracting("value")
        .containsExactly(false, "", 0, 0.0, object(Map.of()));
    assertThat(flags.getObjectValue("zero.list", FALLBACK).asList()).isEmpty();
  }

  @Test
  void missingFlagOfEachTypeGivesTheDefault() {
    assertDefaults("none", ErrorCode.FLAG_NOT_FOUND);
  }

  @Test
  void valueOfAnotherTypeGivesTheDefault() {
    assertDefaults("wrong", ErrorCode.TYPE_MISMATCH);
  }

  private void assertDefaults(String group, ErrorCode code) {
    assertThat(eachType(group))
        .allMatch(details -> details.getErrorCode() == code && "ERROR".equals(details.getReason()))
        .extracting("value")
        .containsExactly(true, "fallback", -1, -1.0, FALLBACK);
  }

  private List<FlagEvaluationDetails<?>> eachType(String group) {
    return List.of(
        flags.getBooleanDetails(group + ".switch", true),
        flags.getStringDetails(group + ".text", "fallback"),
        flags.getIntegerDetails(group + ".count", -1),
        flags.getDoubleDetails(group + ".rate", -1.0),
        flags.getObjectDetails(group + ".object", FALLBACK));
  }

  private static Value object(Map<String, Value> fields) {
    return new Value(new ImmutableStructure(fields));
  }
}
