package io.gossip.spring.seeds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.Map;
import java.util.Properties;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;

class LoginTimeoutsTest {

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aLoginEndsIfTheDatabaseAcceptsTheConnectionAndStaysSilent(boolean isOfPool)
      throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
        HikariDataSource pool = new HikariDataSource()) {
      String url = "jdbc:postgresql://127.0.0.1:" + silent.getLocalPort() + "/a?sslmode=disable";
      pool.setJdbcUrl(url);
      var properties = new GossipSeedTableProperties(true, "seeds", false, url, "user", null);

      assertThatThrownBy(() ->
              assertThat(
                      isOfPool
                          ? UnpooledConnections.open(pool)
                          : ApplicationDatabase.connectByUrl(properties))
                  .isNull())
          .isInstanceOf(SQLException.class);
    }
  }

  @Test
  @Tag("slow")
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void soItDoesWithAnyDriverAndDataSourceAndItsConnectionIsClosed() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      JdbcDataSource source = new JdbcDataSource();
      source.setURL("jdbc:h2:tcp://127.0.0.1:" + silent.getLocalPort() + "/mem:a");
      var database =
          new ApplicationDatabase(
              new GossipSeedTableProperties(true, "seeds", false, null, null, null),
              new StaticListableBeanFactory(Map.of("dataSource", source)));

      assertThatThrownBy(database::connect)
          .isInstanceOf(SQLTimeoutException.class)
          .hasMessageContaining("30 s");
      try (Socket login = silent.accept()) {
        assertThat(login.getInputStream().readAllBytes()).isNotEmpty();
      }
    }
  }

  @Test
  void theApplicationsOwnTimeOutStays() {
    Properties own = new Properties();
    own.put("connectTimeout", "1");

    assertThat(LoginTimeouts.addedTo(own, "jdbc:mysql://db/a?socketTimeout=2")).isEqualTo(own);
  }
}
