package reports;

import com.zaxxer.hikari.HikariDataSource;
import javax.sql.DataSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Primary;

/** An application that starts while its second database is away, because that pool is lazy. */
@SpringBootApplication
public class Reports {

  public static void main(String[] args) {
    SpringApplication.run(Reports.class, args);
  }

  @Bean
  @Primary
  DataSource orders() {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl("jdbc:none:orders");
    return pool;
  }

  @Bean
  @Lazy
  DataSource archive() {
    System.out.println("Connecting to the archive");
    throw new IllegalStateException("the archive is away");
  }
}
