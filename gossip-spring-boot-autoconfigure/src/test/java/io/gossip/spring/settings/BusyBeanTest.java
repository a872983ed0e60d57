package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.local;
import static io.gossip.spring.settings.Applications.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.scope.GenericScope;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/** A bean of the refresh scope that is in a long call while its key changes. */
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
        .run(
            context -> {
              Reports reports = context.getBean(Reports.class);
              List<String> closed = context.getBean(Beans.class).closed;

              String longCall =
                  reports.write(
                      () -> {
                        assertThat(
                                CompletableFuture.supplyAsync(
                                    () -> set(context, "shop.zone", "CET")))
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
        .run(
            context -> {
              assertThat(set(context, "shop.zone", "Berln").refused()).isNotEmpty();

              assertThat(context.getBean(GenericScope.class).getErrors()).isEmpty();
            });
  }
}
