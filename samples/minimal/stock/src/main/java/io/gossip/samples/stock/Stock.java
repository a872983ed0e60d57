package io.gossip.samples.stock;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Needs no code to be found: the starter announces it under {@code spring.application.name}. */
@SpringBootApplication
@RestController
class Stock {

  static void main(String[] args) {
    SpringApplication.run(Stock.class, args);
  }

  @GetMapping("/apples")
  int apples() {
    return 42;
  }
}
