package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.binding;
import static io.gossip.spring.settings.Applications.configured;
import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.member;
import static io.gossip.spring.settings.Applications.set;
import static io.gossip.spring.settings.Applications.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.DayOfWeek;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** The key of a map that has dots, hyphens or capitals can be written with and without brackets. */
class DottedKeysTest {

  static class Mail {
    private final Map<String, String> options = new HashMap<>();

    public Map<String, String> getOptions() {
      return options;
    }
  }

  static class Branches {
    private final Map<String, Branch> shops = new HashMap<>();
    private final Map<DayOfWeek, Integer> fees = new HashMap<>();

    public Map<String, Branch> getShops() {
      return shops;
    }

    public Map<DayOfWeek, Integer> getFees() {
      return fees;
    }
  }

  record Branch(String town, String owner) {}

  @Test
  void spellingThatWouldHideTheOtherFieldsOfAnEntryIsRefused() {
    branches()
        .run(context -> {
          assertThatThrownBy(() -> set(context, "shop.shops[us-east].owner", "z"))
              .hasMessageContaining("shop.shops.us-east");

          set(context, "shop.shops.us-east.owner", "z");
          assertThat(Applications.shop(context, Branches.class).getShops())
              .containsEntry("us-east", new Branch("a", "z"));
        });
  }

  @Test
  void constantOfAnEnumHasOneSettingAndGetsItsConfiguredValueBack() {
    branches()
        .run(context -> {
          set(context, "shop.fees[MONDAY]", "9");
          assertThatThrownBy(() -> set(context, "shop.fees[monday]", "10"))
              .hasMessageContaining("shop.fees[MONDAY]");
          assertThat(Applications.shop(context, Branches.class).getFees())
              .containsEntry(DayOfWeek.MONDAY, 9);

          settings(context).remove("shop.fees[MONDAY]");
          assertThat(Applications.shop(context, Branches.class).getFees())
              .containsEntry(DayOfWeek.MONDAY, 1);
        });
  }

  @Test
  void keysThatSpringBootWouldConfuseAreRefused() {
    local()
        .withInitializer(configured(Map.of("shop.prices.sku-12-3", 1)))
        .run(context ->
            assertThatThrownBy(() -> set(context, "shop.prices.sku-1-23", "2"))
                .hasMessageContaining("would replace shop.prices.sku-12-3"));
  }

  @Test
  void secondSpellingIsRefusedWithTheFirst() {
    local()
        .run(context -> {
          set(context, "shop.options.smtp.port", "1");
          assertThatThrownBy(() -> set(context, "shop.options[smtp.port]", "2"))
              .hasMessageContaining("shop.options.smtp.port");
          assertThatThrownBy(() -> settings(context).remove("shop.options[smtp.port]"))
              .hasMessageContaining("shop.options.smtp.port");
        });
  }

  @Test
  void deletionBringsBackWhatIsConfiguredInTheOtherSpelling(@TempDir Path folder) {
    ApplicationContextRunner stored =
        member("post")
            .with(binding(Mail.class))
            .withInitializer(configured(Map.of("shop.options.smtp.port", "25")))
            .withPropertyValues("gossip.settings.file=" + folder.resolve("file"));
    stored.run(context -> settings(context).set("shop.options[smtp.port]", "587"));
    stored.run(context -> {
      assertThat(Applications.shop(context, Mail.class).getOptions())
          .containsEntry("smtp.port", "587");
      settings(context).remove("shop.options[smtp.port]");
      assertThat(Applications.shop(context, Mail.class).getOptions())
          .containsEntry("smtp.port", "25");
    });
  }

  private static ApplicationContextRunner branches() {
    return local()
        .with(binding(Branches.class))
        .withInitializer(
            configured(
                Map.of(
                    "shop.shops.us-east.town",
                    "a",
                    "shop.shops.us-east.owner",
                    "b",
                    "shop.fees.monday",
                    1)));
  }
}
