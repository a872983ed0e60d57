package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.configured;
import static io.gossip.spring.settings.Applications.member;
import static io.gossip.spring.settings.Applications.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import feign.Client;
import feign.RequestInterceptor;
import feign.Response;
import feign.codec.Decoder;
import feign.codec.StringDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignAutoConfiguration;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;

/** Feign clients that send nothing, and answer with the URL and the time-out of their request. */
class FeignSettingsTest {

  private static final String CLIENT = "spring.cloud.openfeign.client.";

  @FeignClient(
      contextId = "stock",
      name = "${shop.service:stock}",
      url = "${shop.stock}",
      configuration = Limited.class)
  interface Stock {
    @GetMapping("/tea")
    String tea();
  }

  @FeignClient("billing")
  interface Billing {
    @GetMapping("/tea")
    String tea();
  }

  record Limited() {
    @Bean
    RequestInterceptor limitHeader(Shop shop) {
      int limit = shop.getLimit();
      return request -> request.header("Limit", String.valueOf(limit));
    }
  }

  @EnableFeignClients(clients = {Stock.class, Billing.class})
  record Clients() {
    @Bean
    Client echo() {
      return (request, options) ->
          Response.builder()
              .request(request)
              .status(200)
              .body(request.url() + " " + options.readTimeoutMillis(), StandardCharsets.UTF_8)
              .build();
    }

    @Bean
    Decoder text() {
      return new StringDecoder();
    }
  }

  record Callers(Stock stock, Billing billing) {}

  private final ApplicationContextRunner shop =
      member("shop", Clients.class, Callers.class, Shop.bean())
          .withConfiguration(AutoConfigurations.of(FeignAutoConfiguration.class))
          .withPropertyValues("spring.cloud.openfeign.httpclient.hc5.enabled=false")
          .withInitializer(
              configured(
                  Map.of(
                      "shop.stock",
                      "http://localhost/old",
                      CLIENT + "config.billing.url",
                      "${shop.billing:http://localhost/old}",
                      CLIENT + "config.default.read-timeout",
                      "${shop.patience:1000}")));

  @Test
  void urlOfTheAnnotationFollowsAtTheNextStart(@TempDir Path folder) {
    ApplicationContextRunner stored =
        shop.withPropertyValues("gossip.settings.file=" + folder.resolve("file"));
    stored.run(context ->
        assertThat(set(context, "shop.stock", "localhost/new/").needRestart().get("shop"))
            .contains("next start"));
    stored.run(context -> {
      assertThat(context.getBean(Stock.class).tea()).startsWith("http://localhost/new/tea");
      assertThat(set(context, "shop.stock", "localhost/new/").applied()).isOne();
    });
  }

  @Test
  void textThatIsNoUrlIsRefused() {
    shop.withPropertyValues(CLIENT + "refresh-enabled=true")
        .run(context -> {
          assertThatThrownBy(() -> set(context, "shop.stock", "http://a b"))
              .hasMessageContaining("a URL");
          assertThatThrownBy(() -> set(context, "shop.billing", "http://a b"))
              .hasMessageContaining("a URL");
        });
  }

  @Test
  void nameOfAClientNeedsTheConfiguration() {
    shop.run(context ->
        assertThat(set(context, "shop.service", "depot").needRestart().get("shop"))
            .contains("into the configuration"));
  }

  @Test
  void propertiesOfAClientNeedARestart() {
    shop.run(context ->
        assertThat(set(context, "shop.patience", "2000").needRestart()).containsKey("shop"));
  }

  @Test
  void theyDoSoEvenIfABeanOfTheRefreshScopeFollowsTheSameKey() {
    record Beans() {
      @Bean
      @RefreshScope
      IntSupplier patience(@Value("${shop.patience:1000}") int millis) {
        return () -> millis;
      }
    }
    shop.withUserConfiguration(Beans.class)
        .run(context ->
            assertThat(set(context, "shop.patience", "2000").needRestart()).containsKey("shop"));
  }

  @Test
  void clientThatCanBeRefreshedFollowsItsUrlAndTimeOut() {
    shop.withPropertyValues(CLIENT + "refresh-enabled=true")
        .run(context -> {
          assertThat(context.getBean(Billing.class).tea())
              .isEqualTo("http://localhost/old/tea 1000");
          assertThat(set(context, "shop.billing", "http://localhost/new").applied()).isOne();
          assertThat(set(context, "shop.patience", "2000").applied()).isOne();
          assertThat(context.getBean(Billing.class).tea())
              .isEqualTo("http://localhost/new/tea 2000");
        });
  }

  @Test
  void copyInTheConfigurationOfAClientNeedsARestart() {
    shop.run(context -> {
      assertThat(set(context, "shop.limit", "77").needRestart().get("shop"))
          .contains("limitHeader");
      assertThat(set(context, "shop.prices.tea", "2").applied()).isOne();
    });
  }
}
