package relay;

import common.CallsUnderWay;
import common.FolderRegistry;
import common.Members;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.Map;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.boot.restclient.RestTemplateBuilder;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.http.ResponseEntity;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.client.reactive.HttpComponentsClientHttpConnector;
import org.springframework.http.client.reactive.JettyClientHttpConnector;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.client.support.RestClientAdapter;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.service.annotation.PostExchange;
import org.springframework.web.service.invoker.HttpServiceProxyFactory;

/** Passes a POST on to a service with the client that its path names. */
@SpringBootApplication
@EnableFeignClients
@Import({CallsUnderWay.class, FolderRegistry.class, Members.class})
@SuppressWarnings("removal")
public class Relay {

  public static void main(String[] args) {
    SpringApplication.run(Relay.class, args);
  }

  @Bean
  @LoadBalanced
  RestTemplate restTemplate(RestTemplateBuilder builder) {
    return builder.requestFactoryBuilder(ClientHttpRequestFactoryBuilder.reactor()).build();
  }

  @Bean
  @LoadBalanced
  RestClient.Builder rest() {
    HttpClient jdk = HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NORMAL).build();
    return RestClient.builder().requestFactory(new JdkClientHttpRequestFactory(jdk));
  }

  @Bean
  @LoadBalanced
  WebClient.Builder web() {
    return WebClient.builder();
  }

  interface Exchange {
    @PostExchange
    String post(URI uri, @RequestBody String body);
  }

  @FeignClient("any")
  interface Feign {
    @PostMapping("/order")
    String post(URI base, @RequestBody String body);
  }

  @RestController
  static class Web {
    private final RestTemplate template;
    private final RestClient rest;
    private final WebClient web;
    private final Exchange exchange;
    private final Feign feign;
    private final Map<String, RestClient> otherRests;
    private final Map<String, WebClient> otherWebs;

    Web(
        RestTemplate template,
        @Qualifier("rest") RestClient.Builder rest,
        @Qualifier("web") WebClient.Builder web,
        Feign feign) {
      this.template = template;
      this.rest = rest.build();
      this.web = web.build();
      this.exchange =
          HttpServiceProxyFactory.builderFor(RestClientAdapter.create(this.rest))
              .build()
              .createClient(Exchange.class);
      this.feign = feign;
      otherRests =
          Map.of(
              "jetty", rest.requestFactory(ClientHttpRequestFactoryBuilder.jetty().build()).build(),
              "apache",
                  rest.requestFactory(ClientHttpRequestFactoryBuilder.httpComponents().build())
                      .build(),
              "url-connection",
                  rest.requestFactory(ClientHttpRequestFactoryBuilder.simple().build()).build());
      otherWebs =
          Map.of(
              "jetty-web-client", web.clientConnector(new JettyClientHttpConnector()).build(),
              "apache-web-client",
                  web.clientConnector(new HttpComponentsClientHttpConnector()).build());
    }

    @PostMapping("/{client}/{service}")
    ResponseEntity<String> relay(
        @PathVariable String client, @PathVariable String service, @RequestBody String body) {
      URI uri = URI.create("http://" + service + "/order");
      try {
        return ResponseEntity.ok(
            switch (client) {
              case "rest-template" -> template.postForObject(uri, body, String.class);
              case "rest-client", "jetty", "apache", "url-connection" ->
                  otherRests
                      .getOrDefault(client, rest)
                      .post()
                      .uri(uri)
                      .body(body)
                      .retrieve()
                      .body(String.class);
              case "web-client", "retrying-web-client", "jetty-web-client", "apache-web-client" ->
                  otherWebs
                      .getOrDefault(client, web)
                      .post()
                      .uri(uri)
                      .bodyValue(body)
                      .retrieve()
                      .bodyToMono(String.class)
                      .block();
              case "http-interface" -> exchange.post(uri, body);
              default -> feign.post(URI.create("http://" + service), body);
            });
      } catch (RuntimeException e) {
        StringBuilder text =
            new StringBuilder("interrupted: " + Thread.currentThread().isInterrupted());
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
          text.append('\n').append(cause);
        }
        return ResponseEntity.internalServerError().body(text.toString());
      }
    }
  }
}
