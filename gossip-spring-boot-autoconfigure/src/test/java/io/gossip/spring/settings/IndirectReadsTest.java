package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.set;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.PostConstruct;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.ApplicationRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.WebSecurity;
import org.springframework.security.config.annotation.web.configuration.WebSecurityCustomizer;
import org.springframework.web.client.RestClient;

/** Getters that are called in lambdas, helpers and superclasses. */
class IndirectReadsTest {

  record InCustomizer() {
    @Bean
    StringBuilder rules(Shop shop) {
      Customizer<StringBuilder> customizer = rules -> rules.append(shop.getLimit());
      StringBuilder rules = new StringBuilder();
      customizer.customize(rules);
      return rules;
    }
  }

  record InCustomizerClass(Shop shop) implements WebSecurityCustomizer {
    @Override
    public void customize(WebSecurity web) {
      web.ignoring().requestMatchers("/" + shop.getLimit());
    }
  }

  record InStream() {
    @Bean
    List<Integer> limits(Shop shop) {
      return Stream.of(shop).map(Shop::getLimit).toList();
    }
  }

  record InBuilder() {
    @Bean
    RestClient.Builder client(Shop shop) {
      return RestClient.builder()
          .defaultHeaders(headers -> headers.setContentLength(shop.getLimit()));
    }
  }

  record InRunner() {
    @Bean
    ApplicationRunner runner(Shop shop) {
      StringBuilder copy = new StringBuilder();
      return arguments -> copy.append(shop.getLimit());
    }
  }

  record Limit(int value) {
    Limit(Shop shop) {
      this(shop.getLimit());
    }

    static String describe(Shop shop) {
      return new Limit(shop).toString();
    }
  }

  record InHelper() {
    @Bean
    String text(Shop shop) {
      return Limit.describe(shop);
    }
  }

  static class Base {
    private final Shop shop;
    int limit;

    Base(Shop shop) {
      this.shop = shop;
    }

    @PostConstruct
    void copy() {
      limit = shop.getLimit();
    }
  }

  static class InSuperclass extends Base {
    InSuperclass(Shop shop) {
      super(shop);
    }
  }

  record InEachCall() {
    @Bean
    IntSupplier limit(Shop shop) {
      return () -> Stream.of(shop).mapToInt(Shop::getLimit).sum();
    }
  }

  record InEachRequest() {
    @Bean
    RestClient.Builder client(Shop shop) {
      return RestClient.builder()
          .defaultRequest(request -> request.attribute("limit", shop.getLimit()))
          .defaultHeaders(headers -> headers.add("Shop", "1"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        InCustomizer.class,
        InCustomizerClass.class,
        InStream.class,
        InBuilder.class,
        InRunner.class,
        InHelper.class,
        InSuperclass.class
      })
  void codeThatRunsOnceNeedsARestart(Class<?> reader) {
    local(Shop.bean(), reader)
        .run(context ->
            assertThat(set(context, "shop.limit", "5").needRestart()).containsKey("local"));
  }

  @ParameterizedTest
  @ValueSource(classes = {InEachCall.class, InEachRequest.class})
  void lambdaThatIsKeptFollows(Class<?> reader) {
    local(Shop.bean(), reader)
        .run(context -> assertThat(set(context, "shop.limit", "5").applied()).isOne());
  }
}
