package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.configured;
import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.openfeature.sdk.Client;
import io.gossip.spring.Cluster;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.FilterConfig;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.EmbeddedValueResolverAware;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.util.StringValueResolver;

/** A reader that follows a key does not hide one that has read it for good. */
class CopiedAtStartTest {

  static class LikeAListenerAnnotation implements EmbeddedValueResolverAware {
    @Nullable String queue;

    @Override
    public void setEmbeddedValueResolver(StringValueResolver resolver) {
      queue = resolver.resolveStringValue("${shop.queue:old}");
    }
  }

  static class InConstructor {
    String queue;

    InConstructor(Environment environment) {
      queue = environment.getProperty("shop.queue", "old");
    }
  }

  record InBeanMethod() {
    @Bean
    String queue(Environment environment) {
      return environment.getProperty("shop.queue", "old");
    }
  }

  record Updater(InConstructor bean, Environment environment) {
    @EventListener
    void on(SettingsChangedEvent event) {
      bean.queue = environment.getProperty("shop.queue", "old");
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {LikeAListenerAnnotation.class, InConstructor.class, InBeanMethod.class})
  void copyNeedsARestartAlthoughOtherCodeReadsTheKeyEachTime(Class<?> copier) {
    local(copier)
        .run(context -> {
          assertThat(context.getEnvironment().getProperty("shop.queue")).isNull();
          assertThat(set(context, "shop.queue", "new").needRestart()).containsKey("local");
        });
  }

  @Test
  void listenerThatReadsTheKeyIsTrustedToPassItOn() {
    local(InConstructor.class, Updater.class)
        .run(context -> assertThat(set(context, "shop.queue", "new").applied()).isOne());
  }

  static class WithFlag {
    volatile boolean isOn;

    WithFlag(Client flags) {
      isOn = flags.getBooleanValue("sale", false);
    }
  }

  @Test
  void copyOfAFlagNeedsARestartUntilAHandlerReadsItAgain() {
    local(WithFlag.class)
        .run(context -> {
          Client flags = context.getBean(Client.class);
          WithFlag bean = context.getBean(WithFlag.class);
          assertThat(flags.getBooleanValue("sale", false)).isFalse();
          assertThat(set(context, "feature.sale", "off").needRestart()).containsKey("local");

          flags.onProviderConfigurationChanged(
              event -> bean.isOn = flags.getBooleanValue("sale", false));
          set(context, "feature.sale", "on");
          await().atMost(Cluster.PATIENCE).until(() -> bean.isOn);
          assertThat(Applications.settings(context).outcome("feature.sale").applied()).isOne();
        });
  }

  @Test
  void beanMethodThatReadsAFieldOfItsPropertiesClassHasACopy() {
    @SuppressWarnings({"EffectivelyPrivate", "UnusedMethod"}) // Spring binds it
    @ConfigurationProperties("shop")
    class Queues {
      private String queue = "old";

      public String getQueue() {
        return queue;
      }

      public void setQueue(String queue) {
        this.queue = queue;
      }

      @Bean
      String name() {
        return queue;
      }
    }
    local()
        .withBean(Queues.class, Queues::new)
        .run(context -> {
          assertThat(set(context, "shop.queue", "new").needRestart().get("local"))
              .contains("bean name");
          assertThat(context.getBean(Queues.class).getQueue()).isEqualTo("new");
        });
  }

  @ParameterizedTest
  @ValueSource(classes = {InFilter.class, InStart.class})
  void soHasAMethodThatStartsABean(Class<?> copier) {
    local(Shop.bean(), copier)
        .run(context ->
            assertThat(set(context, "shop.limit", "5").needRestart()).containsKey("local"));
  }

  record InFilter(Shop shop) implements Filter {
    @Override
    public void init(FilterConfig config) {
      config.getServletContext().setAttribute("limit", shop.getLimit());
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain) {}
  }

  static class InStart implements Lifecycle {
    private final Shop shop;
    private int limit;

    InStart(Shop shop) {
      this.shop = shop;
    }

    @Override
    public void start() {
      limit = shop.getLimit();
    }

    @Override
    public void stop() {
      limit = 0;
    }

    @Override
    public boolean isRunning() {
      return limit > 0;
    }
  }

  @Test
  void parentContextWithoutSettingsNeverFollows() {
    @EnableConfigurationProperties
    record Bootstrap(Shop shop) {}
    new ApplicationContextRunner()
        .withUserConfiguration(Shop.bean(), Bootstrap.class)
        .run(parent ->
            local(Shop.bean())
                .withParent(parent)
                .run(context ->
                    assertThat(set(context, "shop.limit", "5").needRestart().get("local"))
                        .contains("parent context")));
  }

  @Test
  void expressionOfAConditionNeedsTheConfiguration() {
    @ConditionalOnExpression("${shop.limit:1} > 3")
    record Wholesale() {}
    local(Shop.bean(), Wholesale.class)
        .run(context ->
            assertThat(set(context, "shop.limit", "5").needRestart().get("local"))
                .contains("a condition"));
  }

  @Test
  void beanOfAChildContextThatIsCreatedLaterNeedsARestartWhileThatIsOpen() {
    record Beans() {
      @Bean
      Integer weight(@Value("${shop.limit:1}") int limit) {
        return limit;
      }
    }
    local(Shop.bean())
        .run(context -> {
          new ApplicationContextRunner()
              .withParent(context)
              .withUserConfiguration(Beans.class)
              .run(child ->
                  assertThat(set(context, "shop.limit", "5").needRestart().get("local"))
                      .contains("weight"));
          assertThat(set(context, "shop.limit", "6").applied()).isOne();
        });
  }

  @Test
  void soDoesAPropertiesBeanOfSuchAContext() {
    local()
        .run(context ->
            new ApplicationContextRunner()
                .withParent(context)
                .withUserConfiguration(Shop.bean())
                .run(child ->
                    assertThat(set(context, "shop.limit", "5").needRestart())
                        .containsKey("local")));
  }

  static class Lists {
    final List<String> added = new ArrayList<>();
    final List<String> replaced = new ArrayList<>();

    public void setAdded(String text) {
      added.addAll(List.of(text.split(",")));
    }

    public void setReplaced(String text) {
      replaced.clear();
      replaced.addAll(List.of(text.split(",")));
    }
  }

  @Test
  void setterThatOnlyAddsNeedsARestartAndOneThatClearsFollows() {
    record Beans() {
      @Bean
      @ConfigurationProperties("shop")
      Lists lists() {
        return new Lists();
      }
    }
    local(Beans.class)
        .withInitializer(configured(Map.of("shop.added", "a,b", "shop.replaced", "a,b")))
        .run(context -> {
          assertThat(set(context, "shop.added", "c").needRestart()).containsKey("local");
          assertThat(set(context, "shop.replaced", "c").applied()).isOne();
          assertThat(context.getBean(Lists.class).added).containsExactly("a", "b");
          assertThat(context.getBean(Lists.class).replaced).containsExactly("c");
        });
  }

  @Test
  void keyThatChoosesAnImportedFileNeverApplies() {
    Applications.local()
        .withInitializer(
            Applications.configured(
                Map.of("spring.config.import", "optional:${shop.region:eu}.yml")))
        .run(context ->
            assertThat(Applications.set(context, "shop.region", "us").needRestart().values())
                .singleElement()
                .asString()
                .contains("an import"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"logging.file.name", "dubbo.consumer.timeout"})
  void keyOfALibraryThatStartsEarlierNeverApplies(String key) {
    Applications.local()
        .withPropertyValues("gossip.settings.keys=" + key)
        .run(context -> assertThat(Applications.set(context, key, "1").needRestart()).hasSize(1));
  }
}
