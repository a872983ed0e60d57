package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.configured;
import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.member;
import static io.gossip.spring.settings.Applications.set;
import static io.gossip.spring.settings.Applications.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;

/** Values that reach a bean through placeholders. */
class InjectedValuesTest {

  static class Mail {
    @Value("${shop.limit:30}")
    int limit;

    @Value("${spring.application.name}")
    String sender = "";

    public void setLimit(int limit) {
      this.limit = limit;
    }

    public void setSender(String sender) {
      this.sender = sender;
    }
  }

  static class Regional {
    @Value("${shop.${shop.region}.limit:1}")
    int limit;
  }

  @Test
  void deletionAfterAStartFromTheFileBringsBackTheValueOfTheAnnotation(@TempDir Path folder) {
    ApplicationContextRunner stored =
        member("post", mail()).withPropertyValues("gossip.settings.file=" + folder.resolve("file"));
    stored.run(
        context -> settings(context).update(Map.of("shop.limit", "5", "shop.sender", "sale")));
    stored.run(context -> {
      Mail mail = context.getBean(Mail.class);
      assertThat(mail.sender + mail.limit).isEqualTo("sale5");
      settings(context).remove("shop.limit");
      settings(context).remove("shop.sender");
      assertThat(mail.sender + mail.limit).isEqualTo("post30");
    });
  }

  @Test
  void propertyFollowsAKeyWhoseNameHasAPlaceholder() {
    local(mail())
        .withInitializer(
            configured(Map.of("shop.region", "eu", "shop.sender", "${shop.${shop.region}:none}")))
        .run(context -> {
          set(context, "shop.eu", "Paris");
          assertThat(context.getBean(Mail.class).sender).isEqualTo("Paris");
          set(context, "shop.region", "us");
          set(context, "shop.us", "Boston");
          assertThat(context.getBean(Mail.class).sender).isEqualTo("Boston");
        });
  }

  @Test
  void partOfANameThatNoPropertyHasIsRefused() {
    record Beans() {
      @Bean
      String host(@Value("${shop.${shop.zone:eu}}") String host) {
        return host;
      }
    }
    local(mail())
        .withUserConfiguration(Beans.class)
        .withInitializer(
            configured(Map.of("shop.eu", "Paris", "shop.sender", "${shop.${shop.region:eu}}")))
        .run(context -> {
          assertThatThrownBy(() -> set(context, "shop.region", "us"))
              .hasMessageContaining("no property has that name");
          assertThatThrownBy(() -> set(context, "shop.zone", "us"))
              .hasMessageContaining("no property has that name");
          settings(context).update(Map.of("shop.region", "us", "shop.us", "Boston"));
          assertThat(context.getBean(Mail.class).sender).isEqualTo("Boston");
        });
  }

  @Test
  void suchAKeyOfAnAnnotationIsCheckedToo() {
    local(Regional.class)
        .withInitializer(configured(Map.of("shop.region", "eu")))
        .run(context -> {
          assertThatThrownBy(() -> set(context, "shop.eu.limit", "x")).hasMessageContaining("int");
          assertThat(set(context, "shop.eu.limit", "2").needRestart()).containsKey("local");
        });
  }

  @Test
  void valueThatTheBeanWasCreatedWithNeedsNoRestart() {
    local(Regional.class)
        .withInitializer(configured(Map.of("shop.region", "eu")))
        .run(context -> {
          assertThat(set(context, "shop.region", "us").needRestart()).containsKey("local");
          assertThat(set(context, "shop.region", "eu").applied()).isOne();
        });
  }

  @Test
  void expressionThatAsksAPropertiesBeanCountsAsAUseOfThatProperty() {
    record Beans() {
      @Bean
      @ConfigurationProperties("shop")
      Shop shop() {
        return new Shop();
      }

      @Bean
      @RefreshScope
      IntSupplier scoped(@Value("#{@shop.limit}") int limit) {
        return () -> limit;
      }

      @Bean
      String copy(@Value("#{shop.getLimit() * 2}") String twice) {
        return twice;
      }
    }
    local(Beans.class)
        .run(context -> {
          assertThat(set(context, "shop.limit", "5").needRestart().get("local"))
              .contains("bean copy");
          assertThat(context.getBean(IntSupplier.class).getAsInt()).isEqualTo(5);
          assertThat(set(context, "shop.prices.tea", "5").applied()).isOne();
        });
  }

  @Test
  void logLevelBehindAPlaceholderIsChecked() {
    local()
        .withInitializer(configured(Map.of("logging.level.com.example", "${shop.level:INFO}")))
        .run(context -> {
          assertThatThrownBy(() -> set(context, "shop.level", "dbg"))
              .hasMessageContaining("log level");
          assertThat(set(context, "shop.level", "info").applied()).isOne();
        });
  }

  private static Class<?> mail() {
    record Beans() {
      @Bean
      @ConfigurationProperties("shop")
      Mail mail() {
        return new Mail();
      }
    }
    return Beans.class;
  }

  @Test
  void emptyNumberIsRefusedUnlessTheDefaultIsNone() {
    record Beans() {
      @Bean
      String limits(
          @Value("${shop.least:0}") Integer least, @Value("${shop.most:}") @Nullable Integer most) {
        return least + " to " + most;
      }
    }
    local(Beans.class)
        .run(context -> {
          assertThatThrownBy(() -> set(context, "shop.least", "")).hasMessageContaining("Integer");
          assertThat(set(context, "shop.most", "").refused()).isEmpty();
        });
  }

  record Pages() {
    @GetMapping
    int size(@RequestParam(defaultValue = "${shop.page:10}") int size) {
      return size;
    }
  }

  @Test
  void defaultOfARequestParameterIsCheckedAndNeedsNoRestart() {
    local(Pages.class)
        .run(context -> {
          assertThatThrownBy(() -> set(context, "shop.page", "2O"))
              .hasMessageContaining("type int");
          assertThat(set(context, "shop.page", "20").complete()).isTrue();
        });
  }

  @Test
  void valueIsTriedAgainstAnObjectThatSpringCreatesWithoutADefinition() {
    local()
        .run(context -> {
          context.getAutowireCapableBeanFactory().createBean(BatchJob.class);
          assertThatThrownBy(() -> set(context, "shop.batch", "6O"))
              .hasMessageContaining("type int");
          assertThat(set(context, "shop.batch", "60").complete()).isTrue();
        });
  }

  @Test
  void elementOfAListThatAnAnnotationReadsAsAWholeIsNotApplied() {
    local(Blocked.class)
        .run(context ->
            assertThat(set(context, "shop.blocked[0]", "x").refused().get("local"))
                .contains("commas"));
  }

  @RefreshScope
  static class Blocked {
    @Value("${shop.blocked:}")
    List<String> hosts = List.of();
  }

  static class BatchJob {
    @Value("${shop.batch:5}")
    int batch;
  }
}
