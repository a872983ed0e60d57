package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.configured;
import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.member;
import static io.gossip.spring.settings.Applications.set;
import static io.gossip.spring.settings.Applications.settings;
import static io.gossip.spring.settings.Applications.withoutKeys;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossip.Subscription;
import io.gossip.setting.SettingRefusedException;
import io.gossip.spring.Cluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.util.Assert;
import org.springframework.validation.Errors;
import org.springframework.validation.Validator;

class HandlesTest {

  record Hours(@DefaultValue("8") int from, @DefaultValue("18") int to) {
    Hours {
      if (from > to) {
        throw new IllegalArgumentException("it must open before it closes");
      }
    }
  }

  record Url(String url) {
    Url {
      Objects.requireNonNull(url);
    }
  }

  record Even(int number) implements Validator {
    @Override
    public boolean supports(Class<?> type) {
      return type == Even.class;
    }

    @Override
    public void validate(Object target, Errors errors) {
      if (((Even) target).number % 2 != 0) {
        errors.reject("odd");
      }
    }
  }

  @Test
  void recordIsReplacedWholeAndSubscribersGetEachObject() {
    local()
        .run(context -> {
          SettingsHandle<Hours> hours = settings(context).bind("shop.hours", Hours.class);
          List<Hours> told = new ArrayList<>();
          Subscription subscription = hours.subscribe(told::add);

          settings(context).update(Map.of("shop.hours.from", "20", "shop.hours.to", "23"));
          settings(context).set("shop.other", "1");
          settings(context).set("shop.hours.to", "023");
          subscription.close();
          settings(context).remove("shop.hours.from");

          assertThat(told).containsExactly(new Hours(8, 18), new Hours(20, 23));
          assertThat(hours.get()).isEqualTo(new Hours(8, 23));
          assertThat(settings(context).outcome("shop.hours.to").applied()).isOne();
          assertThat(set(context, "shop.hours.too", "1").notUsing()).containsExactly("local");
          assertThat(settings(context).bind("shop.hours", Hours.class)).isSameAs(hours);
        });
  }

  @Test
  void classWithSettersIsReplacedTooAndFollowsAPlaceholder() {
    local()
        .withInitializer(
            configured(Map.of("cart.limit", "${shop.limit:1}", "cart.prices.tea", "2")))
        .run(context -> {
          SettingsHandle<Shop> cart = settings(context).bind("cart", Shop.class);
          Shop before = cart.get();

          assertThat(set(context, "shop.limit", "5").complete()).isTrue();

          assertThat(before.getLimit()).isOne();
          assertThat(cart.get().getLimit()).isEqualTo(5);
          assertThat(cart.get().getPrices()).isEqualTo(Map.of("water", 1, "tea", 2));
        });
  }

  @ParameterizedTest
  @CsvSource({
    "shop.hours.from, early, type int",
    "shop.hours.from, 19, Hours",
    "shop.number, 3, odd"
  })
  void valueThatCannotBeBoundOrValidatedIsNotWritten(String key, String value, String reason) {
    local()
        .run(context -> {
          settings(context).bind("shop.hours", Hours.class);
          settings(context).bind("shop", Even.class);

          assertThatThrownBy(() -> settings(context).set(key, value))
              .isInstanceOf(SettingRefusedException.class)
              .hasMessageContainingAll(key, reason);
          assertThat(settings(context).values()).isEmpty();
        });
  }

  @Test
  void configurationThatIsNotValidFailsTheBinding() {
    local()
        .withPropertyValues("shop.number=3")
        .run(context ->
            assertThatThrownBy(() -> settings(context).bind("shop", Even.class))
                .isInstanceOf(BindException.class));
  }

  @Test
  void wrongValueFromBeforeTheHandleIsRefusedWithTheOtherKeysOfItsObject() {
    local()
        .run(context -> {
          settings(context).update(Map.of("shop.hours.from", "early", "shop.hours.to", "20"));

          assertThat(settings(context).bind("shop.hours", Hours.class).get())
              .isEqualTo(new Hours(8, 18));
          assertThat(
                  settings(context)
                      .awaitApplied("shop.hours.from", "early", null, Cluster.PATIENCE)
                      .refused())
              .containsKey("local");
        });
  }

  @Test
  void deletionThatTheObjectCannotDoWithoutIsRefused() {
    local()
        .run(context -> {
          settings(context).set("shop.url", "http://a");
          SettingsHandle<Url> url = settings(context).bind("shop", Url.class);

          assertThatThrownBy(() -> settings(context).remove("shop.url"))
              .hasMessageContaining("cannot be deleted");

          assertThat(url.get().url()).isEqualTo("http://a");
        });
  }

  @Test
  void valueAtWhichACallbackFailsIsRefusedUntilItIsSetAgain() {
    local()
        .run(context -> {
          AtomicInteger most = new AtomicInteger(19);
          List<Integer> told = new ArrayList<>();
          SettingsHandle<Hours> hours = settings(context).bind("shop", Hours.class);
          hours.subscribe(now -> told.add(Objects.checkIndex(now.to(), most.get())));

          assertThat(set(context, "shop.to", "20").refused().get("local"))
              .contains("IndexOutOfBoundsException");
          assertThat(hours.get().to()).isEqualTo(18);
          assertThatThrownBy(() -> hours.subscribe(now -> Objects.checkIndex(now.to(), 1)))
              .isInstanceOf(IndexOutOfBoundsException.class);
          most.set(24);
          long written = System.currentTimeMillis();
          await().until(() -> System.currentTimeMillis() > written); // the write must be new

          assertThat(set(context, "shop.to", "20").complete()).isTrue();
          assertThat(told).containsExactly(18, 18, 20);
        });
  }

  @Test
  void valueAtWhichACallbackFailsStopsNoLaterStart(@TempDir Path folder) {
    record Beans() {
      @Bean
      SettingsHandle<Hours> hours(ClusterSettings settings) {
        SettingsHandle<Hours> hours = settings.bind("shop", Hours.class);
        hours.subscribe(now -> Objects.checkIndex(now.to(), 19));
        return hours;
      }
    }
    ApplicationContextRunner shop =
        member("shop", Beans.class)
            .withPropertyValues("gossip.settings.file=" + folder.resolve("settings.json"));
    shop.run(context -> {
      settings(context).set("shop.to", "20");
      await().until(() -> Cluster.node(context).settings().entries().size() == 2);
    });

    shop.run(context ->
        await()
            .untilAsserted(() -> {
              assertThat(settings(context).outcome("shop.to").refused()).hasSize(1);
              assertThat(context.getBean(SettingsHandle.class).get()).isEqualTo(new Hours(8, 18));
            }));
  }

  @Test
  void newMemberTakesKeysThatNeedEachOtherBesideOneThatItsCallbackRefuses() {
    record Login(@DefaultValue("0") int user, @DefaultValue("0") int password, int size) {}
    record Beans() {
      @Bean
      SettingsHandle<Login> login(ClusterSettings settings) {
        SettingsHandle<Login> login = settings.bind("shop", Login.class);
        login.subscribe(now -> Assert.isTrue(now.user == now.password && now.size < 9, "no pool"));
        return login;
      }
    }
    member("first", Beans.class)
        .run(first -> {
          settings(first).update(Map.of("shop.user", "2", "shop.password", "2"));
          settings(first).set("shop.size", "12");
          await().until(() -> Cluster.node(first).settings().entries().size() == 4);

          member("second", Beans.class)
              .withPropertyValues(
                  "gossip.seeds=127.0.0.1:" + Cluster.port(first),
                  "gossip.settings.startup-timeout=30s")
              .run(second ->
                  await()
                      .untilAsserted(() ->
                          assertThat(second.getBean(SettingsHandle.class).get())
                              .isEqualTo(new Login(2, 2, 0))));
        });
  }

  @Test
  void withoutKeysAHandleHasTheConfigurationAndFollowsItsRefresh() {
    Map<String, Object> file = new HashMap<>(Map.of("shop.to", "20"));
    withoutKeys()
        .withInitializer(configured(file))
        .run(context -> {
          List<Integer> told = new ArrayList<>();
          settings(context).bind("shop", Hours.class).subscribe(now -> told.add(now.to()));

          for (String to : List.of("late", "21")) {
            file.put("shop.to", to);
            context.publishEvent(new EnvironmentChangeEvent(context, Set.of("shop.to")));
          }

          assertThat(told).containsExactly(20, 21);
        });
  }

  @Test
  void anotherMemberSeesTheKeysOfAnUpdateTogetherAndTellsOfItsRefusal() {
    record Beans() {
      @Bean
      SettingsHandle<Hours> hours(ClusterSettings settings, List<Hours> told) {
        SettingsHandle<Hours> hours = settings.bind("shop", Hours.class);
        hours.subscribe(told::add);
        return hours;
      }

      @Bean
      List<Hours> told() {
        return new CopyOnWriteArrayList<>();
      }
    }
    member("admin")
        .run(admin -> {
          ClusterSettings writer = settings(admin);
          writer.update(Map.of("shop.from", "0", "shop.to", "10"));
          member("shop", Beans.class)
              .withPropertyValues(
                  "gossip.seeds=127.0.0.1:" + Cluster.port(admin),
                  "gossip.settings.startup-timeout=30s")
              .run(shop -> {
                assertThat(shop.getBean(SettingsHandle.class).get()).isEqualTo(new Hours(0, 10));
                for (int from = 1; from <= 10; from++) {
                  String to = String.valueOf(from + 10);
                  writer.update(Map.of("shop.from", String.valueOf(from), "shop.to", to));
                  assertThat(writer.awaitApplied("shop.to", to, null, Cluster.PATIENCE).applied())
                      .isOne();
                }
                writer.set("shop.to", "2");

                assertThat(writer.awaitApplied("shop.to", "2", null, Cluster.PATIENCE).refused())
                    .containsOnlyKeys("shop");
                List<?> told = shop.getBean("told", List.class);
                assertThat(told)
                    .hasSize(12)
                    .allMatch(
                        each -> each instanceof Hours hours && hours.to() - hours.from() == 10);
              });
        });
  }
}
