package relay;

import java.time.Duration;
import java.util.List;
import org.springframework.boot.http.client.ClientHttpRequestFactoryBuilder;
import org.springframework.boot.http.client.HttpClientSettings;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.http.client.BufferingClientHttpRequestFactory;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.reactive.ClientHttpConnector;
import org.springframework.http.client.reactive.HttpComponentsClientHttpConnector;
import org.springframework.http.client.reactive.JdkClientHttpConnector;
import org.springframework.http.client.reactive.JettyClientHttpConnector;
import org.springframework.http.client.reactive.ReactorClientHttpConnector;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.client.support.RestClientHttpServiceGroupConfigurer;
import org.springframework.web.reactive.function.client.support.WebClientHttpServiceGroupConfigurer;
import org.springframework.web.service.registry.AbstractHttpServiceRegistrar;
import org.springframework.web.service.registry.HttpServiceGroup.ClientType;

/** A template and an HTTP interface for each HTTP library, whose name begins with the library's. */
@Configuration(proxyBeanMethods = false)
@Import(Libraries.Groups.class)
@SuppressWarnings("removal")
class Libraries {

  static final List<String> BLOCKING =
      List.of("jdk", "reactor", "jetty", "apache", "simple", "buffering");
  static final List<String> REACTIVE = List.of("jdk", "reactor", "jetty", "apache");

  static ClientHttpRequestFactory factory(String library) {
    HttpClientSettings patient =
        HttpClientSettings.defaults().withReadTimeout(Duration.ofMinutes(5));
    return switch (library) {
      case "jdk" -> ClientHttpRequestFactoryBuilder.jdk().build(patient);
      case "reactor" -> ClientHttpRequestFactoryBuilder.reactor().build(patient);
      case "jetty" -> ClientHttpRequestFactoryBuilder.jetty().build(patient);
      case "apache" -> ClientHttpRequestFactoryBuilder.httpComponents().build(patient);
      case "simple" -> ClientHttpRequestFactoryBuilder.simple().build(patient);
      case "buffering" -> new BufferingClientHttpRequestFactory(factory("jdk"));
      default -> throw new IllegalArgumentException(library);
    };
  }

  static ClientHttpConnector connector(String library) {
    return switch (library) {
      case "jdk" -> new JdkClientHttpConnector();
      case "reactor" -> new ReactorClientHttpConnector();
      case "jetty" -> new JettyClientHttpConnector();
      case "apache" -> new HttpComponentsClientHttpConnector();
      default -> throw new IllegalArgumentException(library);
    };
  }

  @Bean("jdk-rest-template")
  @LoadBalanced
  RestTemplate jdk() {
    return new RestTemplate(factory("jdk"));
  }

  @Bean("reactor-rest-template")
  @LoadBalanced
  RestTemplate reactor() {
    return new RestTemplate(factory("reactor"));
  }

  @Bean("jetty-rest-template")
  @LoadBalanced
  RestTemplate jetty() {
    return new RestTemplate(factory("jetty"));
  }

  @Bean("apache-rest-template")
  @LoadBalanced
  RestTemplate apache() {
    return new RestTemplate(factory("apache"));
  }

  @Bean("simple-rest-template")
  @LoadBalanced
  RestTemplate simple() {
    return new RestTemplate(factory("simple"));
  }

  @Bean("buffering-rest-template")
  @LoadBalanced
  RestTemplate buffering() {
    return new RestTemplate(factory("buffering"));
  }

  @Bean
  RestClientHttpServiceGroupConfigurer factories() {
    return groups ->
        BLOCKING.forEach(library ->
            groups
                .filterByName(library + "-interface")
                .forEachClient((group, client) -> client.requestFactory(factory(library))));
  }

  @Bean
  WebClientHttpServiceGroupConfigurer connectors() {
    return groups ->
        REACTIVE.forEach(library ->
            groups
                .filterByName(library + "-reactive-interface")
                .forEachClient((group, client) -> client.clientConnector(connector(library))));
  }

  static class Groups extends AbstractHttpServiceRegistrar {

    @Override
    protected void registerHttpServices(GroupRegistry groups, AnnotationMetadata metadata) {
      for (String library : BLOCKING) {
        groups.forGroup(library + "-interface").register(Relay.Exchange.class);
      }
      for (String library : REACTIVE) {
        groups
            .forGroup(library + "-reactive-interface", ClientType.WEB_CLIENT)
            .register(Relay.Exchange.class);
      }
    }
  }
}
