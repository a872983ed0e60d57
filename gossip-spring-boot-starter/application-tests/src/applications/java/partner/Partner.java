package partner;

import java.util.List;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** An application with Spring MVC that tells its name, and looks up and calls other services. */
@SpringBootApplication
public class Partner {

  public static void main(String[] args) {
    SpringApplication.run(Partner.class, args);
  }

  @Bean
  @LoadBalanced
  RestClient.Builder restClientBuilder() {
    return RestClient.builder();
  }

  @RestController
  static class Answers {

    private final String name;
    private final DiscoveryClient discovery;
    private final RestClient client;

    Answers(
        @Value("${spring.application.name}") String name,
        DiscoveryClient discovery,
        @LoadBalanced RestClient.Builder builder) {
      this.name = name;
      this.discovery = discovery;
      this.client = builder.build();
    }

    @GetMapping("/name")
    String name() {
      return name;
    }

    @GetMapping("/instances/{service}")
    String instances(@PathVariable String service) {
      List<String> addresses =
          discovery.getInstances(service).stream()
              .map(instance -> instance.getHost() + ":" + instance.getPort())
              .sorted()
              .toList();
      return String.join(",", addresses);
    }

    @GetMapping("/metadata/{service}")
    String metadata(@PathVariable String service) {
      return discovery.getInstances(service).get(0).getMetadata().toString();
    }

    @GetMapping("/call/{service}")
    String call(@PathVariable String service, @RequestParam(defaultValue = "") String path) {
      return client.get().uri("http://" + service + path + "/name").retrieve().body(String.class);
    }
  }
}
