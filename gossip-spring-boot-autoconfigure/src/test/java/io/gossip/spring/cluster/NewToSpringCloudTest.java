package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import feign.Client;
import feign.Feign;
import feign.RequestLine;
import io.gossip.spring.Cluster;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.restclient.RestTemplateBuilder;
import org.springframework.boot.restclient.RestTemplateCustomizer;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.loadbalancer.DeferringLoadBalancerInterceptor;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.client.loadbalancer.reactive.DeferringLoadBalancerExchangeFilterFunction;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClient;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.security.crypto.encrypt.Encryptors;
import org.springframework.security.crypto.encrypt.TextEncryptor;
import org.springframework.util.ObjectUtils;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.ExchangeFilterFunction;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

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
  void besideOtherProjectsOfSpringCloudAnUnusableKeyStillStopsTheStart() {
    assertThatThrownBy(() -> cluster.plain("shop", "encrypt.key=k", "encrypt.salt=pepper"))
        .hasStackTraceContaining("Non-hex character");
  }

  @Test
  void theyGetOnlyTheirOwnInterceptorsAndFiltersUnlessTheyAskForTheBalancers() {
    Injected injected = cluster.plain(Intercepting.class, "shop").getBean(Injected.class);

    assertThat(injected.interceptor()).isSameAs(Intercepting.INTERCEPTOR);
    assertThat(injected.interceptors()).containsExactly(Intercepting.INTERCEPTOR);
    assertThat(injected.filter()).isSameAs(Intercepting.FILTER);
    assertThat(injected.filters().orderedStream()).containsExactly(Intercepting.FILTER);
    assertThat(List.of(injected.deferringLoadBalancerInterceptor(), injected.qualified()))
        .containsOnly(injected.typed());
  }

  @Test
  void theBalancersFilterIsInjectedWhereNoOtherCanBeMeant() {
    assertThat(cluster.plain(Balancing.class, "shop").getBean(Balancing.class).filter())
        .isInstanceOf(DeferringLoadBalancerExchangeFilterFunction.class);
  }

  @Test
  void theirBeansKeepPlainNamesAndTheirHandlerMappingIsFoundByType() {
    ConfigurableApplicationContext shop = cluster.web(PlainNames.class, "shop");

    assertThat(shop.getBeanNamesForType(PlainNames.Own.class)).hasSize(4);
    assertThat(shop.getBean(HealthEndpoint.class).healthForPath("gossip")).isNotNull();
    assertThat(shop.getBean(RequestMappingHandlerMapping.class))
        .isSameAs(shop.getBean("requestMappingHandlerMapping"));
  }

  @Test
  void callsToEverNewHostsDoNotFillTheirHeapWithMeters() {
    MeterRegistry meters =
        cluster
            .plain(
                "crawler",
                "management.defaults.metrics.export.enabled=false",
                "management.simple.metrics.export.enabled=true")
            .getBean(SimpleMeterRegistry.class);
    for (int i = 0; i < 3000; i++) {
      meters.timer("http.client.requests", "client.name", "host" + i).record(Duration.ZERO);
    }

    assertThat(meters.find("http.client.requests").timers()).hasSize(1000);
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

  @Test
  void soDoesAFeignClientThatTheyWrap() {
    try (Servers servers = new Servers()) {
      String outside = "http://localhost:" + servers.start("outside").port();

      assertThat(callByHand(cluster.plain(Wrapping.class, "shop"), outside)).isEqualTo("outside");
    }
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void theLogNamesALeftoverAnnotationThatTakesAHostForAService(CapturedOutput output) {
    RestTemplate rest = cluster.plain(Customizing.class, "shop").getBean(RestTemplate.class);

    assertThatThrownBy(() -> rest.delete("http://localhost/")).isInstanceOf(RuntimeException.class);
    assertThatThrownBy(() -> rest.delete("http://stock/")).isInstanceOf(RuntimeException.class);
    assertThat(output)
        .contains("localhost (if that is a machine", "stock (if that is", "without @LoadBalanced")
        .contains("this node has joined the cluster");
  }

  @ParameterizedTest
  @CsvSource({
    "own.url, host",
    "spring.cloud.openfeign.client.config.localhost.url, host",
    "unused, member"
  })
  void itsUrlMeansTheHostEvenIfMembersOfferAServiceOfThatName(String property, String called) {
    try (Servers servers = new Servers()) {
      String host = "=http://localhost:" + servers.start("host").port();
      String[] member = Servers.offering(servers.start("member"));
      ConfigurableApplicationContext shop =
          cluster.plain(
              WrappingWithUrl.class,
              "localhost",
              ObjectUtils.addObjectToArray(member, property + host));
      Cluster.awaitInstances(shop, "localhost", 1);

      assertThat(shop.getBean(WithUrl.class).who()).isEqualTo(called);
    }
  }

  private static String callByHand(ConfigurableApplicationContext application, String url) {
    return Feign.builder().client(application.getBean(Client.class)).target(Who.class, url).who();
  }

  interface Who {
    @RequestLine("GET /who")
    String who();
  }

  record Injected(
      ClientHttpRequestInterceptor interceptor,
      List<ClientHttpRequestInterceptor> interceptors,
      ExchangeFilterFunction filter,
      ObjectProvider<ExchangeFilterFunction> filters,
      ClientHttpRequestInterceptor deferringLoadBalancerInterceptor,
      @Qualifier("deferringLoadBalancerInterceptor") ClientHttpRequestInterceptor qualified,
      DeferringLoadBalancerInterceptor typed) {}

  record Balancing(ExchangeFilterFunction filter) {}

  @Import(Injected.class)
  static class Intercepting {
    static final ClientHttpRequestInterceptor INTERCEPTOR =
        (request, body, next) -> next.execute(request, body);
    static final ExchangeFilterFunction FILTER = (request, next) -> next.exchange(request);

    @Bean
    ClientHttpRequestInterceptor signing() {
      return INTERCEPTOR;
    }

    @Bean
    ExchangeFilterFunction logging() {
      return FILTER;
    }
  }

  static class Wrapping {

    @Bean
    static BeanPostProcessor tracing() {
      return new BeanPostProcessor() {
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
          return bean instanceof Client client
              ? (Client) (request, options) -> client.execute(request, options)
              : bean;
        }
      };
    }
  }

  @FeignClient(name = "localhost", url = "${own.url:}")
  interface WithUrl {
    @GetMapping("/who")
    String who();
  }

  @Import(Wrapping.class)
  @EnableFeignClients(clients = WithUrl.class)
  @LoadBalancerClient("localhost") // so the name is a service with any port
  static class WrappingWithUrl {}

  static class PlainNames {
    record Own() {}

    @Bean
    Own healthEndpoint() {
      return new Own();
    }

    @Bean
    Own inetUtils() {
      return new Own();
    }

    @Bean
    Own zoneConfig() {
      return new Own();
    }

    @Bean
    Own environmentManager() {
      return new Own();
    }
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
