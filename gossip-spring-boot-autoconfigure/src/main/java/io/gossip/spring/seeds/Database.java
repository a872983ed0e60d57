package io.gossip.spring.seeds;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs statements, each in a transaction of its own and with a timeout. It leaves the connection as
 * it was, because that may belong to the application's pool.
 */
final class Database implements AutoCloseable {

  /** Stands for the database's clock in a statement, in seconds since 1970. */
  static final String NOW = "{now}";

  private static final int STATEMENT_SECONDS = 5;

  /** Without it, a database that vanishes during a statement is awaited forever. */
  private static final int NETWORK_MILLIS = 15_000;

  private static final int UNSUPPORTED = -1;

  /** A function of JDBC. */
  interface Call<T, R> {
    R apply(T input) throws SQLException;
  }

  private final Connection connection;
  private final int formerNetworkMillis;

  Database(Connection connection) throws SQLException {
    this.connection = connection;
    this.formerNetworkMillis = limitWait(connection);
  }

  private static int limitWait(Connection connection) throws SQLException {
    try {
      int former = connection.getNetworkTimeout();
      connection.setNetworkTimeout(Runnable::run, NETWORK_MILLIS);
      return former;
    } catch (SQLFeatureNotSupportedException
        | UnsupportedOperationException
        | AbstractMethodError e) {
      return UNSUPPORTED;
    }
  }

  /** Returns the number of changed rows. */
  int update(String sql, String... parameters) throws SQLException {
    return run(sql, parameters, PreparedStatement::executeUpdate);
  }

  <R> List<R> query(String sql, int maxRows, Call<ResultSet, R> row, String... parameters)
      throws SQLException {
    return run(
        sql,
        parameters,
        statement -> {
          statement.setMaxRows(maxRows);
          List<R> rows = new ArrayList<>();
          try (ResultSet result = statement.executeQuery()) {
            while (result.next()) {
              rows.add(row.apply(result));
            }
          }
          return rows;
        });
  }

  private <R> R run(String sql, String[] parameters, Call<PreparedStatement, R> call)
      throws SQLException {
    try (Cleanup transaction = this::rollBack;
        PreparedStatement statement = connection.prepareStatement(sql.replace(NOW, now()))) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setString(i + 1, parameters[i]);
      }
      int former = statement.getQueryTimeout(); // H2 has one for the whole connection
      try (Cleanup timeout = () -> statement.setQueryTimeout(former)) {
        statement.setQueryTimeout(STATEMENT_SECONDS);
        R result = call.apply(statement);
        if (!connection.getAutoCommit()) {
          connection.commit();
        }
        return result;
      }
    }
  }

  /** A last step whose failure does not hide an earlier one. */
  private interface Cleanup extends AutoCloseable {
    @Override
    void close() throws SQLException;
  }

  private void rollBack() throws SQLException {
    if (!connection.getAutoCommit()) {
      connection.rollback();
    }
  }

  /** A timestamp would depend on the time zone of each member's session. */
  private String now() throws SQLException {
    return switch (connection.getMetaData().getDatabaseProductName()) {
      case "MySQL", "MariaDB" -> "UNIX_TIMESTAMP()";
      case "Microsoft SQL Server" -> "DATEDIFF_BIG(SECOND, '19700101', SYSUTCDATETIME())";
      case "Oracle" ->
          "ROUND((CAST(SYS_EXTRACT_UTC(SYSTIMESTAMP) AS DATE) - DATE '1970-01-01') * 86400)";
      default -> "CAST(EXTRACT(EPOCH FROM CURRENT_TIMESTAMP) AS BIGINT)";
    };
  }

  /** Does not close the connection. */
  @Override
  public void close() throws SQLException {
    if (formerNetworkMillis != UNSUPPORTED) {
      connection.setNetworkTimeout(Runnable::run, formerNetworkMillis);
    }
  }
}
