package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.configured;
import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.set;
import static io.gossip.spring.settings.Applications.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.DayOfWeek;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.Environment;

class TypedLookUpsTest {

  private final ApplicationContextRunner shop =
      local(Reader.class).withInitializer(configured(Map.of("derived", "${shop.base:1}")));

  @ParameterizedTest
  @CsvSource({
    "open, ture, Boolean",
    "limit, 2x, Integer",
    "limit, '', Integer",
    "base, x, Long",
    "day, MONDY, DayOfWeek"
  })
  void valueThatCodeCouldNotConvertIsRefusedBeforeTheFirstRead(
      String key, String value, String type) {
    shop.run(context ->
        assertThatThrownBy(() -> set(context, "shop." + key, value))
            .hasMessageContaining("needs a value of type " + type));
  }

  @Test
  void goodValuesApplyAndOnlyARequiredOneCannotBeDeleted() {
    shop.run(context -> {
      Reader reader = context.getBean(Reader.class);
      set(context, "shop.day", "MONDAY");
      set(context, "shop.name", "any text");
      assertThat(reader.read("shop.other")).isEqualTo("null 1 1 MONDAY any text null");

      assertThat(set(context, "shop.limit", "2").applied()).isOne();
      settings(context).remove("shop.limit");
      assertThatThrownBy(() -> settings(context).remove("shop.day"))
          .hasMessageContaining("cannot be deleted");
    });
  }

  @Test
  void norCanAKeyThatAConfiguredPlaceholderNeeds() {
    shop.withInitializer(configured(Map.of("greeting", "Hello ${shop.who} ${shop.mark:!}")))
        .run(context -> {
          settings(context).update(Map.of("shop.who", "you", "shop.mark", "?"));

          settings(context).remove("shop.mark");
          assertThatThrownBy(() -> settings(context).remove("shop.who"))
              .hasMessageContaining("cannot be deleted");
          assertThat(context.getEnvironment().getProperty("greeting")).isEqualTo("Hello you !");
        });
  }

  record Reader(Environment environment) {
    String read(String key) {
      return "%s %s %s %s %s %s"
          .formatted(
              environment.getProperty("shop.open", Boolean.class),
              environment.getProperty("shop.limit", int.class, 1),
              environment.getProperty("derived", Long.class),
              environment.getRequiredProperty("shop.day", DayOfWeek.class),
              environment.getProperty("shop.name"),
              environment.getProperty(key, Long.class));
    }
  }
}
