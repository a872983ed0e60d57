package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import feign.Client;
import feign.Feign;
import feign.RequestLine;
import io.gossip.spring.Cluster;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.restclient.RestTemplateBuilder;
import org.springframework.boot.restclient.RestTemplateCustomizer;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.security.crypto.encrypt.Encryptors;
import org.springframework.security.crypto.encrypt.TextEncryptor;
import org.springframework.web.client.RestTemplate;

/** The beans of applications that get Spring Cloud only with the starter. */
@Tag("slow")
@SuppressWarnings("removal") // RestTemplate, from Spring Framework 7.1 on
class NewToSpringCloudTest {

  private static final String OFF = "gossip.enabled=false";

  private final Cluster cluster = new Cluster();

  @AfterEach
  void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(classes = {Encrypting.class, EncryptingByDefault.class})
  void theirEncryptorIsTheOnlyOne(Class<?> own) {
    assertThat(cluster.plain(own, "shop", OFF).getBeanNamesForType(TextEncryptor.class))
        .containsExactly("tokens");
  }

  @Test
  void springCloudsEncryptorStaysIfItIsAloneOrHasAKey() {
    assertThat(cluster.plain("shop").getBeanNamesForType(TextEncryptor.class))
        .containsExactly("textEncryptor");
    assertThat(
            cluster
                .plain(Encrypting.class, "shop", "encrypt.key=k")
                .getBeanNamesForType(TextEncryptor.class))
        .containsExactlyInAnyOrder("textEncryptor", "tokens");
  }

  @Test
  void theirCustomizerKeepsItsNameAndServicesAreCalled() {
    try (Servers servers = new Servers()) {
      ConfigurableApplicationContext stock =
          cluster.plain(Customizing.class, "stock", Servers.offering(servers.start("apples")));
      Cluster.awaitInstances(stock, "stock", 1);

      assertThat(stock.getBean(RestTemplate.class).getForObject("http://stock/who", String.class))
          .isEqualTo("apples");
      assertThat(stock.getBean(Customizing.class).wasApplied).isTrue();
    }
  }

  @Test
  void feignClientsThatTheyBuildByHandCallHostsAndServices() {
    try (Servers servers = new Servers()) {
      String outside = "http://localhost:" + servers.start("outside").port();
      ConfigurableApplicationContext stock =
          cluster.plain("stock", Servers.offering(servers.start("apples")));
      Cluster.awaitInstances(stock, "stock", 1);

      assertThat(callByHand(stock, "http://stock")).isEqualTo("apples");
      assertThat(callByHand(stock, outside)).isEqualTo("outside");
      assertThat(callByHand(cluster.plain("off", OFF), outside)).isEqualTo("outside");
    }
  }

  private static String callByHand(ConfigurableApplicationContext application, String url) {
    return Feign.builder().client(application.getBean(Client.class)).target(Who.class, url).who();
  }

  interface Who {
    @RequestLine("GET /who")
    String who();
  }

  static class Encrypting {

    @Bean
    TextEncryptor tokens() {
      return Encryptors.noOpText();
    }
  }

  static class EncryptingByDefault {

    @Bean
    @ConditionalOnMissingBean
    TextEncryptor tokens() {
      return Encryptors.noOpText();
    }
  }

  static class Customizing {
    final AtomicBoolean wasApplied = new AtomicBoolean();

    @Bean
    RestTemplateCustomizer restTemplateCustomizer() {
      return template -> wasApplied.set(true);
    }

    @Bean
    @LoadBalanced
    RestTemplate restTemplate(RestTemplateBuilder builder) {
      return builder.build();
    }
  }
}
