package io.gossip.spring.settings;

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
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;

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
          assertThat(context.getBean(Branches.class).getShops())
              .containsEntry("us-east", new Branch("a", "z"));
        });
  }

  @Test
  void constantOfAnEnumHasOneSettingAndGetsItsConfiguredValueBack() {
    branches()
        .run(context -> {
          Branches branches = context.getBean(Branches.class);
          set(context, "shop.fees[MONDAY]", "9");
          assertThatThrownBy(() -> set(context, "shop.fees[monday]", "10"))
              .hasMessageContaining("shop.fees[MONDAY]");
          assertThat(branches.getFees()).containsEntry(DayOfWeek.MONDAY, 9);

          settings(context).remove("shop.fees[MONDAY]");
          assertThat(branches.getFees()).containsEntry(DayOfWeek.MONDAY, 1);
        });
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
    record Beans() {
      @Bean
      @ConfigurationProperties("shop")
      Mail mail() {
        return new Mail();
      }
    }
    ApplicationContextRunner stored =
        member("post", Beans.class)
            .withInitializer(configured(Map.of("shop.options.smtp.port", "25")))
            .withPropertyValues("gossip.settings.file=" + folder.resolve("file"));
    stored.run(context -> settings(context).set("shop.options[smtp.port]", "587"));
    stored.run(context -> {
      assertThat(context.getBean(Mail.class).getOptions()).containsEntry("smtp.port", "587");
      settings(context).remove("shop.options[smtp.port]");
      assertThat(context.getBean(Mail.class).getOptions()).containsEntry("smtp.port", "25");
    });
  }

  private static ApplicationContextRunner branches() {
    record Beans() {
      @Bean
      @ConfigurationProperties("shop")
      Branches branches() {
        return new Branches();
      }
    }
    return local(Beans.class)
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
