package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.binding;
import static io.gossip.spring.settings.Applications.configured;
import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.member;
import static io.gossip.spring.settings.Applications.set;
import static io.gossip.spring.settings.Applications.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import io.gossip.spring.service.Waves;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.GenericApplicationListener;
import org.springframework.util.Assert;

/** The keys that go into the environment. */
class RefreshKeysTest {

  static class Checked extends Shop implements InitializingBean {

    @Override
    public void afterPropertiesSet() {
      Assert.state(getLimit() < 100, "too many");
    }
  }

  private static ApplicationContextRunner refreshing(ApplicationContextRunner runner) {
    return runner.withPropertyValues("gossip.settings.refresh-keys=shop.*");
  }

  private static Class<?> checkedBean() {
    record Beans() {
      @Bean
      @ConfigurationProperties("shop")
      Checked shop() {
        return new Checked();
      }
    }
    return Beans.class;
  }

  @Test
  void changeRefreshesTheBeansAndOtherKeysDoNot() {
    refreshing(local(Shop.asBean(), EnvironmentReadsTest.Scoped.class))
        .run(context -> {
          List<Set<String>> refreshes = new CopyOnWriteArrayList<>();
          context.addApplicationListener(
              GenericApplicationListener.forEventType(
                  EnvironmentChangeEvent.class, event -> refreshes.add(event.getKeys())));

          assertThat(set(context, "shop.limit", "5"))
              .extracting("complete", "applied", "refreshed")
              .containsExactly(true, 0, 1);
          set(context, "pool.size", "1");

          assertThat(context.getBean("shop", Shop.class).getLimit()).isEqualTo(5);
          assertThat(context.getBean("limit", Supplier.class).get()).isEqualTo(5);
          assertThat(context.getEnvironment().getProperty("pool.size")).isNull();
          assertThat(refreshes).containsExactly(Set.of("shop.limit"));
        });
  }

  @Test
  void valueIsCheckedOnANewObjectOfEachClassThatCoversIt() {
    @ConfigurationProperties("cart")
    record Cart(Duration timeout) {}
    @EnableConfigurationProperties(Cart.class)
    record Beans() {}
    refreshing(local(Shop.asBean(), Beans.class))
        .withInitializer(
            configured(
                Map.of(
                    "cart.timeout",
                    "${shop.timeout:1s}",
                    "shop.tags[0]",
                    "a",
                    "shop.tags[1]",
                    "b")))
        .run(context -> {
          assertThatThrownBy(() -> set(context, "shop.limit", "many"))
              .hasMessageContaining("type int");
          assertThatThrownBy(() -> set(context, "shop.timeout", "long"))
              .hasMessageContaining("type Duration");
          assertThatThrownBy(() -> set(context, "shop.tags[0]", "c"))
              .hasMessageContaining("whole list");
          assertThat(settings(context).values()).isEmpty();
        });
  }

  @Test
  void classWithoutANewObjectRefusesNothing() {
    record Beans() {
      @Bean
      @ConfigurationProperties("shop")
      ThreadPoolExecutor pool() {
        return new ThreadPoolExecutor(2, 4, 1, TimeUnit.MINUTES, new SynchronousQueue<>());
      }
    }
    refreshing(local(Beans.class))
        .run(context -> assertThat(set(context, "shop.core-pool-size", "3").refreshed()).isOne());
  }

  @Test
  void valueWithWhichTheRefreshFailsIsRefusedAndFailsNoLaterStart(@TempDir Path folder) {
    ApplicationContextRunner stored =
        refreshing(member("shop", checkedBean()))
            .withPropertyValues("gossip.settings.file=" + folder.resolve("file"));
    stored.run(context -> {
      set(context, "shop.limit", "5");

      assertThat(set(context, "shop.limit", "500").refused().get("shop")).contains("the refresh");
      assertThat(context.getBean(Checked.class).getLimit()).isEqualTo(5);
      Applications.awaitRecord(context, "shop.limit");
    });

    stored.run(context -> {
      assertThat(context.getBean(Checked.class).getLimit()).isEqualTo(5);
      assertThat(settings(context).outcome("shop.limit").refused()).containsKey("shop");
      assertThat(set(context, "shop.limit", "6").refreshed()).isOne();
    });
  }

  @Test
  void refusedValueIsNotTriedAgainByARefreshThatWasDueAlready() {
    refreshing(local(checkedBean()))
        .run(context -> {
          SettingsBinding binding = context.getBean(SettingsService.class).binding();
          synchronized (binding.refresh) { // so that the refresh of the wave comes last
            settings(context).set("shop.limit", "500");
            binding.refresh.run(/* isStarting= */ false);
            binding.refresh.run(/* isStarting= */ false);
          }

          assertThat(binding.failures.sum()).isOne();
        });
  }

  @RepeatedTest(4) // the wave of a member is drawn by chance
  void newcomerServesWithTheLastGoodValueWithoutWaitingForItsWave() {
    UnaryOperator<ApplicationContextRunner> shop =
        runner ->
            refreshing(runner)
                .withPropertyValues(
                    "spring.application.name=shop", "gossip.settings.wave-interval=1h");
    member("one", checkedBean())
        .with(shop)
        .run(one -> {
          set(one, "shop.limit", "5");
          set(one, "shop.limit", "500");
          Applications.awaitRecord(one, "shop.limit");

          member("two", checkedBean())
              .with(shop)
              .with(Applications.joining(one))
              .run(two -> assertThat(two.getBean(Checked.class).getLimit()).isEqualTo(5));
        });
  }

  @Test
  void singletonIsCreatedWithTheValueOfTheFile(@TempDir Path folder) {
    ApplicationContextRunner stored =
        refreshing(member("shop", EnvironmentReadsTest.Injected.class))
            .withPropertyValues("gossip.settings.file=" + folder.resolve("file"));
    stored.run(context -> set(context, "shop.limit", "5"));

    stored.run(context -> {
      assertThat(context.getBean("limit")).isEqualTo(5);
      assertThat(settings(context).outcome("shop.limit").refreshed()).isOne();
    });
  }

  @Test
  void laterWaveHasTheValueInItsHandlesAndIsNamedAsWaiting() {
    UnaryOperator<ApplicationContextRunner> shop =
        runner ->
            refreshing(runner)
                .with(binding(Shop.class))
                .withPropertyValues(
                    "spring.application.name=shop", "gossip.settings.wave-interval=1h");
    member("one")
        .with(shop)
        .run(one ->
            member("two")
                .with(shop)
                .with(Applications.joining(one))
                .run(two -> {
                  Cluster.awaitMembers(one, 2);
                  await()
                      .atMost(Cluster.PATIENCE)
                      .until(() ->
                          Waves.of(Cluster.node(one).members())
                                  + Waves.of(Cluster.node(two).members())
                              == 1);

                  settings(one).set("shop.limit", "5");

                  await()
                      .atMost(Cluster.PATIENCE)
                      .untilAsserted(() -> {
                        SettingOutcome outcome = settings(one).outcome("shop.limit");
                        assertThat(outcome.refreshed()).isOne();
                        assertThat(outcome.waiting()).hasSize(1);
                        assertThat(List.of(one, two))
                            .allMatch(each -> Applications.shop(each, Shop.class).getLimit() == 5);
                      });
                  assertThat(List.of(one, two))
                      .map(each -> each.getEnvironment().getProperty("shop.limit"))
                      .containsExactlyInAnyOrder("5", null);

                  List.of(one, two)
                      .forEach(each -> each.getBean(SettingsService.class).refreshNow());
                  assertThat(settings(one).outcome("shop.limit"))
                      .extracting("complete", "refreshed")
                      .containsExactly(true, 2);
                }));
  }

  @Test
  void keyThatIsNotAllowedCannotBeListed() {
    local()
        .withPropertyValues("gossip.settings.refresh-keys=shop.limit,cart.*")
        .run(context ->
            assertThat(context)
                .getFailure()
                .hasStackTraceContaining("gossip.settings.refresh-keys must be none, or name keys")
                .hasStackTraceContaining("cart.*"));
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void failedStartNamesTheFileAndItsKeys(@TempDir Path folder, CapturedOutput output)
      throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("file"), "{\"version\": 1, \"settings\": {\"shop.limit\": 500}}");

    refreshing(member("shop", checkedBean()))
        .withPropertyValues("gossip.settings.file=" + file)
        .run(context -> assertThat(context).hasFailed());

    assertThat(output).contains("[shop.limit] of " + file);
  }
}
