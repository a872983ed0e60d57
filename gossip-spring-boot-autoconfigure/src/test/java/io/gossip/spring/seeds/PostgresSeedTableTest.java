package io.gossip.spring.seeds;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class PostgresSeedTableTest extends SeedTableContract {

  @AutoClose private static DatabaseServer server;

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    server = DatabaseServer.postgres(folder);
  }

  @Override
  String url() {
    return server.url();
  }

  @Override
  Connection inAnotherTimeZone() throws SQLException {
    return connect("SET TIME ZONE 11");
  }

  @Override
  Connection readOnly() throws SQLException {
    return connect("SET default_transaction_read_only = on");
  }
}
