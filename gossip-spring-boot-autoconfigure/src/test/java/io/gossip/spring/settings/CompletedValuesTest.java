package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.configured;
import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.set;
import static io.gossip.spring.settings.Applications.settings;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.PostConstruct;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.util.Assert;
import tools.jackson.databind.json.JsonMapper;

/** Values that an init method checks or completes. */
class CompletedValuesTest {

  public static class Route {
    private String url = "default";
    String secret = "";

    public String getUrl() {
      return url;
    }

    public void setUrl(String url) {
      this.url = url;
    }
  }

  public static class Routes {
    @Autowired(required = false)
    @Nullable JsonMapper tool;

    @Autowired(required = false)
    @Nullable StringBuilder collaborator;

    @Autowired(required = false)
    @Nullable Shop shop;

    Runnable duringInit = () -> {};
    IntSupplier limit = () -> 0;
    String title = "";
    private final Route main = new Route();
    private Map<String, Route> others = new LinkedHashMap<>();

    public Route getMain() {
      return main;
    }

    public Map<String, Route> getOthers() {
      return others;
    }

    public void setOthers(Map<String, Route> others) {
      this.others = others;
    }

    public void setTitle(String title) {
      this.title = title;
    }

    @PostConstruct
    void complete() {
      duringInit.run();
      complete(main);
      others.values().forEach(Routes::complete);
      limit = () -> shop == null ? 0 : shop.getLimit();
    }

    private static void complete(Route route) {
      Assert.isTrue(!route.url.contains(" "), "no URL");
      route.url += "/api";
      route.secret = route.secret.isEmpty() ? UUID.randomUUID().toString() : route.secret;
    }

    String urls() {
      return main.url + " " + others.values().stream().map(Route::getUrl).toList();
    }
  }

  @Test
  void readerSeesNoValueBeforeItIsCompleteAndNoneThatIsRefused() {
    application()
        .run(context -> {
          Routes routes = context.getBean(Routes.class);
          List<String> seen = new CopyOnWriteArrayList<>();
          routes.duringInit = () -> seen.add(routes.urls());

          assertThat(set(context, "pool.others.c.url", "c c").refused()).isNotEmpty();
          settings(context).update(Map.of("pool.main.url", "m", "pool.others.b.url", "b"));

          // The refused value is tried once more after the good ones.
          assertThat(seen.stream().distinct())
              .containsExactly("default/api [a/api]", "m/api [a/api, b/api]");
          assertThat(routes.urls()).isEqualTo("m/api [a/api, b/api]");
        });
  }

  @Test
  void valueIsCompletedOnceWhateverChangesOrIsDeletedLater() {
    application()
        .run(context -> {
          Routes routes = context.getBean(Routes.class);
          set(context, "pool.main.url", "m");
          set(context, "pool.others.b.url", "b");
          set(context, "pool.others.a.url", "x");
          assertThat(routes.urls()).isEqualTo("m/api [x/api, b/api]");

          settings(context).values().keySet().forEach(settings(context)::remove);
          assertThat(routes.urls()).isEqualTo("default/api [a/api]");
        });
  }

  @Test
  void nestedObjectStaysTheSameAndKeepsItsSecret() {
    application()
        .run(context -> {
          Routes routes = context.getBean(Routes.class);
          Route route = routes.getOthers().values().iterator().next();
          String secret = route.secret;

          set(context, "pool.others.b.url", "b");
          assertThat(set(context, "pool.others.a.url", "x").applied()).isOne();

          assertThat(routes.getOthers()).containsEntry("a", route);
          assertThat(route.getUrl()).isEqualTo("x/api");
          assertThat(route.secret).isEqualTo(secret);
        });
  }

  @Test
  void derivedFunctionGoesOnReadingAnotherBean() {
    application()
        .withUserConfiguration(Shop.bean())
        .run(context -> {
          set(context, "pool.title", "new");
          set(context, "shop.limit", "9");
          assertThat(context.getBean(Routes.class).limit.getAsInt()).isEqualTo(9);
        });
  }

  @Test
  void initMethodThatCannotBeRepeatedHoldsBackWhatItReadsAndNothingElse() {
    application()
        .withBean(StringBuilder.class, () -> new StringBuilder())
        .run(context -> {
          Routes routes = context.getBean(Routes.class);
          assertThat(set(context, "pool.others.b.url", "b").needRestart().get("local"))
              .contains("init method");
          set(context, "pool.title", "new");

          assertThat(routes.urls()).isEqualTo("default/api [a/api]");
          assertThat(routes.title).isEqualTo("new");
        });
  }

  @Test
  void jsonMapperIsNoReasonForARestart() {
    application()
        .withBean(JsonMapper.class, () -> new JsonMapper())
        .run(context -> {
          assertThat(set(context, "pool.others.b.url", "b").applied()).isOne();
          assertThat(context.getBean(Routes.class).urls()).endsWith("b/api]");
        });
  }

  private static ApplicationContextRunner application() {
    record Beans() {
      @Bean
      @ConfigurationProperties("pool")
      Routes routes() {
        return new Routes();
      }
    }
    return local(Beans.class).withInitializer(configured(Map.of("pool.others.a.url", "a")));
  }
}
