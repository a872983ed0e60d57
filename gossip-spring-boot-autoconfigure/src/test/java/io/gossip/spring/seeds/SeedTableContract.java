package io.gossip.spring.seeds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.gossip.GossipNode;
import io.gossip.seed.SeedEntry;
import io.gossip.spring.Cluster;
import java.net.InetAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the table does in each database. */
abstract class SeedTableContract {

  private static final SeedEntry A = SeedEntry.parse("a@127.0.0.1:1");
  private static final SeedEntry B = SeedEntry.parse("fffffffffffffffb@[::1]:2");

  final String name = "seeds_" + UUID.randomUUID().toString().substring(0, 8);

  abstract String url();

  /** Returns a connection whose clock shows eleven hours more than UTC. */
  abstract Connection inAnotherTimeZone() throws SQLException;

  abstract Connection readOnly() throws SQLException;

  @Test
  void memberHasOneRowThatOnlyItsClusterReads() throws Exception {
    SeedTable table = table();
    table.register(A);
    table.register(A);
    table.register(B);
    assertThat(table.list()).containsExactlyInAnyOrder(A, B);
    assertThat(new SeedTable(this::connect, name, "other").list()).isEmpty();
    table.deregister(A);
    assertThat(table.list()).containsExactly(B);
  }

  @Test
  void rowsExpireAfterTwoMinutesInAnyTimeZoneAndAreThenDeleted() throws Exception {
    table().register(A);
    SeedTable abroad = new SeedTable(this::inAnotherTimeZone, name, "shop");
    age(60);
    abroad.register(B);
    assertThat(abroad.list()).containsExactly(B, A);
    age(61);
    assertThat(abroad.list()).containsExactly(B);
    abroad.register(B);
    age(-3600);
    assertThat(abroad.list()).containsExactly(B);
  }

  @Test
  void readOnlyDatabaseStillGivesRowsThatCouldNotBeRenewed() throws Exception {
    table().register(A);
    age(3600);
    SeedTable table = new SeedTable(this::readOnly, name, "shop");
    assertThatThrownBy(() -> table.register(B)).isInstanceOf(SQLException.class);
    assertThat(table.list()).containsExactly(A);
  }

  @Test
  void rowsThatExpiredInAnOutageCountUntilTheirMembersCouldRenewThem() throws Exception {
    table().register(A);
    age(3600);
    AtomicLong seconds = new AtomicLong();
    SeedTable table =
        new SeedTable(
            () -> seconds.get() == 0 ? readOnly() : connect(),
            name,
            "shop",
            () -> TimeUnit.SECONDS.toNanos(seconds.get()));
    assertThatThrownBy(() -> table.register(B)).isInstanceOf(SQLException.class);

    seconds.set(59);
    table.register(B);
    assertThat(table.list()).containsExactly(B, A);

    seconds.set(60);
    assertThat(table.list()).containsExactly(B);
  }

  @Test
  void tableOfVersionOneIsReadWithoutItsBadRowsAndThoseOfLaterVersions() throws Exception {
    connect(
            "CREATE TABLE "
                + name
                + " (process_id VARCHAR(16) PRIMARY KEY, format_version INTEGER, cluster_name VARCHAR(255), address VARCHAR(64), created_at NUMERIC(19), expires_at NUMERIC(19))",
            "INSERT INTO "
                + name
                + " VALUES ('000000000000000a', 1, 'shop', '127.0.0.1:1', 0, 9999999999), ('0', 1, 'shop', '127.0.0.1:3', 0, 9999999999), ('x', 1, 'shop', '?', 0, 9999999999), ('c', 2, 'shop', '127.0.0.1:4', 0, 9999999999)")
        .close();
    SeedTable table = table();
    table.register(B);
    assertThat(table.list()).containsExactly(A, B);
  }

  @Test
  void livingMemberComesEarlyAmongAThousandRowsOfACrashLoop() throws Exception {
    SeedTable table = table();
    table.register(A);
    age(30);
    long now = Instant.now().getEpochSecond();
    String rows =
        IntStream.range(1000, 2000)
            .mapToObj(
                i -> "('" + i + "', 1, 'shop', '127.0.0.1:1', " + now + ", " + (now + 120) + ")")
            .collect(Collectors.joining(","));
    connect("INSERT INTO " + name + " VALUES " + rows).close();
    assertThat(table.list()).hasSize(1001).element(1).isEqualTo(A);
  }

  @Test
  void poolWithoutAutoCommitGetsItsConnectionBackAsItWas() throws Exception {
    try (HikariDataSource pool = new HikariDataSource()) {
      pool.setJdbcUrl(url());
      pool.setAutoCommit(false);
      pool.setMaximumPoolSize(1);
      new SeedTable(pool::getConnection, name, "shop").register(A);
      assertThat(table().list()).containsExactly(A);
      try (Connection connection = pool.getConnection();
          Statement statement = connection.createStatement()) {
        assertThat(statement.getQueryTimeout()).isZero();
        assertThat(connection.getNetworkTimeout()).isZero();
      }
    }
  }

  @Test
  void twentyMembersThatStartTogetherCreateTheTableAndFormOneCluster() {
    CompletableFuture<Void> go = new CompletableFuture<>();
    SeedTable.Access together =
        () -> {
          go.join();
          return connect();
        };
    List<GossipNode> nodes =
        IntStream.range(0, 20)
            .mapToObj(i ->
                GossipNode.builder()
                    .id("m" + i)
                    .cluster(name)
                    .bindHost(InetAddress.getLoopbackAddress())
                    .bindPort(0)
                    .insecure()
                    .seedSources(List.of(new SeedTable(together, name, "shop")))
                    .build())
            .toList();
    try {
      nodes.forEach(GossipNode::start);
      go.complete(null);
      await()
          .atMost(Cluster.PATIENCE)
          .until(() -> nodes.stream().allMatch(node -> node.members().members().size() == 20));
    } finally {
      nodes.forEach(GossipNode::stop);
    }
    await().atMost(Cluster.PATIENCE).until(() -> table().list().isEmpty());
  }

  /** Returns a connection on which these statements have run. */
  Connection connect(String... statements) throws SQLException {
    Connection connection = DriverManager.getConnection(url());
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
    return connection;
  }

  private SeedTable table() {
    return new SeedTable(this::connect, name, "shop");
  }

  private void age(int seconds) throws SQLException {
    connect(
            "UPDATE "
                + name
                + " SET created_at = created_at - "
                + seconds
                + ", expires_at = expires_at - "
                + seconds)
        .close();
  }
}
