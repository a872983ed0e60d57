package io.gossip.spring.settings.binding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SettingKeysTest {

  private final SettingKeys keys =
      new SettingKeys(List.of("feature.*", "shop.max-items", "gossip-key", "spring-sale.*"));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "feature.a",
        "feature.a.b",
        "feature.hosts[0]",
        "shop.maxItems",
        "SHOP.MAX_ITEMS",
        "spring-sale.on"
      })
  void listedPropertyIsAllowedInEachSpelling(String key) {
    assertThat(keys.whyRefused(key, "5$ for {C#}")).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"feature", "features.a", "shop.max-items.more", "shop.max", "FEATURE_A"})
  void otherPropertiesAreRefused(String key) {
    assertThat(keys.whyRefused(key, "1")).contains(key, "gossip.settings.keys");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "spring.main",
        "Spring",
        "s-p_ring.main",
        "spring[main]",
        "MANAGEMENT.server",
        "gossip.settings.keys",
        "GOSSIP_KEY"
      })
  void reservedPropertyCanBeNeitherListedNorSet(String key) {
    assertThat(keys.whyRefused(key, "1")).contains("cannot be set from outside");
    assertThatThrownBy(() -> new SettingKeys(List.of(key))).hasMessageContaining("must not name");
    assertThatThrownBy(() -> new SettingKeys(List.of(key + ".*")))
        .hasMessageContaining("must not name");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "*",
        ".*",
        "spr*",
        ".spring.a",
        "[spring].a",
        "spr!ing.a",
        "feature..a",
        "feature.${a}",
        "feature.a\n"
      })
  void malformedNameCanBeNeitherListedNorSet(String key) {
    assertThat(keys.whyRefused(key, "1")).contains("not valid");
    assertThatThrownBy(() -> new SettingKeys(List.of(key)))
        .hasMessageContaining("gossip.settings.keys must list");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a ${db.password}", "#{1 + 1}", "{cipher}00ff"})
  void valueThatSpringWouldEvaluateIsRefusedAndNotShown(String value) {
    assertThat(keys.whyRefused("feature.a", value)).contains("evaluate").doesNotContain(value);
  }

  @Test
  void missingValueAndVeryLongNameAreRefused() {
    assertThat(keys.whyRefused("feature.a", null)).contains("no value");
    assertThat(keys.whyRefused("feature" + ".a".repeat(50_000), "1")).contains("256");
  }
}
