package small;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.web.client.RestTemplate;

/** An application whose HTTP client needs no module but {@code java.base}. It calls, and ends. */
@SpringBootApplication
public class Small {

  public static void main(String[] args) {
    SpringApplication.run(Small.class, args).close();
  }

  @Bean
  @LoadBalanced
  RestTemplate restTemplate() {
    return new RestTemplate();
  }

  @Bean
  ApplicationRunner call(RestTemplate client) {
    return arguments -> {
      System.out.println("answer: " + client.getForObject("http://partner/name", String.class));
      try {
        client.getForObject("http://closed/name", String.class);
      } catch (RuntimeException e) {
        System.out.println("failure: " + e.getCause().getClass().getName());
      }
    };
  }
}
