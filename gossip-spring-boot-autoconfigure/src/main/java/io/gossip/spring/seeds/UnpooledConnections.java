package io.gossip.spring.seeds;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.DriverDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * Opens connections with the settings of a Hikari pool, but outside of it. A pool that is asked
 * while its database hangs delays the shutdown by 30 s, and a locked table would keep one of the
 * application's connections. Needs HikariCP.
 */
final class UnpooledConnections {

  private UnpooledConnections() {}

  /** Returns {@code null} if only the data source itself knows how to connect. */
  static @Nullable Connection open(DataSource source) throws SQLException {
    HikariDataSource pool = plainPool(source);
    if (pool == null) {
      return null;
    }
    Connection connection =
        new DriverDataSource(
                pool.getJdbcUrl(),
                pool.getDriverClassName(),
                LoginTimeouts.addedTo(pool.getDataSourceProperties(), pool.getJdbcUrl()),
                pool.getUsername(),
                pool.getPassword())
            .getConnection();
    try {
      chooseSchema(connection, pool);
      return connection;
    } catch (SQLException | RuntimeException e) {
      connection.close();
      throw e;
    }
  }

  private static @Nullable HikariDataSource plainPool(DataSource source) {
    try {
      if (!source.isWrapperFor(HikariDataSource.class)) {
        return null;
      }
      HikariDataSource pool = source.unwrap(HikariDataSource.class);
      boolean isPlain =
          pool.getClass() == HikariDataSource.class
              && pool.getJdbcUrl() != null
              && pool.getDataSource() == null
              && pool.getDataSourceClassName() == null
              && pool.getCredentialsProvider() == null
              && pool.getCredentialsProviderClassName() == null;
      return isPlain ? pool : null;
    } catch (SQLException | RuntimeException | NoSuchMethodError e) {
      return null; // a source that cannot be unwrapped, or an older version
    }
  }

  private static void chooseSchema(Connection connection, HikariDataSource pool)
      throws SQLException {
    if (StringUtils.hasText(pool.getCatalog())) {
      connection.setCatalog(pool.getCatalog());
    }
    if (StringUtils.hasText(pool.getSchema())) {
      connection.setSchema(pool.getSchema());
    }
    if (StringUtils.hasText(pool.getConnectionInitSql())) {
      try (Database limited = new Database(connection);
          Statement statement = connection.createStatement()) {
        statement.execute(pool.getConnectionInitSql());
      }
    }
  }
}
