package worker;

import common.Calls;
import common.Features;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** An application that finds the partner with the discovery client, calls it, and ends. */
@SpringBootApplication
@Import(Features.class)
public class Worker {

  public static void main(String[] args) {
    SpringApplication.run(Worker.class, args).close();
  }

  @Bean
  ApplicationRunner call(DiscoveryClient discovery) {
    return arguments -> Calls.printName(discovery.getInstances("partner").get(0).getUri());
  }
}
