package io.gossip.samples.eureka;

import io.gossip.samples.chaos.Parent;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** The service that is called. */
@SpringBootConfiguration
@EnableAutoConfiguration
@RestController
public class Books {

  /** Starts the application with the usual properties. */
  public static void main(String[] args) {
    Parent.endWithParent();
    new SpringApplicationBuilder(Books.class).properties("spring.config.name=books").run(args);
  }

  @GetMapping("/books")
  String books() {
    return "Ulysses";
  }
}
