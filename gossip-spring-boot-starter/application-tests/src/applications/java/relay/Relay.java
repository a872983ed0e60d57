package relay;

import common.CallsUnderWay;
import common.FolderRegistry;
import common.Members;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.boot.restclient.RestTemplateBuilder;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Scope;
import org.springframework.http.HttpEntity;
import org.springframework.http.HttpMethod;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.service.annotation.HttpExchange;
import org.springframework.web.service.registry.HttpServiceProxyRegistry;
import org.springframework.web.service.registry.ImportHttpServices;

/** Passes a request on to a service with the client that its path names. */
@SpringBootApplication
@EnableFeignClients
@ImportHttpServices(group = "any", types = Relay.Exchange.class)
@Import({CallsUnderWay.class, FolderRegistry.class, Libraries.class, Members.class})
@SuppressWarnings("removal")
public class Relay {

  public static void main(String[] args) {
    System.setProperty("spring.http.clients.imperative.factory", "jdk");
    SpringApplication.run(Relay.class, args);
  }

  @Bean
  @LoadBalanced
  RestTemplate restTemplate(RestTemplateBuilder builder) {
    return builder.requestFactoryBuilder(ClientHttpRequestFactoryBuilder.reactor()).build();
  }

  @Bean
  @LoadBalanced
  @Scope("prototype")
  RestClient.Builder rest(RestClientBuilderConfigurer boot) {
    return boot.configure(RestClient.builder());
  }

  @Bean
  @LoadBalanced
  RestClient.Builder bare() {
    return RestClient.builder().requestFactory(ClientHttpRequestFactoryBuilder.jdk().build());
  }

  @Bean
  @LoadBalanced
  @Scope("prototype")
  WebClient.Builder web() {
    return WebClient.builder();
  }

  interface Exchange {
    @HttpExchange
    String send(HttpMethod method, URI uri, @RequestBody(required = false) String body);
  }

  @FeignClient("any")
  interface Feign {
    @GetMapping
    String get(URI uri);

    @PostMapping
    String post(URI uri);

    @PostMapping
    String post(URI uri, @RequestBody String body);

    @DeleteMapping
    String delete(URI uri);
  }

  @RestController
  static class Web {

    private final Map<String, Exchange> clients = new HashMap<>();

    Web(
        @Qualifier("restTemplate") RestTemplate template,
        Map<String, RestTemplate> templates,
        @Qualifier("rest") ObjectProvider<RestClient.Builder> rests,
        @Qualifier("bare") RestClient.Builder bare,
        @Qualifier("web") ObjectProvider<WebClient.Builder> webs,
        HttpServiceProxyRegistry interfaces,
        Feign feign) {
      add("rest-template", template);
      templates.forEach(this::add);
      clients.put("http-interface", interfaces.getClient("any", Exchange.class));
      for (String group : interfaces.getGroupNames()) {
        clients.put(group, interfaces.getClient(group, Exchange.class));
      }
      clients.put(
          "feign",
          (method, uri, body) ->
              method == HttpMethod.GET
                  ? feign.get(uri)
                  : method == HttpMethod.DELETE
                      ? feign.delete(uri)
                      : body == null ? feign.post(uri) : feign.post(uri, body));
      add("rest-client", rests.getObject());
      add("bare-builder", bare);
      for (String library : Libraries.BLOCKING) {
        add(library + "-rest-client", rests.getObject().requestFactory(Libraries.factory(library)));
      }
      add("web-client", webs.getObject());
      add("retrying-web-client", webs.getObject());
      for (String library : Libraries.REACTIVE) {
        add(
            library + "-web-client",
            webs.getObject().clientConnector(Libraries.connector(library)));
      }
    }

    private void add(String name, RestTemplate template) {
      clients.put(
          name,
          (method, uri, body) ->
              template.exchange(uri, method, new HttpEntity<>(body), String.class).getBody());
    }

    private void add(String name, RestClient.Builder builder) {
      RestClient client = builder.build();
      clients.put(
          name,
          (method, uri, body) -> {
            RestClient.RequestBodySpec request = client.method(method).uri(uri);
            return (body == null ? request : request.body(body)).retrieve().body(String.class);
          });
    }

    private void add(String name, WebClient.Builder builder) {
      WebClient client = builder.build();
      clients.put(
          name,
          (method, uri, body) -> {
            WebClient.RequestBodySpec request = client.method(method).uri(uri);
            return (body == null ? request : request.bodyValue(body))
                .retrieve()
                .bodyToMono(String.class)
                .block();
          });
    }

    @RequestMapping("/relay/{client}/{service}")
    ResponseEntity<String> relay(
        HttpMethod method,
        @PathVariable String client,
        @PathVariable String service,
        @RequestBody(required = false) String body) {
      try {
        URI uri = URI.create("http://" + service + "/order");
        return ResponseEntity.ok(clients.get(client).send(method, uri, body));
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
