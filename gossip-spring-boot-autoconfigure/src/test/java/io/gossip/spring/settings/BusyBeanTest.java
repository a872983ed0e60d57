package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.configured;
import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.set;
import static io.gossip.spring.settings.Applications.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.gossip.spring.Cluster;
import java.io.IOException;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.sql.Connection;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.scope.GenericScope;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Beans of the refresh scope that are at work while their key changes. */
class BusyBeanTest {

  static class Reports implements AutoCloseable {
    private final String zone;
    private final List<String> closed;

    Reports(String zone, List<String> closed) {
      this.zone = ZoneId.of(zone).getId();
      this.closed = closed;
    }

    public String write(Runnable work) {
      work.run();
      return zone;
    }

    @Scheduled(cron = "@yearly")
    public void archive() {}

    @Override
    public void close() {
      closed.add(zone);
    }
  }

  static class Import {
    private final Runnable work;

    Import(Runnable work) {
      this.work = work;
    }

    @Scheduled(fixedDelay = 3_600_000)
    public void run() {
      work.run();
    }
  }

  /** Its answers are read after its calls, and it needs a port for itself. */
  static class Feed implements AutoCloseable {
    private final ServerSocket socket;

    Feed(int port) throws IOException {
      socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }

    public ServerSocket open() {
      return socket;
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }

  static class Poller implements Lifecycle {
    private volatile boolean isRunning;

    @Override
    public void start() {
      isRunning = true;
    }

    @Override
    public void stop() {
      isRunning = false;
    }

    @Override
    public boolean isRunning() {
      return isRunning;
    }
  }

  record Feeds() {
    @Bean
    @RefreshScope
    Feed feed(@Value("${shop.port:0}") int port) throws IOException {
      return new Feed(port);
    }
  }

  @EnableScheduling
  static class Beans {
    final List<String> closed = new CopyOnWriteArrayList<>();

    @Bean
    @RefreshScope
    Reports reports(@Value("${shop.zone:UTC}") String zone) {
      return new Reports(zone, closed);
    }
  }

  @Test
  void newCallsGetTheNewBeanAndTheOldOneEndsAfterItsCall() {
    local(Beans.class)
        .run(context -> {
          Reports reports = context.getBean(Reports.class);
          List<String> closed = context.getBean(Beans.class).closed;

          String longCall =
              reports.write(() -> {
                assertThat(CompletableFuture.supplyAsync(() -> set(context, "shop.zone", "CET")))
                    .succeedsWithin(Cluster.PATIENCE)
                    .returns(1, SettingOutcome::applied);
                assertThat(reports.write(() -> {})).isEqualTo("CET");
                assertThat(closed).isEmpty();
                assertThat(context.getBean(ScheduledTaskHolder.class).getScheduledTasks())
                    .hasSize(1);
              });

          assertThat(longCall).isEqualTo("UTC");
          await().atMost(Cluster.PATIENCE).until(() -> closed.equals(List.of("UTC")));
          context.close();
          assertThat(closed).containsExactly("UTC", "CET");
        });
  }

  @Test
  void refusedValueLeavesTheScopeHealthy() {
    local(Beans.class)
        .run(context -> {
          assertThat(set(context, "shop.zone", "Berln").refused()).isNotEmpty();

          assertThat(context.getBean(GenericScope.class).getErrors()).isEmpty();
        });
  }

  @Test
  void beanIsReplacedAfterItsScheduledJobAndOthersDoNotWaitForThat() {
    record Jobs() {
      @Bean
      @RefreshScope
      Import job(@Value("${shop.zone:UTC}") String zone, StringWriter runs, Semaphore end) {
        return new Import(() -> {
          runs.append(zone);
          end.acquireUninterruptibly();
          end.release();
        });
      }
    }
    StringWriter runs = new StringWriter();
    Semaphore end = new Semaphore(0);
    local(Beans.class, Jobs.class)
        .withBean(StringWriter.class, () -> runs)
        .withBean(Semaphore.class, () -> end)
        .run(context -> {
          await().atMost(Cluster.PATIENCE).until(end::hasQueuedThreads);

          SettingOutcome duringJob = set(context, "shop.zone", "CET");
          String other = context.getBean(Reports.class).write(() -> {});
          end.release();

          assertThat(duringJob.waiting()).containsExactly("local");
          assertThat(other).isEqualTo("CET");
          assertThat(
                  settings(context)
                      .awaitApplied("shop.zone", "CET", null, Cluster.PATIENCE)
                      .applied())
              .isOne();
          await()
              .atMost(Cluster.PATIENCE)
              .untilAsserted(() -> assertThat(runs).hasToString("UTCCET"));
        });
  }

  @Test
  void replacedThreadPoolFinishesItsJobs() {
    record Pools() {
      @Bean
      @RefreshScope
      @ConfigurationProperties("pool")
      ThreadPoolTaskExecutor workers() {
        return new ThreadPoolTaskExecutor();
      }
    }
    local(Pools.class)
        .run(context -> {
          ThreadPoolTaskExecutor pool = context.getBean(ThreadPoolTaskExecutor.class);
          CompletableFuture<String> end = new CompletableFuture<>();
          pool.execute(end::join);
          CompletableFuture<String> queued = CompletableFuture.supplyAsync(end::join, pool);

          set(context, "pool.core-pool-size", "2");
          end.complete("done");

          assertThat(queued).succeedsWithin(Cluster.PATIENCE).isEqualTo("done");
          assertThat(pool.getCorePoolSize()).isEqualTo(2);
        });
  }

  @Test
  void replacedConnectionPoolClosesAfterItsLastTransaction() {
    withDatabase()
        .run(context -> {
          HikariDataSource old = context.getBean("scopedTarget.pool", HikariDataSource.class);
          try (Connection transaction = context.getBean(DataSource.class).getConnection()) {
            set(context, "pool.maximum-pool-size", "2");

            assertThat(old.isClosed()).isFalse();
            assertThat(transaction.isValid(1)).isTrue();
          }
          await().atMost(Cluster.PATIENCE).until(old::isClosed);
        });
  }

  @Test
  void whatACallHasReturnedStaysOpenUntilTheApplicationStops() {
    local(Feeds.class)
        .run(context -> {
          ServerSocket answer = context.getBean(Feed.class).open();

          set(context, "shop.port", "0");

          assertThat(answer.isClosed()).isFalse();
          context.close();
          assertThat(answer.isClosed()).isTrue();
        });
  }

  @Test
  void oldBeanGivesWayIfTheNewOneNeedsItsPort() {
    local(Feeds.class)
        .run(context -> {
          ServerSocket old = context.getBean(Feed.class).open();

          assertThat(set(context, "shop.port", String.valueOf(old.getLocalPort())).applied())
              .isOne();

          assertThat(old.isClosed()).isTrue();
          assertThat(context.getBean(GenericScope.class).getErrors()).isEmpty();
        });
  }

  @Test
  void singletonThatHasCopiedAResultNeedsARestart() {
    record Copy() {
      @Bean
      Integer port(Feed feed) {
        return feed.open().getLocalPort();
      }
    }
    local(Feeds.class, Copy.class)
        .run(context ->
            assertThat(set(context, "shop.port", "0").needRestart()).containsKey("local"));
  }

  @Test
  void transactionKeepsThePoolWithWhichItHasBegun() {
    withDatabase()
        .run(context -> {
          HikariDataSource pool = context.getBean(HikariDataSource.class);
          try (Connection connection = pool.getConnection()) {
            TransactionSynchronizationManager.bindResource(pool, connection);

            CompletableFuture.runAsync(() -> set(context, "pool.maximum-pool-size", "2")).join();

            assertThat(TransactionSynchronizationManager.unbindResource(pool)).isSameAs(connection);
          }
          assertThat(pool.getMaximumPoolSize()).isEqualTo(2);
        });
  }

  @Test
  void urlWithWhichThePoolGetsNoConnectionIsRefused() {
    withDatabase()
        .run(context -> {
          assertThat(set(context, "pool.jdbc-url", "jdbc:h3:mem:").refused()).containsKey("local");

          assertThat(context.getBean(HikariDataSource.class).getJdbcUrl())
              .isEqualTo("jdbc:h2:mem:");
        });
  }

  @Test
  void oldPoolServesWhileANewUrlIsTried() {
    record Pools() {
      @Bean
      @RefreshScope
      DataSource pool(@Value("${pool.url:jdbc:h2:mem:}") String url, Semaphore failure) {
        if (url.contains("h3")) {
          failure.acquireUninterruptibly();
          failure.release();
        }
        return JdbcConnectionPool.create(url, "", "");
      }
    }
    Semaphore failure = new Semaphore(0);
    local(Pools.class)
        .withBean(Semaphore.class, () -> failure)
        .run(context -> {
          CompletableFuture<SettingOutcome> write =
              CompletableFuture.supplyAsync(() -> set(context, "pool.url", "jdbc:h3:mem:"));
          try {
            await().atMost(Cluster.PATIENCE).until(failure::hasQueuedThreads);
            await()
                .atMost(Cluster.PATIENCE)
                .untilAsserted(() -> context.getBean(DataSource.class).getConnection().close());
          } finally {
            failure.release();
          }
          assertThat(write.join().refused()).containsKey("local");
        });
  }

  @Test
  void dataSourceThatCannotBeClosedIsBuiltOnceForAChange() {
    record Pools() {
      @Bean
      @RefreshScope
      DataSource pool(@Value("${pool.database:a}") String database, StringWriter built) {
        built.append(database);
        return JdbcConnectionPool.create("jdbc:h2:mem:" + database, "", "");
      }
    }
    StringWriter built = new StringWriter();
    local(Pools.class)
        .withBean(StringWriter.class, () -> built)
        .run(context -> {
          assertThat(set(context, "pool.database", "b").applied()).isOne();
          try (Connection connection = context.getBean(DataSource.class).getConnection()) {
            assertThat(connection.getCatalog()).isEqualTo("B");
          }
          assertThat(built).hasToString("ab");
        });
  }

  @Test
  void poolOfAnotherLibraryMustConnectToo() {
    record Pools() {
      @Bean
      @RefreshScope
      DataSource pool(@Value("${pool.url:jdbc:h2:mem:}") String url) {
        return JdbcConnectionPool.create(url, "", "");
      }
    }
    local(Pools.class)
        .run(context -> {
          assertThat(set(context, "pool.url", "jdbc:h2:mem:other").applied()).isOne();
          assertThat(set(context, "pool.url", "jdbc:h3:mem:").refused()).containsKey("local");
        });
  }

  @Test
  void newBeanRunsOnlyIfTheOldOneDidAndThatIsStopped() {
    record Pollers() {
      @Bean
      @RefreshScope
      Poller poller(Environment environment) {
        assertThat(environment.getProperty("shop.topic", "a")).isNotEmpty();
        return new Poller();
      }
    }
    local(Pollers.class)
        .run(context -> {
          Poller poller = context.getBean(Poller.class);
          set(context, "shop.topic", "b");
          assertThat(poller.isRunning()).isFalse();
          Poller old = context.getBean("scopedTarget.poller", Poller.class);
          poller.start();

          set(context, "shop.topic", "c");

          assertThat(poller.isRunning()).isTrue();
          assertThat(old.isRunning()).isFalse();
        });
  }

  @Test
  void beanThatSpringAsksOnlyAtTheStartNeedsARestart() {
    record Tasks() {
      @Bean
      @RefreshScope
      SchedulingConfigurer tasks(@Value("${shop.cron:@yearly}") String cron) {
        return registrar -> registrar.addCronTask(() -> {}, cron);
      }
    }
    local(Beans.class, Tasks.class)
        .run(context ->
            assertThat(set(context, "shop.cron", "@daily").needRestart()).containsKey("local"));
  }

  private static ApplicationContextRunner withDatabase() {
    record Pools() {
      @Bean
      @RefreshScope
      @ConfigurationProperties("pool")
      HikariDataSource pool() {
        return new HikariDataSource();
      }
    }
    return local(Pools.class).withInitializer(configured(Map.of("pool.jdbc-url", "jdbc:h2:mem:")));
  }

  @Test
  void synchronizedMethodNeverRunsInTheOldAndTheNewInstanceAtOnce() {
    local(Ledger.class)
        .run(context -> {
          Ledger ledger = context.getBean(Ledger.class);
          CompletableFuture<Void> entered = new CompletableFuture<>();
          CompletableFuture<Void> mayLeave = new CompletableFuture<>();
          new Thread(() ->
              ledger.book(() -> {
                entered.complete(null);
                mayLeave.join();
              }))
              .start();
          entered.join();
          Thread change = untilItWaits(() -> set(context, "shop.limit", "2"));
          CompletableFuture<Boolean> wasAlone = new CompletableFuture<>();
          untilItWaits(() -> ledger.book(() -> wasAlone.complete(mayLeave.isDone())));
          assertThat(ledger.limit()).as("other calls go on").isPositive();

          mayLeave.complete(null);
          change.join();
          assertThat(wasAlone.join()).isTrue();
          assertThat(ledger.limit()).isEqualTo(2);
        });
  }

  @Test
  void beanWhoseShortCallsNeverPauseIsReplacedBetweenThem() {
    local(Ledger.class)
        .run(context -> {
          Ledger ledger = context.getBean(Ledger.class);
          AtomicBoolean goesOn = new AtomicBoolean(true);
          AtomicInteger inside = new AtomicInteger();
          AtomicInteger mostInside = new AtomicInteger();
          Runnable booking =
              () -> {
                mostInside.accumulateAndGet(inside.incrementAndGet(), Math::max);
                LockSupport.parkNanos(40_000_000); // the work of one call
                inside.decrementAndGet();
              };
          for (int i = 0; i < 4; i++) {
            untilItWaits(() -> {
              while (goesOn.get()) {
                ledger.book(booking);
              }
            });
          }
          try {
            assertThat(CompletableFuture.runAsync(() -> set(context, "shop.limit", "2")))
                .as("before the wait for a pause is given up")
                .succeedsWithin(Duration.ofSeconds(25));
            assertThat(ledger.limit()).isEqualTo(2);
            assertThat(mostInside).hasValue(1);
          } finally {
            goesOn.set(false);
          }
        });
  }

  @Test
  void quickCallsDoNotWaitForALongOneWhileTheReplacementDoes() {
    local(Bulkhead.class)
        .run(context -> {
          Bulkhead bulkhead = context.getBean(Bulkhead.class);
          CompletableFuture<Thread> change = new CompletableFuture<>();

          int longCall =
              bulkhead.call(() -> {
                change.complete(untilItWaits(() -> set(context, "shop.limit", "3")));
                await()
                    .during(Duration.ofMillis(500))
                    .until(() -> change.join().getState() != Thread.State.RUNNABLE);
                assertThat(CompletableFuture.supplyAsync(() -> bulkhead.call(() -> {})))
                    .succeedsWithin(Duration.ofSeconds(10))
                    .isEqualTo(2);
              });
          change.join().join();

          assertThat(longCall).isEqualTo(2);
          await().until(() -> bulkhead.call(() -> {}) == 3);
        });
  }

  @RefreshScope
  static class Bulkhead {

    private final Semaphore permits;
    private final int limit;

    Bulkhead(@Value("${shop.limit:2}") int limit) {
      this.limit = limit;
      this.permits = new Semaphore(limit);
    }

    int call(Runnable work) {
      permits.acquireUninterruptibly();
      try {
        work.run();
        return limit;
      } finally {
        permits.release();
      }
    }
  }

  private static Thread untilItWaits(Runnable work) {
    Thread thread = new Thread(work);
    thread.start();
    await().until(() -> thread.getState() != Thread.State.RUNNABLE);
    return thread;
  }

  @RefreshScope
  static class Ledger {
    @Value("${shop.limit:1}")
    int limit;

    synchronized void book(Runnable work) {
      work.run();
    }

    int limit() {
      return limit;
    }
  }
}
