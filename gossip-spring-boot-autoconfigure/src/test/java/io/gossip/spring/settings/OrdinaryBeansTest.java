package io.gossip.spring.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.setting.SettingRefusedException;
import io.gossip.spring.Cluster;
import io.gossip.spring.autoconfigure.GossipAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipSettingsAutoConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyCaching;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.autoconfigure.ConfigurationPropertiesRebinderAutoConfiguration;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.Assert;

class OrdinaryBeansTest {

  public static class Shop {
    private final Map<String, Integer> prices = new LinkedHashMap<>();
    private List<String> tags = List.of();

    public Map<String, Integer> getPrices() {
      return prices;
    }

    public List<String> getTags() {
      return tags;
    }

    public void setTags(List<String> tags) {
      this.tags = tags;
    }
  }

  public static class Pool {
    private final AtomicInteger target;

    Pool(AtomicInteger target) {
      this.target = target;
    }

    public void setSize(int size) {
      target.set(size);
    }
  }

  static class Job {
    @Value("${derived}")
    int derived;

    @Value("${doubled}")
    int doubled;

    @Value("${job.nested:${other:1}}")
    int nested;

    @Value("#{${job.seconds:1} * 1000}")
    int millis;

    @Value("#{'${job.names:a}'.split(',')}")
    List<String> names = List.of();

    @Value("${job.size:1}")
    void setSize(int size) {}

    @Scheduled(cron = "${job.cron:-}", zone = "${job.zone:}")
    @Scheduled(fixedDelayString = "${job.delay:1h}")
    void run() {}
  }

  private static ApplicationContextRunner application() {
    @ConfigurationProperties("range")
    record Range(int from, int to) {
      @SuppressWarnings("UnusedMethod") // Spring calls it
      Range {
        Assert.isTrue(from <= to, "order");
      }
    }
    @EnableConfigurationProperties(Range.class)
    record Application() {
      @Bean
      @ConfigurationProperties("shop")
      Shop shop() {
        return new Shop();
      }

      @Bean
      @ConfigurationProperties("pool")
      Pool pool() {
        return new Pool(new AtomicInteger());
      }
    }
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                GossipSettingsAutoConfiguration.class,
                RefreshAutoConfiguration.class,
                ConfigurationPropertiesRebinderAutoConfiguration.class))
        .withUserConfiguration(Application.class)
        .withBean(Job.class)
        .withPropertyValues(
            "gossip.settings.keys=shop.*,pool.*,job.*,range.*,logging.level.*",
            "doubled=#{${job.half:1} * 2}",
            "derived=${job.base:1}");
  }

  @Test
  void valuesThatWouldFailTheNextStartOrBeEvaluatedAreRefused() {
    application()
        .run(context -> {
          ClusterSettings settings = context.getBean(ClusterSettings.class);
          Map<String, String> good =
              Map.of(
                  "pool.size",
                  "2",
                  "job.half",
                  "2",
                  "job.base",
                  "2",
                  "job.nested",
                  "2",
                  "job.size",
                  "2",
                  "job.seconds",
                  "2",
                  "job.names",
                  "a b,c",
                  "job.cron",
                  "0 0 * * * *",
                  "job.zone",
                  "UTC",
                  "job.delay",
                  "5s");
          assertThat(good.keySet())
              .allSatisfy(key ->
                  assertThatThrownBy(() -> settings.set(key, "'a' + 'b'"))
                      .isInstanceOf(SettingRefusedException.class)
                      .hasMessageStartingWith(key));
          assertThatThrownBy(() -> settings.set("job.delay", "0")).hasMessageContaining("above 0");
          good.forEach(settings::set);

          assertThat(settings.values()).isEqualTo(good);
          assertThat(context.getBean(Pool.class).target).hasValue(2);
        });
  }

  @Test
  void valueMustFitTheSystemPropertyThatOverridesAnotherSetting() {
    application()
        .withSystemProperties("range.to=3")
        .run(context ->
            assertThatThrownBy(() ->
                    context
                        .getBean(ClusterSettings.class)
                        .update(Map.of("range.from", "5", "range.to", "9")))
                .hasMessageContaining("range.from is refused by Range"));
  }

  @Test
  void listsAndMapsFollowAfterTwoThreadsHaveBoundAtTheSameTime() {
    application()
        .run(context -> {
          ConfigurationPropertySources.attach(
              context.getEnvironment()); // as SpringApplication does
          // What two calls of Binder.bind do when the first one ends first.
          ConfigurationPropertyCaching caching =
              ConfigurationPropertyCaching.get(context.getEnvironment());
          var first = caching.override();

          var second = caching.override();
          first.close();
          second.close();
          assertThat(context.getEnvironment().getProperty("shop.tags")).isNull();

          ClusterSettings settings = context.getBean(ClusterSettings.class);
          Shop shop = context.getBean(Shop.class);
          settings.update(
              Map.of("shop.prices.tea", "2", "shop.prices[a/B]", "3", "shop.tags", "a,b"));
          assertThat(shop.getPrices()).isEqualTo(Map.of("tea", 2, "a/B", 3));
          assertThat(shop.getTags()).containsExactly("a", "b");
          assertThat(
                  Binder.get(context.getEnvironment()).bindOrCreate("shop", Shop.class).getPrices())
              .hasSize(2);
          settings.remove("shop.prices.tea");
          settings.remove("shop.tags");
          assertThat(shop.getPrices()).containsOnlyKeys("a/B");
          assertThat(shop.getTags()).isEmpty();
        });
  }

  @Test
  void deletedLogLevelEnds() {
    application()
        .run(context -> {
          ClusterSettings settings = context.getBean(ClusterSettings.class);
          Logger logger = LoggerFactory.getLogger("shop.Cart");
          settings.set("logging.level.shop.Cart", "trace");
          assertThat(logger.isTraceEnabled()).isTrue();
          settings.remove("logging.level.shop.Cart");
          assertThat(logger.isTraceEnabled()).isFalse();
        });
  }

  @Test
  void listenerThatWaitsForAWriterIsNoDeadlock() {
    application()
        .run(context -> {
          ClusterSettings settings = context.getBean(ClusterSettings.class);
          List<Object> events = new CopyOnWriteArrayList<>();
          context.addApplicationListener(
              ApplicationListener.forPayload(event -> {
                if (!settings.values().containsKey("shop.tags")) {
                  assertThat(CompletableFuture.runAsync(() -> settings.set("shop.tags", "a")))
                      .succeedsWithin(Cluster.PATIENCE);
                  assertThat(context.getBean(Shop.class).getTags()).containsExactly("a");
                }
                events.add(event);
              }));
          settings.set("pool.size", "1");
          assertThat(events)
              .containsExactly(
                  new SettingsChangedEvent(Set.of("pool.size")),
                  new SettingsChangedEvent(Set.of("shop.tags")));
        });
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void failedStartNamesTheFileAndItsKeys(@TempDir Path folder, CapturedOutput output)
      throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("file"), "{\"version\": 1, \"settings\": {\"job.size\": 0}}");
    application()
        .withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class))
        .withPropertyValues(
            "gossip.bind.host=127.0.0.1", "gossip.bind.port=0", "gossip.settings.file=" + file)
        .withBean(
            String.class,
            () -> {
              throw new IllegalStateException("no size");
            })
        .run(context -> assertThat(context).hasFailed());
    assertThat(output).contains("[job.size] of " + file);
  }
}
