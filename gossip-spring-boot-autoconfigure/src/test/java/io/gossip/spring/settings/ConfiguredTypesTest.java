package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.binding;
import static io.gossip.spring.settings.Applications.configured;
import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.member;
import static io.gossip.spring.settings.Applications.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class ConfiguredTypesTest {

  private static final Map<String, Object> YAML =
      Map.of(
          "shop.extras.count",
          1,
          "shop.extras.open",
          true,
          "shop.extras.tax.rate",
          0.5,
          "shop.extras.code",
          "7");

  @Test
  void entriesOfAMapOfObjectsKeepTheirTypesAlsoAfterARestart(@TempDir Path folder) {
    ApplicationContextRunner stored =
        member("shop")
            .with(binding(Shop.class))
            .withInitializer(configured(YAML))
            .withPropertyValues("gossip.settings.file=" + folder.resolve("file"));
    Map<String, Object> expected =
        Map.of("count", 2, "open", false, "tax", Map.of("rate", 1.0), "code", "8", "new", "007");
    stored.run(context -> {
      Map.of("count", "2", "open", "off", "tax.rate", "1", "code", "8", "new", "007")
          .forEach((key, value) -> set(context, "shop.extras." + key, value));
      assertThat(Applications.shop(context, Shop.class).getExtras()).isEqualTo(expected);
    });
    stored.run(context ->
        assertThat(Applications.shop(context, Shop.class).getExtras()).isEqualTo(expected));
  }

  @ParameterizedTest
  @CsvSource({
    "count, 6OO, Integer",
    "count, '', Integer",
    "open, flase, Boolean",
    "tax.rate, x, Double"
  })
  void valueOfAnotherTypeIsRefused(String key, String value, String type) {
    local()
        .with(binding(Shop.class))
        .withInitializer(configured(YAML))
        .run(context ->
            assertThatThrownBy(() -> set(context, "shop.extras." + key, value))
                .hasMessageContaining("needs a value of type " + type));
  }
}
