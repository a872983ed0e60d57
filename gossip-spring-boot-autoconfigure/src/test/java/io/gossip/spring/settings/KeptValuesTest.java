package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.configured;
import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.set;
import static io.gossip.spring.settings.Applications.settings;
import static org.assertj.core.api.Assertions.assertThat;

import dev.openfeature.sdk.Client;
import io.gossip.setting.SettingUse;
import io.gossip.spring.Cluster;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.FilterConfig;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.aspectj.lang.annotation.Aspect;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.web.servlet.ServletContextInitializer;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
import org.springframework.core.env.Environment;
import org.springframework.mock.web.MockFilterConfig;
import org.springframework.web.servlet.config.annotation.CorsRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Beans that keep an old value in ways that are easy to miss. */
class KeptValuesTest {

  static class Labels implements FactoryBean<String> {
    private final Shop shop;
    private String unit = "";

    Labels(Shop shop) {
      this.shop = shop;
    }

    public void setUnit(String unit) {
      this.unit = unit;
    }

    @Override
    public String getObject() {
      return shop.getLimit() + unit;
    }

    @Override
    public Class<?> getObjectType() {
      return String.class;
    }
  }

  static class Stamp implements Filter {
    private final String text;
    private String state = "new";

    Stamp(Environment environment) {
      text = environment.getProperty("shop.stamp", "a");
    }

    @Override
    public void init(FilterConfig config) {
      state = config.getFilterName() + " " + text;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain) {}

    @Override
    public void destroy() {
      state = "destroyed";
    }

    public String state() {
      return state;
    }
  }

  record Stamps() {
    @Bean
    @RefreshScope
    Stamp stamp(Environment environment) {
      return new Stamp(environment);
    }

    @Bean
    String container(Stamp filter) {
      filter.init(new MockFilterConfig("stamp"));
      return filter.state();
    }
  }

  static class Texts {
    static String name = "old";
    int letters;

    public void setName(String value) {
      name = value;
    }

    public void setMotto(String motto) {
      letters = motto.length();
    }
  }

  @Test
  void productOfAFactoryNeedsARestart() {
    record Beans() {
      @Bean
      @ConfigurationProperties("pool")
      Labels label(Shop shop) {
        return new Labels(shop);
      }
    }
    local(Shop.bean(), Beans.class)
        .run(context -> {
          assertThat(context.getBean("label")).isEqualTo("7");

          assertThat(set(context, "shop.limit", "8").needRestart()).containsKey("local");
          assertThat(set(context, "pool.unit", "kg").needRestart()).containsKey("local");
        });
  }

  @Test
  void prototypeNeedsARestartOnlyIfASingletonHoldsIt() {
    record Beans() {
      @Bean
      @Scope("prototype")
      Integer held(@Value("${shop.held:1}") int value) {
        return value;
      }

      @Bean
      @Scope("prototype")
      Long free(@Value("${shop.free:1}") long value) {
        return value;
      }

      @Bean
      String holder(Integer held) {
        return held.toString();
      }
    }
    local(Beans.class)
        .run(context -> {
          assertThat(set(context, "shop.held", "2").needRestart()).containsKey("local");
          assertThat(set(context, "shop.free", "2").applied()).isOne();
        });
  }

  @Test
  void deletionBringsBackAStaticDefaultAndReportsOneThatCannotBeRead() {
    record Beans() {
      @Bean
      @ConfigurationProperties("shop")
      Texts texts() {
        return new Texts();
      }
    }
    local(Beans.class)
        .run(context -> {
          settings(context).update(Map.of("shop.name", "new", "shop.motto", "new"));

          settings(context).remove("shop.name");
          settings(context).remove("shop.motto");

          assertThat(Texts.name).isEqualTo("old");
          assertThat(
                  new LocalUse(context.getBean(SettingsService.class), Set.of("shop.motto"))
                      .of("shop.motto")
                      .state())
              .isEqualTo(SettingUse.State.NEEDS_RESTART);
          assertThat(set(context, "shop.motto", "again").applied()).isOne();
        });
  }

  @Test
  void rebuiltFilterIsInitializedAsTheContainerDidIt() {
    local(Stamps.class)
        .run(context -> {
          Stamp old = context.getBean("scopedTarget.stamp", Stamp.class);

          set(context, "shop.stamp", "b");

          assertThat(context.getBean(Stamp.class).state()).isEqualTo("stamp b");
          assertThat(old.state()).isEqualTo("destroyed");
        });
  }

  @Test
  void copyFromABeanThatReadsTheEnvironmentNeedsARestart() {
    local(Stamps.class)
        .run(context ->
            assertThat(set(context, "shop.stamp", "b").needRestart()).containsKey("local"));
  }

  @Test
  void registrationInTheWebServerNeedsARestart() {
    record Beans() {
      @Bean
      @RefreshScope
      ServletContextInitializer registration(Shop shop) {
        return server -> server.setSessionTimeout(shop.getLimit());
      }
    }
    local(Shop.bean(), Beans.class)
        .run(context ->
            assertThat(set(context, "shop.limit", "8").needRestart()).containsKey("local"));
  }

  @Test
  void placeholderInABeanDefinitionIsNotCountedAsApplied() {
    local(Shop.bean())
        .withBean(PropertySourcesPlaceholderConfigurer.class)
        .withBean(
            "fromXml",
            Shop.Server.class,
            Shop.Server::new,
            definition -> definition.getPropertyValues().add("port", "${shop.limit:1}"))
        .run(context -> {
          assertThat(set(context, "shop.limit", "8").needRestart().get("local")).contains("XML");
          assertThat(context.getBean(Shop.Server.class).getPort()).isOne();
        });
  }

  @Test
  void flagThatIsReadOnlyDuringTheStartNeedsARestart() {
    record Beans() {
      @Bean
      Boolean once(Client flags) {
        return flags.getBooleanValue("once", false);
      }
    }
    local(Beans.class)
        .withInitializer(configured(Map.of("feature.once", false, "feature.other", false)))
        .run(context -> {
          assertThat(set(context, "feature.once", "on").needRestart()).containsKey("local");
          assertThat(set(context, "feature.other", "on").applied()).isOne();
        });
  }

  @Test
  void copyThatSpringAsksForOnceNeedsARestart() {
    record Cors(Shop shop) implements WebMvcConfigurer {
      @Override
      public void addCorsMappings(CorsRegistry registry) {
        registry.addMapping("/**").maxAge(shop.getLimit());
      }
    }
    record Runner(Shop shop, AtomicInteger copy) implements CommandLineRunner {
      @Override
      public void run(String... arguments) {
        copy.set(shop.getLimit());
      }
    }
    record WhenReady(Shop shop, AtomicInteger copy) {
      @EventListener(ApplicationReadyEvent.class)
      @SuppressWarnings("UnusedMethod") // Spring calls it
      void ready() {
        copy.set(shop.getLimit());
      }
    }
    for (Class<?> copier : List.of(Cors.class, Runner.class, WhenReady.class)) {
      local(Shop.bean(), AtomicInteger.class, copier)
          .run(context ->
              assertThat(set(context, "shop.limit", "8").needRestart())
                  .as(copier.getSimpleName())
                  .containsKey("local"));
    }
  }

  @Test
  void runnerHasTheValueThatItsMemberFetched() {
    record Runner(Shop shop, AtomicInteger copy) implements CommandLineRunner {
      @Override
      public void run(String... arguments) {
        copy.set(shop.getLimit());
      }
    }
    Applications.member("first")
        .run(first -> {
          set(first, "shop.limit", "8");
          Applications.member("second", Shop.bean(), AtomicInteger.class, Runner.class)
              .withPropertyValues(
                  "gossip.seeds=127.0.0.1:" + Cluster.port(first),
                  "gossip.settings.startup-timeout=30s")
              .run(second -> assertThat(settings(second).outcome("shop.limit").applied()).isOne());
        });
  }

  @Test
  void copyFromTheEnvironmentNeedsARestartAlthoughAnotherBeanFollows() {
    record Beans() {
      @Bean
      String label(Environment environment) {
        return environment.getProperty("shop.limit", "");
      }
    }
    local(Shop.bean(), Beans.class)
        .run(context ->
            assertThat(set(context, "shop.limit", "8").needRestart()).containsKey("local"));
  }

  @Aspect
  @RefreshScope
  static class Audit {
    @Value("${shop.audit:true}")
    boolean isOn;
  }

  @Test
  void aspectNeedsARestartBecauseSpringKeepsItsFirstInstance() {
    local(Audit.class)
        .run(context ->
            assertThat(set(context, "shop.audit", "false").needRestart()).containsKey("local"));
  }

  @Test
  void valueThatAPlaceholderConfigurerOverridesIsNotCountedAsApplied() {
    record Beans() {
      @Bean
      static PropertySourcesPlaceholderConfigurer own() {
        Properties values = new Properties();
        values.setProperty("shop.own", "10");
        PropertySourcesPlaceholderConfigurer own = new PropertySourcesPlaceholderConfigurer();
        own.setProperties(values);
        own.setLocalOverride(true);
        return own;
      }

      @Bean
      @RefreshScope
      Supplier<String> text(
          @Value("${shop.own}") String own, @Value("${shop.own}/${shop.free:}") String both) {
        return () -> own + both;
      }
    }
    local(Beans.class)
        .run(context -> {
          assertThat(set(context, "shop.own", "1").refused().get("local"))
              .contains("placeholder configurer");
          assertThat(set(context, "shop.free", "a").applied()).isOne();
        });
  }

  @Test
  void listenerIsToldOfStoredValuesAtAStartAsOfFetchedOnes(@TempDir Path folder) {
    List<Set<String>> told = new CopyOnWriteArrayList<>();
    ApplicationContextRunner stored =
        Applications.member("shop")
            .withPropertyValues("gossip.settings.file=" + folder.resolve("file"));
    stored.run(context -> set(context, "shop.limit", "8"));

    stored
        .withInitializer(context ->
            context.addApplicationListener(event -> {
              if (event instanceof PayloadApplicationEvent<?> any
                  && any.getPayload() instanceof SettingsChangedEvent changed) {
                told.add(changed.keys());
              }
            }))
        .run(context -> assertThat(told).containsExactly(Set.of("shop.limit")));
  }
}
