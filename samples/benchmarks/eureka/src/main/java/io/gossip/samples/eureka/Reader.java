package io.gossip.samples.eureka;

import io.gossip.samples.chaos.Parent;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.context.annotation.Scope;
import org.springframework.core.env.Environment;
import org.springframework.web.client.RestClient;

/**
 * Calls the books, or the service in {@code --calls}, at a constant rate, and reports for each call
 * whether it was answered.
 */
@SpringBootConfiguration
@EnableAutoConfiguration
public class Reader {

  /**
   * Starts the application. It has the usual properties, and {@code --rate} for its calls per
   * second.
   */
  public static void main(String[] args) {
    Parent.endWithParent();
    new SpringApplicationBuilder(Reader.class).properties("spring.config.name=reader").run(args);
  }

  /**
   * Creates clients without load balancing. Eureka's own client uses one, and must not ask Eureka
   * for the address of Eureka.
   */
  @Bean
  @Primary
  RestClient.Builder plain(RestClientBuilderConfigurer boot) {
    return boot.configure(RestClient.builder());
  }

  @Bean
  @LoadBalanced
  @Scope("prototype")
  RestClient.Builder byName(RestClientBuilderConfigurer boot) {
    return boot.configure(RestClient.builder());
  }

  @Bean
  Calls calls(
      @LoadBalanced RestClient.Builder builder,
      DiscoveryClient discovery,
      Environment environment) {
    return new Calls(
        environment.getProperty("calls", "books"),
        builder.build(),
        discovery,
        environment.getRequiredProperty("rate", Double.class));
  }
}
