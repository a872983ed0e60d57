package io.gossip.samples.drill;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.web.client.RestClient;

/**
 * An instance of the drill: {@code books} answers calls, {@code shop} and {@code job} make them.
 */
@SpringBootApplication(proxyBeanMethods = false)
@EnableScheduling
public class DrillApplication {

  /** Starts the instance. */
  public static void main(String[] args) {
    SpringApplication.run(DrillApplication.class, args);
  }

  @Bean
  @LoadBalanced
  @Scope("prototype")
  RestClient.Builder restClientBuilder(RestClientBuilderConfigurer boot) {
    return boot.configure(RestClient.builder());
  }
}
