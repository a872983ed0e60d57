package io.gossip.spring.seeds;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

class H2SeedTableTest extends SeedTableContract {

  @Override
  String url() {
    return "jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1";
  }

  @Override
  Connection inAnotherTimeZone() throws SQLException {
    return connect("SET TIME ZONE '+11:00'");
  }

  @Override
  Connection readOnly() throws SQLException {
    connect(
            "CREATE USER IF NOT EXISTS reader PASSWORD ''",
            "GRANT SELECT ON " + name + " TO reader")
        .close();
    return DriverManager.getConnection("jdbc:h2:mem:" + name, "reader", "");
  }
}
