package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.set;
import static io.gossip.spring.settings.Applications.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.setting.SettingRefusedException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.core.env.Environment;

/** The contract at the top of docs/add-ons/SETTINGS.md, with and without the inspection of code. */
@ParameterizedClass
@ValueSource(booleans = {true, false})
class ContractTest {

  @Parameter private boolean inspectCode;

  /** Keeps the limit with which it was built. */
  static class Client {

    private final int limit;

    Client(int limit) {
      this.limit = limit;
    }

    public int limit() {
      return limit;
    }
  }

  /** Is loaded from a database. */
  static class Table implements AutoCloseable {

    private boolean isOpen = true;

    Table(boolean isDatabaseDown) {
      if (isDatabaseDown) {
        throw new IllegalStateException("no database");
      }
    }

    public boolean isOpen() {
      return isOpen;
    }

    @Override
    public void close() {
      isOpen = false;
    }
  }

  /** Finds beans in a way that Spring does not record. */
  record Helper(ObjectProvider<Shop> shops) {

    Client create() {
      return new Client(shops.getObject().getLimit());
    }
  }

  record Helpers() {
    @Bean
    Helper helper(ObjectProvider<Shop> shops) {
      return new Helper(shops);
    }
  }

  @Test
  void environmentHandlesLogLevelsAndSettersGetAValueAtOnce() {
    application()
        .run(context -> {
          SettingsHandle<Shop> handle = settings(context).bind("shop", Shop.class);

          settings(context).update(Map.of("shop.limit", "5", "logging.level.contract", "trace"));

          assertThat(context.getEnvironment().getProperty("shop.limit")).isEqualTo("5");
          assertThat(handle.get().getLimit()).isEqualTo(5);
          assertThat(context.getBean(Shop.class).getLimit()).isEqualTo(5);
          assertThat(LoggerFactory.getLogger("contract").isTraceEnabled()).isTrue();
          assertThat(settings(context).outcome("shop.limit").applied()).isOne();
          assertThatThrownBy(() -> settings(context).set("shop.limit", "5OO"))
              .isInstanceOf(SettingRefusedException.class);

          settings(context).remove("shop.limit");
          settings(context).remove("logging.level.contract");

          assertThat(context.getBean(Shop.class).getLimit()).isEqualTo(7);
          assertThat(LoggerFactory.getLogger("contract").isTraceEnabled()).isFalse();
        });
  }

  @Test
  void scopedBeanIsBuiltAgainIfItHasReadTheKeyOrDependsOnABeanThatHasIt() {
    record Beans() {
      @Bean
      @RefreshScope
      Client byValue(@Value("${shop.limit:7}") int limit) {
        return new Client(limit);
      }

      @Bean
      @RefreshScope
      Client byEnvironment(Environment environment) {
        return new Client(environment.getProperty("shop.limit", Integer.class, 7));
      }

      @Bean
      @RefreshScope
      Client byBean(Shop shop) {
        return new Client(shop.getLimit());
      }

      @Bean
      @RefreshScope
      @DependsOn("shop")
      Client declared(Helper helper, Environment environment) {
        assertThat(environment.getProperty("pool.size")).isNull(); // so that it has a known key
        return helper.create();
      }

      @Bean
      @RefreshScope
      Client other(Environment environment) {
        return new Client(environment.getProperty("cart.size", Integer.class, 1));
      }
    }
    application(Beans.class)
        .run(context -> {
          Object other = context.getBean("scopedTarget.other");

          assertThat(set(context, "shop.limit", "5").complete()).isTrue();

          assertThat(List.of("byValue", "byEnvironment", "byBean", "declared"))
              .allMatch(name -> context.getBean(name, Client.class).limit() == 5);
          assertThat(context.getBean("scopedTarget.other")).isSameAs(other);
        });
  }

  @Test
  void scopedBeanWithoutAVisiblePropertyIsBuiltAgainButForFlagsAndLogLevels() {
    record Beans() {
      @Bean
      @RefreshScope
      Client client(Helper helper) {
        return helper.create();
      }
    }
    application(Beans.class)
        .run(context -> {
          assertThat(context.getBean(Client.class).limit()).isEqualTo(7);

          assertThat(set(context, "shop.limit", "5").complete()).isTrue();
          assertThat(context.getBean(Client.class).limit()).isEqualTo(5);

          Object built = context.getBean("scopedTarget.client");
          set(context, "feature.sale", "true");
          set(context, "logging.level.contract.other", "info");
          assertThat(context.getBean("scopedTarget.client")).isSameAs(built);
          assertThat(set(context, "shop.limitt", "5").warning()).contains("spelling");
        });
  }

  @Test
  void scopedBeanWithoutAVisiblePropertyThatCannotBeBuiltKeepsServingAndRefusesNothing() {
    AtomicBoolean isDown = new AtomicBoolean();
    record Beans() {
      @Bean
      @RefreshScope
      Table table(AtomicBoolean isDown) {
        return new Table(isDown.get());
      }
    }
    application(Beans.class)
        .withBean(AtomicBoolean.class, () -> isDown)
        .run(context -> {
          assertThat(context.getBean(Table.class).isOpen()).isTrue();
          isDown.set(true);

          SettingOutcome outcome = set(context, "shop.limit", "5");

          assertThat(context.getBean(Shop.class).getLimit()).isEqualTo(5);
          assertThat(context.getBean(Table.class).isOpen()).isTrue();
          assertThat(outcome.refused()).isEmpty();
          assertThat(outcome.needRestart().get("local")).contains("table");

          isDown.set(false);
          set(context, "shop.prices.tea", "2");
          assertThat(settings(context).outcome("shop.limit").complete()).isTrue();
          assertThat(context.getBean(Table.class).isOpen()).isTrue();
        });
  }

  @Test
  void whatCannotFollowSafelyNeedsARestart() {
    record Beans() {
      @Bean
      Client singleton(@Value("${pool.size:1}") int size) {
        return new Client(size);
      }

      @Bean
      @RefreshScope(proxyMode = ScopedProxyMode.NO)
      Client unproxied(Shop shop) {
        return new Client(shop.getLimit());
      }

      @Bean
      List<Client> holder(@Qualifier("unproxied") Client unproxied) {
        return List.of(unproxied);
      }
    }
    application(Beans.class)
        .run(context -> {
          assertThat(set(context, "pool.size", "5").needRestart().get("local"))
              .contains("singleton");
          assertThat(set(context, "shop.limit", "5").needRestart().get("local")).contains("holder");
        });
  }

  @Test
  void copyStaysACopyAndOnlyTheInspectionSeesIt() {
    record Beans() {
      @Bean
      Client copy(Shop shop) {
        return new Client(shop.getLimit());
      }
    }
    application(Beans.class)
        .run(context -> {
          assertThat(set(context, "shop.limit", "5").complete()).isEqualTo(!inspectCode);
          assertThat(context.getBean(Client.class).limit()).isEqualTo(7);
        });
  }

  private ApplicationContextRunner application(Class<?>... beans) {
    return local(beans)
        .withUserConfiguration(Shop.bean(), Helpers.class)
        .withPropertyValues("gossip.settings.inspect-code=" + inspectCode);
  }
}
