package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.binding;
import static io.gossip.spring.settings.Applications.configured;
import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IgnoredValuesTest {

  @ParameterizedTest
  @CsvSource({"shop.prices, tea", "shop.regions.north, port"})
  void valueAtTheKeyOfAConfiguredMapOrObjectIsRefused(String key, String part) {
    local()
        .with(binding(Shop.class))
        .withInitializer(configured(Map.of(key + "." + part, "1")))
        .run(context -> {
          assertThatThrownBy(() -> set(context, key, "{\"a\": 2}"))
              .hasMessageContaining("its own key");
          assertThat(set(context, key + "." + part, "2").applied()).isOne();
        });
  }
}
