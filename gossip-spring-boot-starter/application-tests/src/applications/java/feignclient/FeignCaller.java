package feignclient;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;

/** An application without a web server that calls the partner with Feign, and ends. */
@SpringBootApplication
@EnableFeignClients
public class FeignCaller {

  public static void main(String[] args) {
    SpringApplication.run(FeignCaller.class, args).close();
  }

  @FeignClient("partner")
  interface Partner {

    @GetMapping("/name")
    String name();
  }

  @Bean
  ApplicationRunner call(Partner partner) {
    return arguments -> System.out.println("answer: " + partner.name());
  }
}
