package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.configured;
import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.set;
import static io.gossip.spring.settings.Applications.settings;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.gossip.spring.Cluster;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.apache.commons.dbcp2.BasicDataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

/** Real pools that are in use while their settings change. */
class PoolsTest {
  @Test
  void threadPoolGrowsWithItsJobsAndRefusesWhatItsCodeRulesOut() {
    record Beans() {
      @Bean
      @ConfigurationProperties("pool")
      ThreadPoolTaskExecutor workers() {
        ThreadPoolTaskExecutor pool = new ThreadPoolTaskExecutor();
        pool.setQueueCapacity(50);
        pool.setMaxPoolSize(4);
        return pool;
      }
    }
    local(Beans.class)
        .run(context -> {
          ThreadPoolTaskExecutor pool = context.getBean(ThreadPoolTaskExecutor.class);
          CountDownLatch together = new CountDownLatch(4);
          List<Future<Boolean>> jobs =
              IntStream.range(0, 20)
                  .mapToObj(i ->
                      pool.submit(() -> {
                        together.countDown();
                        return together.await(1, TimeUnit.MINUTES);
                      }))
                  .toList();
          settings(context).set("pool.core-pool-size", "4");
          assertThat(pool.getQueueCapacity()).isEqualTo(50);
          assertThat(jobs)
              .allSatisfy(job -> assertThat(job).succeedsWithin(Cluster.PATIENCE).isEqualTo(true));
          assertThat(set(context, "pool.core-pool-size", "9").refused().get("local"))
              .contains("bean workers");
          assertThat(context.getEnvironment().getProperty("pool.core-pool-size")).isEqualTo("4");
          assertThat(set(context, "pool.max-pool-size", "9").applied()).isOne();
          assertThat(pool.getThreadPoolExecutor().getCorePoolSize()).isEqualTo(9);
          assertThat(set(context, "pool.queue-capacity", "9").needRestart()).isNotEmpty();
        });
  }

  @Test
  void hikariGrowsAndKeepsItsConnections() {
    record Beans() {
      @Bean
      @ConfigurationProperties("pool")
      DataSource pool() {
        return new HikariDataSource();
      }
    }
    growsAndKeepsItsConnections(Beans.class, "pool.jdbc-url", "pool.maximum-pool-size");
  }

  @Test
  void dbcpGrowsAndKeepsItsConnections() {
    record Beans() {
      @Bean
      @ConfigurationProperties("pool")
      BasicDataSource pool() {
        return new BasicDataSource();
      }
    }
    growsAndKeepsItsConnections(Beans.class, "pool.url", "pool.max-total");
  }

  @Test
  void poolGetsOnlyALoginThatItsDatabaseAccepts() {
    record Beans() {
      @Bean
      @ConfigurationProperties("pool")
      HikariDataSource pool() {
        return new HikariDataSource();
      }
    }
    local(Beans.class)
        .withInitializer(
            configured(
                Map.of(
                    "pool.jdbc-url",
                    "jdbc:h2:mem:login",
                    "pool.username",
                    "ada",
                    "pool.password",
                    "one")))
        .run(context -> {
          HikariDataSource pool = context.getBean(HikariDataSource.class);
          try (Connection open = pool.getConnection();
              Statement sql = open.createStatement()) {
            sql.execute("create user bob password 'two'");
          }

          assertThat(set(context, "pool.password", "two").refused()).hasSize(1);
          assertThat(pool.getPassword()).isEqualTo("one");

          assertThat(set(context, "pool.username", "bob").applied()).isOne();
          assertThat(pool.getUsername() + " " + pool.getPassword()).isEqualTo("bob two");
        });
  }

  private static void growsAndKeepsItsConnections(Class<?> beans, String url, String size) {
    local(beans)
        .withInitializer(configured(Map.of(url, "jdbc:other", size, "1")))
        .run(context -> {
          DataSource pool = context.getBean(DataSource.class);
          assertThat(set(context, url, "jdbc:h2:mem:").applied())
              .as("before the pool starts")
              .isOne();
          try (Connection first = pool.getConnection()) {
            assertThat(set(context, size, "2").applied()).isOne();
            assertThat(set(context, url, "jdbc:none").needRestart()).isNotEmpty();
            try (Connection second = pool.getConnection()) {
              assertThat(first.isValid(1) && second.isValid(1)).isTrue();
            }
          }
        });
  }
}
