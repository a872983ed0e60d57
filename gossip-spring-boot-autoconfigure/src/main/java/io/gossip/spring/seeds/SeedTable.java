package io.gossip.spring.seeds;

import io.gossip.seed.SeedEntry;
import io.gossip.seed.SeedSource;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.io.ClassPathResource;

/** Seeds from a table in which each member keeps a row, in version 1 of the format. */
public final class SeedTable implements SeedSource {

  /** The way to the database. */
  public interface Access {
    /** Returns a connection, which the caller closes. */
    Connection connect() throws SQLException;

    default Creation creation() {
      return Creation.NOW;
    }
  }

  /** When a missing table may be created. */
  public enum Creation {
    NOW,
    LATER,
    NEVER
  }

  /** The script that creates the table. */
  public static final String SCRIPT = "io/gossip/spring/seeds/schema.sql";

  private static final String REMEDY =
      "the table with classpath:" + SCRIPT + ", and grant SELECT, INSERT, UPDATE and DELETE on it";
  private static final Pattern NAME = Pattern.compile("\\w+(\\.\\w+){0,2}");
  private static final String EXPIRY = Database.NOW + " + 120";
  private static final int MAX_ROWS = 20_000;

  /** The time after an outage within which all running members renew their rows. */
  private static final long RENEWAL_NANOS = TimeUnit.MINUTES.toNanos(1);

  private static final Logger log = LoggerFactory.getLogger(SeedTable.class);

  private record Row(String entry, long createdAt, boolean isExpired) {}

  private final Access access;
  private final String table;
  private final String cluster;
  private final LongSupplier nanos;
  private volatile long failedAt;
  private volatile boolean isWritable;
  private volatile boolean mayHaveExpiredRows = true;

  /** Does not ask the database yet. */
  public SeedTable(Access access, String table, String cluster) {
    this(access, table, cluster, System::nanoTime);
  }

  SeedTable(Access access, String table, String cluster, LongSupplier nanos) {
    if (!NAME.matcher(table).matches()) {
      throw new InvalidGossipPropertyException(
          "gossip.seed-table.name",
          table,
          "must be [schema.]table, of letters, digits and underscores");
    }
    this.access = access;
    this.table = table;
    this.cluster = cluster;
    this.nanos = nanos;
    this.failedAt = nanos.getAsLong() - RENEWAL_NANOS;
  }

  @Override
  public String name() {
    return "the table " + table + " (gossip.seed-table)";
  }

  @Override
  public boolean isMutual() {
    return true;
  }

  @Override
  public void register(SeedEntry self) throws SQLException, IOException {
    isWritable = false;
    try (Connection connection = access.connect();
        Database database = new Database(connection)) {
      try {
        write(database, self);
      } catch (SQLException e) {
        if (!mayLackTable(e)) {
          throw e;
        }
        if (access.creation() == Creation.LATER) {
          return; // only the first failure is logged, and it should say why the creation has failed
        }
        createAndWrite(database, self);
      }
      isWritable = true;
      if (mayHaveExpiredRows && couldAllRenew()) {
        database.update(
            "DELETE FROM " + table + " WHERE format_version = 1 AND expires_at < " + Database.NOW);
        mayHaveExpiredRows = false;
      }
    } finally {
      if (!isWritable) {
        failedAt = nanos.getAsLong();
      }
    }
  }

  private boolean couldAllRenew() {
    return isWritable && nanos.getAsLong() - failedAt >= RENEWAL_NANOS;
  }

  private void write(Database database, SeedEntry self) throws SQLException {
    String address = self.seed().toString();
    if (database.update(
            "UPDATE "
                + table
                + " SET address = ?, expires_at = "
                + EXPIRY
                + " WHERE process_id = ?",
            address,
            process(self))
        > 0) {
      return;
    }
    try {
      database.update(
          "INSERT INTO "
              + table
              + " (process_id, format_version, cluster_name, address, created_at, expires_at) VALUES (?, 1, ?, ?, "
              + Database.NOW
              + ", "
              + EXPIRY
              + ")",
          process(self),
          cluster,
          address);
    } catch (SQLException e) {
      if (e.getErrorCode() != 1062) { // MySQL's duplicate key: it may not count an unchanged row
        throw e;
      }
    }
  }

  private void createAndWrite(Database database, SeedEntry self) throws SQLException, IOException {
    String whyNotCreated = "";
    if (access.creation() == Creation.NOW) {
      String script =
          new ClassPathResource(SCRIPT, SeedTable.class.getClassLoader())
              .getContentAsString(StandardCharsets.UTF_8);
      try {
        database.update(script.replace("gossip_seeds", table).replace(";", ""));
        log.info("Created {}", name());
      } catch (SQLException e) { // perhaps another member was faster
        whyNotCreated = ". Creating the table failed too: " + e.getMessage();
      }
    }
    try {
      write(database, self);
    } catch (SQLException e) {
      throw new SQLException(
          e.getMessage() + whyNotCreated + ". Create " + REMEDY, e.getSQLState(), e);
    }
  }

  /** During an outage and just after it, expired rows are still the best hint. */
  @Override
  public List<SeedEntry> list() throws SQLException {
    List<Row> rows;
    try (Connection connection = access.connect();
        Database database = new Database(connection)) {
      rows =
          database.query(
              "SELECT process_id, address, created_at, expires_at - "
                  + Database.NOW
                  + " FROM "
                  + table
                  + " WHERE format_version = 1 AND cluster_name = ? ORDER BY expires_at DESC",
              MAX_ROWS,
              row ->
                  new Row(
                      row.getString(1) + "@" + row.getString(2),
                      row.getLong(3),
                      row.getLong(4) < 0),
              cluster);
    } catch (SQLException e) {
      if (mayLackTable(e) && access.creation() == Creation.LATER) {
        throw new SQLException(
            e.getMessage()
                + ". A missing table is created later in this start, after the application's migrations. If a bean needs other services before that, or the user lacks rights, create "
                + REMEDY,
            e.getSQLState(),
            e);
      }
      throw e;
    }
    mayHaveExpiredRows = couldAllRenew() && rows.removeIf(Row::isExpired);
    return StoredEntries.parse(promisingFirst(rows), this);
  }

  /**
   * Takes in turn the row that was renewed last, and the oldest one. The first is alive after many
   * have ended together, and the second while new processes crash again and again.
   */
  private static Set<String> promisingFirst(List<Row> lastRenewedFirst) {
    List<Row> oldestFirst =
        lastRenewedFirst.stream().sorted(Comparator.comparingLong(Row::createdAt)).toList();
    Set<String> entries = new LinkedHashSet<>();
    for (int i = 0; i < oldestFirst.size(); i++) {
      entries.add(lastRenewedFirst.get(i).entry);
      entries.add(oldestFirst.get(i).entry);
    }
    return entries;
  }

  @Override
  public void deregister(SeedEntry self) throws SQLException {
    try (Connection connection = access.connect();
        Database database = new Database(connection)) {
      database.update("DELETE FROM " + table + " WHERE process_id = ?", process(self));
    }
  }

  private static String process(SeedEntry entry) {
    return HexFormat.of().toHexDigits(entry.process());
  }

  private static boolean mayLackTable(SQLException e) {
    String state = String.valueOf(e.getSQLState());
    return state.startsWith("42") || state.equals("S0002");
  }
}
