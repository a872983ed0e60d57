package outsider;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestTemplate;

/** An application of Spring Boot 2 or 3, with Eureka's client and without the starter. */
@SpringBootApplication
@RestController
public class Outsider {

  private final DiscoveryClient discovery;
  private final RestTemplate rest;

  Outsider(DiscoveryClient discovery, RestTemplate rest) {
    this.discovery = discovery;
    this.rest = rest;
  }

  public static void main(String[] args) {
    SpringApplication.run(Outsider.class, args);
  }

  @Bean
  @LoadBalanced
  static RestTemplate rest() {
    return new RestTemplate();
  }

  @GetMapping("/call/{service}")
  String call(@PathVariable String service) {
    return rest.getForObject("http://" + service + "/actuator", String.class);
  }

  @GetMapping("/ports/{service}")
  String ports(@PathVariable String service) {
    return discovery.getInstances(service).stream().map(each -> each.getPort()).toList().toString();
  }
}
