package ownpool;

import com.zaxxer.hikari.HikariDataSource;
import io.gossip.spring.settings.ClusterSettings;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** An application that binds its own pool to Spring Boot's prefix, and changes its user. */
@SpringBootApplication
public class OwnPool {

  public static void main(String[] args) {
    try (ConfigurableApplicationContext context = SpringApplication.run(OwnPool.class, args)) {
      ClusterSettings settings = context.getBean(ClusterSettings.class);
      settings.set("shop.user", "reader");
      System.out.println("complete: " + settings.outcome("shop.user").complete());
      System.out.println("user: " + context.getBean(HikariDataSource.class).getUsername());
    }
  }

  @Bean
  @ConfigurationProperties("spring.datasource")
  HikariDataSource pool() {
    return new HikariDataSource();
  }
}
