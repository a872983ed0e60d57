package io.gossip.samples.eureka;

import io.gossip.samples.chaos.Parent;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.netflix.eureka.server.EnableEurekaServer;

/** A Eureka server with its default settings. */
@SpringBootConfiguration
@EnableAutoConfiguration
@EnableEurekaServer
public class Registry {

  /** Starts the application with the usual properties. */
  public static void main(String[] args) {
    Parent.endWithParent();
    new SpringApplicationBuilder(Registry.class)
        .properties("spring.config.name=registry")
        .run(args);
  }
}
