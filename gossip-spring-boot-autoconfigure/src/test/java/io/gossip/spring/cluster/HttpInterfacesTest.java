package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.http.client.autoconfigure.service.HttpServiceClientProperties;
import org.springframework.boot.restclient.RestClientCustomizer;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClients;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.ServiceInstanceListSuppliers;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.io.InputStreamResource;
import org.springframework.core.io.Resource;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.mock.http.client.MockClientHttpResponse;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.support.RestClientHttpServiceGroupConfigurer;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.function.client.support.WebClientHttpServiceGroupConfigurer;
import org.springframework.web.service.annotation.GetExchange;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.annotation.PostExchange;
import org.springframework.web.service.registry.AbstractHttpServiceRegistrar;
import org.springframework.web.service.registry.HttpServiceGroup.ClientType;
import org.springframework.web.service.registry.HttpServiceProxyRegistry;
import org.springframework.web.service.registry.ImportHttpServices;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.DisposableServer;

/** HTTP interfaces that call services and fixed hosts. A group's name begins with its client. */
@Tag("slow")
class HttpInterfacesTest {

  private static final Cluster cluster = new Cluster();
  private static final Servers servers = new Servers();
  private static final AtomicInteger requests = new AtomicInteger();
  private static DisposableServer instance;
  private static String outside;
  private static ConfigurableApplicationContext shop;

  @BeforeAll
  static void start() {
    instance = servers.start("instance");
    outside = "http://localhost:" + servers.start("outside").port();
    shop =
        cluster.plain(
            Shop.class,
            "shop",
            "outside=" + outside,
            "spring.http.serviceclient.rest-property.base-url=" + outside,
            "spring.http.serviceclient.web-property.base-url=" + outside,
            "spring.http.serviceclient.rest-lb.base-url=lb://rest",
            "spring.http.serviceclient.web-lb.base-url=lb://web");
    for (String service : List.of("rest", "web")) {
      cluster.plain(service, Servers.offering(instance));
      Cluster.awaitInstances(shop, service, 1);
    }
  }

  @AfterAll
  static void stop() {
    servers.close();
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"rest", "web"})
  void aFixedHostIsCalledWhereverItsUrlStands(String client) {
    assertThat(group(shop, client + "-property").who()).isEqualTo("outside");
    assertThat(group(shop, client + "-code").who()).isEqualTo("outside");
    assertThat(group(shop, client).whoIsOutside()).isEqualTo("outside");
    assertThat(group(shop, client).whoIsAt(URI.create(outside + "/who"))).isEqualTo("outside");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rest", "rest-code", "rest-property", "web"})
  void anUploadToItIsStreamed(String group) {
    URI url =
        URI.create("http://localhost:" + servers.startEchoOf("Transfer-Encoding").port() + "/");
    Resource file = new InputStreamResource(new ByteArrayInputStream(new byte[100_000]));

    assertThat(group(shop, group).upload(url, file)).isEqualTo("chunked");
  }

  @Test
  void anInterceptorOfTheApplicationStillSeesTheChosenInstance() {
    assertThat(shop.getBean(Tax.class).whoIsAt(URI.create("http://rest/who")))
        .isEqualTo("http://127.0.0.1:" + instance.port() + "/who");
  }

  @Test
  void aFixedHostIsCalledFromAnEventLoop() {
    Later later = shop.getBean(Later.class);
    URI url = URI.create(outside.replace("localhost", "127.0.0.1") + "/who");

    assertThat(later.whoIsAt(url).subscribeOn(Schedulers.parallel()).block()).isEqualTo("outside");
  }

  @Test
  void soItIsWithoutANodeAndNoRequestIsMadeUpAtTheStart() {
    ConfigurableApplicationContext off =
        cluster.plain(Customized.class, "off", "outside=" + outside, "gossip.enabled=false");

    assertThat(off.getBean(Who.class).who()).isEqualTo("outside");
    assertThat(requests).hasValue(1);
  }

  @Test
  void withoutANodeTheClientOfAFixedHostGetsNeitherAFilterNorAnotherFactory() {
    Kept kept =
        cluster
            .plain(
                Kept.class,
                "off",
                "outside=" + outside,
                "spring.http.serviceclient.rest.base-url=" + outside,
                "spring.http.serviceclient.web.base-url=" + outside,
                "gossip.enabled=false")
            .getBean(Kept.class);

    assertThat(kept.rest).singleElement().extracting("requestFactory").isSameAs(kept.factory);
    assertThat(kept.web).hasSize(1);
    kept.web.get(0).filters(all -> assertThat(all).isEmpty());
  }

  @ParameterizedTest
  @ValueSource(strings = {"rest", "web"})
  void aServiceIsCalledWhereverItsNameStands(String client) {
    assertThat(group(shop, client).who()).isEqualTo("instance");
    assertThat(group(shop, client + "-lb").who()).isEqualTo("instance");
    for (String url : List.of("http://rest/who", "lb://web/who", "http://own.list/who")) {
      assertThat(group(shop, client + "-code").whoIsAt(URI.create(url))).isEqualTo("instance");
    }
  }

  @Test
  void soIsOneThatCodeHasPutIntoSpringBootsProperties() {
    ConfigurableApplicationContext changing =
        cluster.plain(
            ChangingProperties.class,
            "changing",
            "outside=" + outside,
            "spring.http.serviceclient.changed.base-url=" + outside);
    Cluster.awaitInstances(changing, "rest", 1);

    assertThat(changing.getBean(Who.class).who()).isEqualTo("instance");
  }

  @Test
  void soIsOneThatOnlyTheApplicationsDefaultListKnows() {
    Who who = cluster.plain(Listing.class, "listing", "outside=" + outside).getBean(Who.class);

    assertThat(who.whoIsAt(URI.create("http://any/who"))).isEqualTo("instance");
    assertThat(who.whoIsOutside()).isEqualTo("outside");
  }

  @Test
  void theNameOfAGroupIsThatOfAServiceEvenWithoutInstances() {
    assertThatThrownBy(group(shop, "rest-missing")::who).hasMessageContaining("No instances");
    assertThatThrownBy(group(shop, "web-missing")::who).hasMessageContaining("503");
  }

  @Test
  void aHostIsAServiceOnlyWhileMembersOfferItAtThatPort() {
    try (Cluster own = new Cluster()) {
      ConfigurableApplicationContext caller = own.plain(Shop.class, "shop", "outside=" + outside);
      Who who = group(caller, "rest-code");
      URI url = URI.create("http://localhost:" + instance.port() + "/who");
      assertThat(who.whoIsAt(url)).isEqualTo("instance");

      ConfigurableApplicationContext first = own.plain("localhost", Servers.offering(instance));
      ConfigurableApplicationContext second =
          own.plain("localhost", Servers.offering(servers.start("second")));
      await().atMost(Cluster.PATIENCE).until(() -> who.whoIsAt(url).equals("second"));
      assertThat(who.who()).as("a port that the service does not have").isEqualTo("outside");

      first.close();
      second.close();
      Cluster.awaitInstances(caller, "localhost", 0);
      assertThat(who.whoIsAt(url)).isEqualTo("instance");
    }
  }

  @Test
  void aGroupMayHaveTheNameOfTheHostInItsAnnotation() {
    assertThat(shop.getBean(Tax.class).who()).isEqualTo("http://tax/who");
  }

  private static Who group(ConfigurableApplicationContext application, String name) {
    return Objects.requireNonNull(
        application.getBean(HttpServiceProxyRegistry.class).getClient(name, Who.class));
  }

  interface Who {
    @GetExchange("/who")
    String who();

    @GetExchange("${outside}/who")
    String whoIsOutside();

    @GetExchange
    String whoIsAt(URI url);

    @PostExchange
    String upload(URI url, @RequestBody Resource file);
  }

  @HttpExchange("${tax:http://tax}")
  interface Tax {
    @GetExchange("/who")
    String who();

    @GetExchange
    String whoIsAt(URI url);
  }

  interface Later {
    @GetExchange
    Mono<String> whoIsAt(URI url);
  }

  static class Groups extends AbstractHttpServiceRegistrar {

    @Override
    protected void registerHttpServices(GroupRegistry registry, AnnotationMetadata metadata) {
      for (String kind : List.of("", "-property", "-lb", "-code", "-missing")) {
        registry.forGroup("rest" + kind, ClientType.REST_CLIENT).register(Who.class);
        registry.forGroup("web" + kind, ClientType.WEB_CLIENT).register(Who.class);
      }
      registry.forGroup("tax").register(Tax.class);
      registry.forGroup("web", ClientType.WEB_CLIENT).register(Later.class);
    }
  }

  @Import(Groups.class)
  @LoadBalancerClient(name = "own.list", configuration = OwnList.class)
  static class Shop {

    @Bean
    RestClientHttpServiceGroupConfigurer restUrl() {
      return groups ->
          groups
              .filterByName("rest-code")
              .forEachClient((group, client) -> client.baseUrl(outside));
    }

    /** Answers with the URL, in place of a host that does not exist. */
    @Bean
    RestClientHttpServiceGroupConfigurer taxHost() {
      ClientHttpRequestInterceptor echo =
          (request, body, next) ->
              new MockClientHttpResponse(
                  request.getURI().toString().getBytes(StandardCharsets.UTF_8), 200);
      return groups ->
          groups
              .filterByName("tax")
              .forEachClient((group, client) -> client.requestInterceptor(echo));
    }

    @Bean
    WebClientHttpServiceGroupConfigurer webUrl() {
      return groups ->
          groups.filterByName("web-code").forEachClient((group, client) -> client.baseUrl(outside));
    }
  }

  @ImportHttpServices(Who.class)
  static class Customized {

    @Bean
    RestClientCustomizer url() {
      return client -> client.baseUrl(outside).defaultRequest(each -> requests.incrementAndGet());
    }
  }

  @ImportHttpServices(group = "rest", types = Who.class)
  @ImportHttpServices(group = "web", types = Later.class, clientType = ClientType.WEB_CLIENT)
  static class Kept {
    final ClientHttpRequestFactory factory = new JdkClientHttpRequestFactory();
    final List<RestClient.Builder> rest = new ArrayList<>();
    final List<WebClient.Builder> web = new ArrayList<>();

    @Bean
    RestClientHttpServiceGroupConfigurer keepRest() {
      return groups ->
          groups.forEachClient((group, client) -> rest.add(client.requestFactory(factory)));
    }

    @Bean
    WebClientHttpServiceGroupConfigurer keepWeb() {
      return groups -> groups.forEachClient((group, client) -> web.add(client));
    }
  }

  @ImportHttpServices(group = "changed", types = Who.class)
  static class ChangingProperties {

    @Bean
    static BeanPostProcessor balanced() {
      return new BeanPostProcessor() {
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
          if (bean instanceof HttpServiceClientProperties properties) {
            Objects.requireNonNull(properties.get("changed")).setBaseUrl("lb://rest");
          }
          return bean;
        }
      };
    }
  }

  @ImportHttpServices(Who.class)
  @LoadBalancerClients(defaultConfiguration = OwnList.class)
  static class Listing {}

  static class OwnList {

    @Bean
    ServiceInstanceListSupplier ownList() {
      return ServiceInstanceListSuppliers.from(
          "own", new DefaultServiceInstance("1", "own", "127.0.0.1", instance.port(), false));
    }
  }
}
