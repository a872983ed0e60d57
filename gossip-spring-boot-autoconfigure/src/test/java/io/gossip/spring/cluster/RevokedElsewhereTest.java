package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.revocation.Revocation;
import io.gossip.revocation.RevocationSource;
import io.gossip.spring.Cluster;
import io.gossip.spring.cluster.RegisteredTwiceTest.OtherRegistry;
import io.gossip.spring.revocation.ClusterRevocations;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.ApplicationRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** What other registries learn of a revocation. */
class RevokedElsewhereTest {

  @Test
  void instanceThatStartsRevokedLeavesOtherRegistriesBeforeItsRunnersAndReturnsWhenLifted() {
    try (Cluster cluster = new Cluster()) {
      ConfigurableApplicationContext stock =
          cluster.web(Stock.class, "stock", "gossip.node-id=stock-1");
      Stock own = stock.getBean(Stock.class);
      List<String> calls = stock.getBean(OtherRegistry.class).receivedCalls;
      assertThat(own.callsBeforeRunners).containsExactly("registered", "deregistered");

      own.issuer = List.of();
      stock.getBean(ClusterRevocations.class).refresh();
      await().atMost(Cluster.PATIENCE).until(() -> calls.size() == 3);

      own.issuer = Stock.REVOKED;
      stock.getBean(ClusterRevocations.class).refresh();
      await().atMost(Cluster.PATIENCE).until(() -> calls.size() == 4);
      assertThat(calls).containsExactly("registered", "deregistered", "registered", "deregistered");
    }
  }

  @Import(RegisteredTwiceTest.TwoRegistries.class)
  static class Stock {
    static final List<Revocation> REVOKED = List.of(Revocation.member("stock-1", Instant.MAX));

    final List<String> callsBeforeRunners = new ArrayList<>();
    volatile List<Revocation> issuer = REVOKED;

    @Bean
    RevocationSource source() {
      return () -> issuer;
    }

    @Bean
    ApplicationRunner runner(OtherRegistry other) {
      return arguments -> callsBeforeRunners.addAll(other.receivedCalls);
    }
  }
}
