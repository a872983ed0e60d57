package tenants;

import javax.sql.DataSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** An application whose data source learns its targets only from the requests of tenants. */
@SpringBootApplication
public class Tenants {

  public static void main(String[] args) {
    SpringApplication.run(Tenants.class, args);
  }

  @Bean
  DataSource tenantsDatabases() {
    return new AbstractRoutingDataSource() {
      @Override
      public void afterPropertiesSet() {}

      @Override
      protected Object determineCurrentLookupKey() {
        return "nobody";
      }

      @Override
      protected DataSource determineTargetDataSource() {
        return new DriverManagerDataSource("jdbc:none:" + determineCurrentLookupKey());
      }
    };
  }
}
