package io.gossip.samples.chaos;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** One thread's connection to a table in which each row has a version. */
final class ItemTable {

  static final int ROWS = 10_000;

  private final PreparedStatement select;
  private final PreparedStatement update;

  /** Opens a connection that lasts as long as the process. */
  ItemTable(String url) throws SQLException {
    Connection connection = DriverManager.getConnection(url);
    select = connection.prepareStatement("select version from item where id = ?");
    update =
        connection.prepareStatement(
            "update item set version = version + 1 where id = ? returning version");
  }

  static void create(String url) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute("create table item (id int primary key, version bigint not null)");
      statement.execute("insert into item select generate_series(0, " + (ROWS - 1) + "), 0");
    }
  }

  long read(int row) {
    return version(select, row);
  }

  /** Commits the next version of a row, and returns it. */
  long change(int row) {
    return version(update, row);
  }

  private static long version(PreparedStatement statement, int row) {
    try {
      statement.setInt(1, row);
      try (ResultSet result = statement.executeQuery()) {
        result.next();
        return result.getLong(1);
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
