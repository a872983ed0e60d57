package plain;

import common.Calls;
import common.Features;
import io.gossip.spring.service.GossipServices;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** An application that finds the partner without Spring Cloud, calls it, and ends. */
@SpringBootApplication
@Import(Features.class)
public class Plain {

  public static void main(String[] args) {
    SpringApplication.run(Plain.class, args).close();
  }

  @Bean
  ApplicationRunner call(GossipServices services) {
    return arguments -> Calls.printName(services.instances("partner").get(0).service().uri());
  }
}
