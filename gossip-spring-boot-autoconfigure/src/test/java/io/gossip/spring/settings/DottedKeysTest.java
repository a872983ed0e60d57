package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.configured;
import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.member;
import static io.gossip.spring.settings.Applications.set;
import static io.gossip.spring.settings.Applications.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;

/** The key of a map that has dots can be written with and without brackets. */
class DottedKeysTest {

  static class Mail {
    private final Map<String, String> options = new HashMap<>();

    public Map<String, String> getOptions() {
      return options;
    }
  }

  @Test
  void secondSpellingIsRefusedWithTheFirst() {
    local()
        .run(
            context -> {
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
    stored.run(
        context -> {
          assertThat(context.getBean(Mail.class).getOptions()).containsEntry("smtp.port", "587");
          settings(context).remove("shop.options[smtp.port]");
          assertThat(context.getBean(Mail.class).getOptions()).containsEntry("smtp.port", "25");
        });
  }
}
