package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.configured;
import static io.gossip.spring.settings.Applications.member;
import static io.gossip.spring.settings.Applications.set;
import static io.gossip.spring.settings.Applications.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.util.Assert;

/** The endpoint writes one key at a time. */
class KeysThatNeedEachOtherTest {

  record Range(int min, int max) {

    void check() {
      Assert.state((min == 0) == (max == 0) && min <= max, "both or none, and in order");
    }
  }

  private final ApplicationContextRunner application =
      member("shop").with(Applications.subscribing(Range.class, Range::check));

  @Test
  void pairIsSetAndDeletedKeyByKey() {
    application.run(context -> {
      assertThat(set(context, "shop.min", "1").refused()).hasSize(1);
      assertThat(set(context, "shop.max", "10").refused()).isEmpty();
      assertThat(Applications.shop(context, Range.class)).isEqualTo(new Range(1, 10));

      settings(context).remove("shop.min");
      assertThat(Applications.shop(context, Range.class)).isEqualTo(new Range(1, 10));
      settings(context).remove("shop.max");
      assertThat(Applications.shop(context, Range.class)).isEqualTo(new Range(0, 0));
    });
  }

  @Test
  void refusedValueWaitsUntilAnotherKeyAllowsIt() {
    application
        .withInitializer(configured(Map.of("shop.min", 1, "shop.max", 10)))
        .run(context -> {
          set(context, "shop.min", "20");
          assertThat(set(context, "shop.max", "15").refused()).hasSize(1);
          assertThat(Applications.shop(context, Range.class)).isEqualTo(new Range(1, 10));

          assertThat(set(context, "shop.max", "30").applied()).isOne();
          assertThat(Applications.shop(context, Range.class)).isEqualTo(new Range(20, 30));
        });
  }

  @Test
  void memberStartsWithAPairOfWhichOneKeyWasRefusedAtFirst(@TempDir Path folder) {
    ApplicationContextRunner stored =
        application.withPropertyValues("gossip.settings.file=" + folder.resolve("file"));
    stored.run(context -> {
      LastGoodValues records = context.getBean(SettingsService.class).binding().accepted.lastGood;
      set(context, "shop.min", "1");
      await().atMost(Cluster.PATIENCE).until(() -> records.refusedKeys().contains("shop.min"));
      set(context, "shop.max", "10");
      await()
          .atMost(Cluster.PATIENCE)
          .until(() -> records.refusedKeys().stream().allMatch(key -> records.find(key) != null));
    });

    stored.run(
        context -> assertThat(Applications.shop(context, Range.class)).isEqualTo(new Range(1, 10)));
  }
}
