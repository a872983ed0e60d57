package io.gossip.spring.settings.live;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariConfig;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/** The states and codes are those of the drivers of PostgreSQL and MySQL. */
class LoginTrialTest {

  private static final String URL = "jdbc:failing:shop";

  @ParameterizedTest
  @CsvSource({
    "wrong password at PostgreSQL, 28P01, 0, true",
    "empty password at PostgreSQL, 08004, 0, true",
    "wrong password at MySQL, 28000, 1045, true",
    "user without access at MySQL, 42000, 1044, true",
    "too many connections at MySQL, 08004, 1040, false",
    "PostgreSQL is down, 08001, 0, false"
  })
  void onlyAnAnswerAboutTheLoginRefusesIt(String reason, String state, int code, boolean isRefused)
      throws SQLException {
    Driver driver =
        new org.h2.Driver() {
          @Override
          public Connection connect(String url, Properties login) throws SQLException {
            if (url.equals(URL)) {
              throw new SQLException(reason, state, code);
            }
            return super.connect(url, login);
          }
        };
    HikariConfig pool = new HikariConfig();
    pool.setJdbcUrl(URL);
    pool.setUsername("shop");
    pool.setPassword("old");
    ConfigurationPropertyName key = ConfigurationPropertyName.of("db.password");
    Binder binder = new Binder(new MapConfigurationPropertySource(Map.of("db.password", "")));

    DriverManager.registerDriver(driver);
    try {
      assertThat(new LoginTrial(pool, key.getParent(), binder).rejected(List.of(key)))
          .hasSize(isRefused ? 1 : 0);
    } finally {
      DriverManager.deregisterDriver(driver);
    }
  }
}
