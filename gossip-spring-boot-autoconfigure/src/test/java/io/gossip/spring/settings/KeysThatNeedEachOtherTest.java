package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.set;
import static io.gossip.spring.settings.Applications.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.annotation.Bean;
import org.springframework.util.Assert;

/** The endpoint writes one key at a time. */
class KeysThatNeedEachOtherTest {
  static class Range implements InitializingBean {
    private int min;
    private int max;

    public void setMin(int min) {
      this.min = min;
    }

    public void setMax(int max) {
      this.max = max;
    }

    @Override
    public void afterPropertiesSet() {
      Assert.state((min == 0) == (max == 0) && min <= max, "both or none, and in order");
    }

    public String text() {
      return min + ".." + max;
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void pairIsSetAndDeletedKeyByKey(boolean isScoped) {
    application(isScoped)
        .run(context -> {
          Range range = context.getBean(Range.class);
          assertThat(set(context, "shop.min", "1").refused()).hasSize(1);
          assertThat(set(context, "shop.max", "10").refused()).isEmpty();
          assertThat(range.text()).isEqualTo("1..10");

          settings(context).remove("shop.min");
          context.getBean(SettingsService.class).refreshNow();
          assertThat(range.text()).isEqualTo("1..10");
          settings(context).remove("shop.max");
          context.getBean(SettingsService.class).refreshNow();
          assertThat(range.text()).isEqualTo("0..0");
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void refusedValueWaitsUntilAnotherKeyAllowsIt(boolean isScoped) {
    application(isScoped)
        .withInitializer(Applications.configured(Map.of("shop.min", 1, "shop.max", 10)))
        .run(context -> {
          Range range = context.getBean(Range.class);
          set(context, "shop.min", "20");

          assertThat(set(context, "shop.max", "15").applied()).isOne();
          assertThat(range.text()).isEqualTo("1..15");
          set(context, "shop.max", "30");
          assertThat(range.text()).isEqualTo("20..30");
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void memberStartsWithAPairOfWhichOneKeyWasRefusedAtFirst(boolean isScoped, @TempDir Path folder) {
    ApplicationContextRunner stored =
        application(isScoped).withPropertyValues("gossip.settings.file=" + folder.resolve("file"));
    stored.run(context -> {
      LastGoodValues records = context.getBean(SettingsService.class).binding().accepted.lastGood;
      set(context, "shop.min", "1");
      await().atMost(Cluster.PATIENCE).until(() -> records.refusedKeys().contains("shop.min"));
      set(context, "shop.max", "10");
      await()
          .atMost(Cluster.PATIENCE)
          .until(() -> records.refusedKeys().stream().allMatch(key -> records.find(key) != null));
    });

    stored.run(context -> assertThat(context.getBean(Range.class).text()).isEqualTo("1..10"));
  }

  private static ApplicationContextRunner application(boolean isScoped) {
    record Single() {
      @Bean
      @ConfigurationProperties("shop")
      Range range() {
        return new Range();
      }
    }
    record Scoped() {
      @Bean
      @RefreshScope
      @ConfigurationProperties("shop")
      Range range() {
        return new Range();
      }
    }
    return Applications.member("shop", isScoped ? Scoped.class : Single.class);
  }
}
