package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.set;
import static io.gossip.spring.settings.Applications.settings;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.util.Assert;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;

class RefreshScopeTest {
  @Configuration
  @RefreshScope
  static class Texts {
    @Value("${shop.text:old}")
    String text = "";

    @Bean
    StringBuilder made() {
      return new StringBuilder(text);
    }
  }

  static class Readers {
    final List<String> built = new CopyOnWriteArrayList<>();

    @Bean
    @RefreshScope
    IntSupplier byValue(@Value("${shop.limit:7}") int limit) {
      Assert.isTrue(limit != 13, "unlucky");
      return reader("byValue", limit);
    }

    @Bean
    @RefreshScope
    IntSupplier byEnvironment(Environment environment) {
      return reader("byEnvironment", environment.getProperty("shop.limit", int.class, 7));
    }

    @Bean
    @RefreshScope
    IntSupplier byBinder(Environment environment) {
      return reader(
          "byBinder",
          Binder.get(environment)
              .bind("shop", Bindable.mapOf(String.class, Integer.class))
              .orElseGet(Map::of)
              .getOrDefault("limit", 7));
    }

    @Bean
    @RefreshScope
    IntSupplier byBean(Shop shop) {
      return reader("byBean", shop.getLimit());
    }

    @Bean
    @RefreshScope
    IntSupplier byProvider(ObjectProvider<Shop> shop) {
      return reader("byProvider", shop.getObject().getLimit());
    }

    @Bean
    @RefreshScope
    IntSupplier byOtherReader(@Qualifier("byValue") IntSupplier other) {
      return reader("byOtherReader", other.getAsInt());
    }

    @Bean
    @RefreshScope
    IntSupplier atFirstCall(Environment environment) {
      return SingletonSupplier.of(() -> environment.getProperty("shop.limit", int.class, 7))
          ::obtain;
    }

    @Bean
    @RefreshScope
    Runnable bystander(@Value("${shop.text:old}") String other) {
      built.add("bystander");
      return () -> {};
    }

    private IntSupplier reader(String name, int value) {
      built.add(name);
      return () -> value;
    }
  }

  @Test
  void beansThatUseAKeyAreBuiltAgainHoweverTheyReadItAndNoOthers() {
    local(Readers.class, Shop.bean())
        .run(context -> {
          List<String> built = context.getBean(Readers.class).built;
          assertThat(limits(context)).containsOnly(7);
          built.clear();
          set(context, "feature.banner", "on");
          assertThat(limits(context)).containsOnly(7);
          assertThat(built).isEmpty();
          assertThat(set(context, "shop.limit", "8").applied()).isOne();
          assertThat(built).as("built without a call").hasSize(6).doesNotContain("bystander");
          assertThat(limits(context)).containsOnly(8);
        });
  }

  @Test
  void beanThatCannotBeBuiltBringsTheLastGoodValueBack() {
    local(Readers.class, Shop.bean())
        .run(context -> {
          set(context, "shop.limit", "8");
          assertThat(set(context, "shop.limit", "13").refused().get("local"))
              .contains("bean byValue");
          assertThat(limits(context)).containsOnly(8);
          assertThat(context.getBean(Shop.class).getLimit()).isEqualTo(8);
          assertThat(set(context, "shop.limit", "14").complete()).isTrue();
          assertThat(limits(context)).containsOnly(14);
        });
  }

  @Test
  void goodValueThatComesWithARefusedOneIsApplied() {
    record Beans() {
      @Bean
      @RefreshScope
      IntSupplier share(@Value("${shop.sum:4}") int sum, @Value("${shop.parts:2}") int parts) {
        int share = sum / parts;
        return () -> share;
      }
    }
    local(Beans.class)
        .run(context -> {
          settings(context).update(Map.of("shop.sum", "8", "shop.parts", "0"));
          context.getBean(SettingsService.class).refreshNow();
          assertThat(limits(context)).containsOnly(4);
          assertThat(settings(context).values()).containsOnlyKeys("shop.sum");
        });
  }

  @Test
  void lazyBeanIsTriedBeforeItsFirstCall() {
    record Beans() {
      @Bean
      @Lazy
      @RefreshScope
      IntSupplier share(@Value("${shop.parts:2}") int parts) {
        int share = 4 / parts;
        return () -> share;
      }
    }
    local(Beans.class)
        .run(context -> {
          assertThat(set(context, "shop.parts", "0").refused()).isNotEmpty();
          assertThat(limits(context)).containsOnly(2);
        });
  }

  @Test
  void singletonOfARefreshedConfigurationNeedsARestart() {
    local(Texts.class)
        .run(context ->
            assertThat(set(context, "shop.text", "new").needRestart().get("local"))
                .contains("bean made"));
  }

  @Test
  void withoutWavesAValueIsAppliedByARefreshOfTheApplication() {
    record OwnRefresh() {
      @Bean
      @RefreshScope
      Supplier<String> zone(@Value("${shop.zone:UTC}") String zone) {
        return () -> zone;
      }
    }
    local(OwnRefresh.class)
        .withPropertyValues("gossip.settings.refresh-scope=false")
        .run(context -> {
          assertThat(set(context, "shop.zone", "CET").needRestart()).containsKey("local");

          context
              .getBean(org.springframework.cloud.context.scope.refresh.RefreshScope.class)
              .refreshAll();

          assertThat(context.getBean("zone", Supplier.class).get()).isEqualTo("CET");
          assertThat(settings(context).outcome("shop.zone").applied()).isOne();
        });
  }

  @Test
  void listenersOfTheScopeAreStillTold() {
    local()
        .run(context -> {
          List<Object> events = new CopyOnWriteArrayList<>();
          context.addApplicationListener(events::add);
          set(context, "shop.limit", "8");
          assertThat(events).hasAtLeastOneElementOfType(RefreshScopeRefreshedEvent.class);
        });
  }

  private static List<Integer> limits(ApplicationContext context) {
    return context.getBeanProvider(IntSupplier.class).stream()
        .filter(AopUtils::isAopProxy)
        .map(IntSupplier::getAsInt)
        .toList();
  }

  /** The class is local, because the metadata of a member class would hide that of the starter. */
  private static Class<?> callsBetweenMethods() {
    @Configuration
    class Beans {
      @Bean
      @ConfigurationProperties("pool")
      Shop.Server server() {
        return new Shop.Server();
      }

      @Bean
      @RefreshScope
      IntSupplier port() {
        int port = server().getPort();
        return () -> port;
      }

      @Bean
      List<Object> holderOfTheProxy() {
        return List.of(port());
      }
    }
    return Beans.class;
  }

  @Test
  void beanFollowsPropertiesThatItGotFromAnotherBeanMethod() {
    local(callsBetweenMethods())
        .run(context -> {
          assertThat(set(context, "pool.port", "8").applied()).isOne();
          assertThat(context.getBean(IntSupplier.class).getAsInt()).isEqualTo(8);
        });
  }

  @Test
  void lookOfATransactionAtThePoolDoesNotKeepItOpen() {
    record Beans() {
      @Bean
      @RefreshScope
      @ConfigurationProperties("pool")
      HikariDataSource pool() {
        return new HikariDataSource();
      }
    }
    local(Beans.class)
        .run(context -> {
          HikariDataSource old =
              (HikariDataSource) context.getBean("pool", ScopedObject.class).getTargetObject();

          set(context, "pool.jdbc-url", "jdbc:h2:mem:");

          assertThat(old.isClosed()).isTrue();
        });
  }

  @Test
  void beanThatWasNullExistsAsSoonAsItsSwitchIsOn() {
    record Discounts() {
      @Bean
      @RefreshScope
      @Nullable IntSupplier discount(Shop shop) {
        return shop.getLimit() == 77 ? () -> 10 : null;
      }
    }
    local(Shop.bean(), Discounts.class)
        .withPropertyValues("gossip.settings.refresh-scope=false")
        .run(context -> {
          settings(context).set("shop.limit", "77");
          assertThat(context.getBean("discount", IntSupplier.class).getAsInt()).isEqualTo(10);
        });
  }

  @Test
  void routesThatSpringHasCollectedNeedARestart() {
    record Routes() {
      @Bean
      @RefreshScope
      RouterFunction<ServerResponse> routes(@Value("${shop.motto:old}") String motto) {
        return RouterFunctions.route().GET("/", request -> ServerResponse.ok().body(motto)).build();
      }
    }
    local(Routes.class)
        .run(context ->
            assertThat(set(context, "shop.motto", "new").needRestart()).containsKey("local"));
  }

  @Test
  void singletonThatHasCollectedAnInstanceWithoutItsProxyNeedsARestart() {
    record Strategies(Map<String, IntSupplier> byName, IntSupplier proxy, List<String> changing) {}
    record Discounts() {
      @Bean
      @RefreshScope
      IntSupplier discount(@Value("${shop.discount:1}") int percent) {
        return () -> percent;
      }

      @Bean
      Strategies strategies(ListableBeanFactory beans, IntSupplier proxy) {
        List<String> log = new ArrayList<>();
        List<String> outdatedView = log.subList(0, 0);
        log.add("later");
        return new Strategies(beans.getBeansOfType(IntSupplier.class), proxy, outdatedView);
      }
    }
    local(Discounts.class)
        .run(context -> {
          Map<String, IntSupplier> byName = context.getBean(Strategies.class).byName();
          assertThat(set(context, "shop.discount", "2").needRestart().get("local"))
              .contains("strategies");
          byName.replaceAll((name, wrapped) -> () -> 2 * wrapped.getAsInt());
          assertThat(set(context, "shop.discount", "3").needRestart().get("local"))
              .contains("strategies");
          byName.keySet().retainAll(List.of("discount"));
          assertThat(set(context, "shop.discount", "4").applied()).isOne();
        });
  }
}
