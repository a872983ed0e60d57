package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.revocation.Revocation;
import io.gossip.revocation.RevocationSource;
import io.gossip.spring.Cluster;
import io.gossip.spring.revocation.ClusterRevocations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/** An instance starts while its issuer cannot be reached. */
class FirstRevocationListTest {

  @AutoClose private final Cluster cluster = new Cluster();

  @Test
  void instanceIsNotReadyBeforeTheFirstListButStartsAgainWithAStoredOne(@TempDir Path folder) {
    String file = "gossip.revocation.file=" + folder.resolve("revocations");
    ConfigurableApplicationContext stock = stock(file);
    assertThat(readinessOf(stock)).isEqualTo(ReadinessState.REFUSING_TRAFFIC);
    assertThat(Cluster.instances(stock, "stock")).isEmpty();
    assertThat(stock.getBean(ClusterRevocations.class).whyRefusing())
        .hasValueSatisfying(why -> assertThat(why).contains("no revocation list has arrived"));

    stock.getBean(Issuer.class).isReachable = true;
    stock.getBean(ClusterRevocations.class).refresh();
    Cluster.awaitInstances(stock, "stock", 1);
    await().atMost(Cluster.PATIENCE).until(() -> Files.exists(folder.resolve("revocations")));
    stock.close();

    assertThat(readinessOf(stock(file))).isEqualTo(ReadinessState.ACCEPTING_TRAFFIC);
  }

  @Test
  void issuerThatIsAMemberServesWithoutAList() {
    assertThat(readinessOf(stock("gossip.revocation.when-stale=serve-without-list")))
        .isEqualTo(ReadinessState.ACCEPTING_TRAFFIC);
  }

  private ConfigurableApplicationContext stock(String property) {
    return cluster.plain(
        Issuer.class,
        "stock",
        "gossip.instance.port=81",
        "gossip.revocation.startup-timeout=100ms",
        property);
  }

  private static ReadinessState readinessOf(ApplicationContext context) {
    return context.getBean(ApplicationAvailability.class).getReadinessState();
  }

  static class Issuer implements RevocationSource {
    volatile boolean isReachable;

    @Override
    public List<Revocation> revocations() throws IOException {
      if (!isReachable) {
        throw new IOException("the issuer is away");
      }
      return List.of();
    }
  }
}
