package fleet.caller;

import fleet.Audit;
import fleet.Client;
import fleet.Console;
import fleet.Load;
import fleet.ThroughRestClient;
import java.io.IOException;
import org.eclipse.jetty.io.ByteBufferPool;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.http.client.autoconfigure.reactive.ClientHttpConnectorBuilderCustomizer;
import org.springframework.boot.http.client.reactive.JettyClientHttpConnectorBuilder;
import org.springframework.boot.restclient.RestTemplateBuilder;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.boot.webclient.WebClientCustomizer;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Scope;
import org.springframework.core.env.Environment;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.client.support.RestClientHttpServiceGroupConfigurer;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.service.registry.ImportHttpServices;

/** Calls stock with the client that load.client names, which is set up as in the manual. */
@SpringBootApplication
@SuppressWarnings("removal")
public class Caller {

  private static final String CLIENT = "load.client";

  public static void main(String[] args) throws IOException {
    ApplicationContext context = SpringApplication.run(Caller.class, args);
    Client client = context.getBean(Client.class);
    Console.serve(
        context,
        () -> {
          Load.start(client, context.getEnvironment());
          context.getBeanProvider(Job.class).ifAvailable(Job::begin);
        });
  }

  private static boolean audits(Environment settings) {
    return settings.getRequiredProperty("load.audit", Boolean.class);
  }

  @Configuration
  @ConditionalOnProperty(name = CLIENT, havingValue = "REST_CLIENT")
  static class WithRestClient {

    @Bean
    @LoadBalanced
    @Scope("prototype")
    RestClient.Builder builder(RestClientBuilderConfigurer boot) {
      return boot.configure(RestClient.builder());
    }

    @Bean
    Client client(RestClient.Builder builder, Environment settings) {
      if (audits(settings)) {
        builder.requestInterceptor(Audit.interceptor());
      }
      return new ThroughRestClient(builder.build());
    }
  }

  @Configuration
  @ConditionalOnProperty(name = CLIENT, havingValue = "REST_TEMPLATE")
  static class WithRestTemplate {

    @Bean
    @LoadBalanced
    RestTemplate template(RestTemplateBuilder builder, Environment settings) {
      return (audits(settings) ? builder.interceptors(Audit.interceptor()) : builder).build();
    }

    @Bean
    Client client(RestTemplate template) {
      return new ThroughRestTemplate(template);
    }
  }

  @Configuration
  @ConditionalOnProperty(name = CLIENT, havingValue = "WEB_CLIENT")
  static class WithWebClient {

    @Bean
    @LoadBalanced
    @Scope("prototype")
    WebClient.Builder builder(ObjectProvider<WebClientCustomizer> boot) {
      WebClient.Builder builder = WebClient.builder();
      boot.orderedStream().forEach(customizer -> customizer.customize(builder));
      return builder;
    }

    /**
     * When a connection closes, Jetty 12.1.16 may clear a buffer that it has passed on to another,
     * whose body then never comes. That happens without the starter, but more often with it, and
     * too rarely for a control to show it.
     */
    @Bean
    ClientHttpConnectorBuilderCustomizer<JettyClientHttpConnectorBuilder> withoutSharedBuffers() {
      return jetty ->
          jetty.withHttpClientCustomizer(
              each -> each.setByteBufferPool(ByteBufferPool.NON_POOLING));
    }

    @Bean
    Client client(WebClient.Builder builder, Environment settings) {
      if (audits(settings)) {
        builder.filter((request, next) -> next.exchange(request).doFinally(end -> Audit.write()));
      }
      return new ThroughWebClient(builder.build());
    }
  }

  @Configuration
  @ConditionalOnProperty(name = CLIENT, havingValue = "HTTP_INTERFACE")
  @ImportHttpServices(group = "stock", types = ThroughInterface.Stock.class)
  static class WithInterface {

    @Bean
    @ConditionalOnBooleanProperty("load.audit")
    RestClientHttpServiceGroupConfigurer audited() {
      return groups ->
          groups.forEachClient((group, client) -> client.requestInterceptor(Audit.interceptor()));
    }

    @Bean
    Client client(ThroughInterface.Stock stock) {
      return new ThroughInterface(stock);
    }
  }

  @Configuration
  @ConditionalOnProperty(name = CLIENT, havingValue = "FEIGN")
  @EnableFeignClients(clients = ThroughFeign.Stock.class)
  static class WithFeign {

    @Bean
    @ConditionalOnBooleanProperty("load.audit")
    ThroughFeign.Audited audited() {
      return new ThroughFeign.Audited();
    }

    @Bean
    Client client(ThroughFeign.Stock stock) {
      return new ThroughFeign(stock);
    }
  }
}
