package io.gossip.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.h2.tools.Server;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members of the release and of this version share a table of seeds that was written before. */
@Tag("slow")
@Tag("gate")
class SharedSeedTableTest {

  @AutoClose("stop")
  private static Server server;

  @BeforeAll
  static void startDatabase() throws SQLException {
    Version.assumeReleased();
    Awaitility.setDefaultTimeout(Duration.ofMinutes(2));
    System.setProperty("h2.bindAddress", "127.0.0.1");
    server = Server.createTcpServer("-tcpPort", "0").start();
  }

  @ParameterizedTest
  @CsvSource({
    "BY_661AEBA6, RELEASED, PRESENT",
    "BY_661AEBA6, PRESENT, RELEASED",
    "BY_BF90D0F8, RELEASED, PRESENT",
    "BY_BF90D0F8, PRESENT, RELEASED"
  })
  void eachVersionFindsTheOtherByItsRow(StoredFiles stored, Version first, Version second)
      throws IOException, SQLException {
    String name = stored + "_" + first;
    try (Connection database = DriverManager.getConnection("jdbc:h2:mem:" + name, "owner", "");
        Statement sql = database.createStatement()) {
      sql.execute(Files.readString(stored.file("seeds.sql")));
      String url = "jdbc:h2:tcp://127.0.0.1:%d/mem:%s".formatted(server.getPort(), name);

      try (ShopProcess one = start("one", first, url);
          ShopProcess other = start("other", second, url)) {
        other.awaitInstances("shop", one.id(), other.id());

        await()
            .untilAsserted(() ->
                assertThat(currentAddresses(sql))
                    .containsExactlyInAnyOrder(one.process().address(), other.process().address()));
      }
    }
  }

  private static ShopProcess start(String name, Version version, String url) {
    return ShopProcess.start(
        name,
        version,
        "--gossip.seed-table.enabled=true",
        "--gossip.seed-table.url=" + url,
        "--gossip.seed-table.username=owner");
  }

  private static List<String> currentAddresses(Statement sql) throws SQLException {
    List<String> addresses = new ArrayList<>();
    try (ResultSet rows =
        sql.executeQuery(
            "SELECT address FROM gossip_seeds WHERE format_version = 1 AND cluster_name = 'default'"
                + " AND expires_at > EXTRACT(EPOCH FROM CURRENT_TIMESTAMP)")) {
      while (rows.next()) {
        addresses.add(rows.getString(1));
      }
    }
    return addresses;
  }
}
