package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.netty.MemberFilter;
import io.gossip.spring.Cluster;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** An application whose node runs out of memory whenever it meets another member. */
@Tag("slow")
class FailedNodeTest {

  private static volatile boolean lacksMemory;

  @Test
  void healthIsDownWithTheErrorUntilTheNodeRunsAgain() {
    try (Cluster cluster = new Cluster()) {
      ConfigurableApplicationContext stock = cluster.plain("stock");
      lacksMemory = true;
      ConfigurableApplicationContext shop = cluster.plain(Hungry.class, "shop");

      await()
          .atMost(Cluster.PATIENCE)
          .untilAsserted(() -> {
            Health health = health(shop);
            assertThat(health.getStatus()).isEqualTo(Status.DOWN);
            assertThat(health.getDetails().get("reason"))
                .asString()
                .contains("OutOfMemoryError", "tries to start again");
          });

      lacksMemory = false;
      await().atMost(Cluster.PATIENCE).until(() -> health(shop).getStatus().equals(Status.UP));
      Cluster.awaitMembers(shop, 2);
      Cluster.awaitMembers(stock, 2);
    }
  }

  private static Health health(ConfigurableApplicationContext context) {
    return Objects.requireNonNull(
        context.getBean("gossipHealthIndicator", HealthIndicator.class).health());
  }

  static class Hungry {
    @Bean
    MemberFilter filter() {
      return member -> {
        if (lacksMemory) {
          throw new OutOfMemoryError("as a test");
        }
        return true;
      };
    }
  }
}
