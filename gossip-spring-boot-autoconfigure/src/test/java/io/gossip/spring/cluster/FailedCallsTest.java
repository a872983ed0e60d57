package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import io.gossip.spring.loadbalancer.calls.CallTable;
import io.gossip.swim.SwimStats.Counter;
import io.netty.handler.timeout.ReadTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.netty.DisposableServer;

/**
 * Checks calls to an instance whose process is alive and gossips, but whose port is closed. Only
 * callers can notice that.
 */
@Tag("slow")
class FailedCallsTest {

  private static final int CALLS = 20;

  private final Cluster cluster = new Cluster();
  private final Servers servers = new Servers();
  private ConfigurableApplicationContext shop;
  private DisposableServer first;
  private DisposableServer second;

  @BeforeEach
  void start() {
    shop = shop("1m"); // longer than the longest test, also on a slow machine
    first = servers.start("one");
    second = servers.start("two");
    cluster.plain("stock", Servers.offering(first));
    cluster.plain("stock", Servers.offering(second));
    Cluster.awaitInstances(shop, "stock", 2);
  }

  private ConfigurableApplicationContext shop(String quarantine) {
    return cluster.plain(
        Shops.Shop.class,
        "shop",
        "gossip.loadbalancer.feedback.quarantine=" + quarantine,
        "gossip.loadbalancer.feedback.min-wait=2s", // longer than any pause of this process
        "gossip.loadbalancer.repeat-unsent-calls=false", // so that a refusal shows
        "gossip.swim.probe-interval=1m", // so that only failed calls cause probes
        "gossip.loadbalancer.suspect=include"); // a member without CPU time may be suspected
  }

  @AfterEach
  void stop() {
    servers.close(); // first: closing a context stops the event loops of Reactor
    cluster.close();
  }

  @Test
  void anInstanceThatRefusesIsAvoidedAfterOneCallAndProbed() {
    long probes = probes();
    Servers.stop(first);
    Calls calls = new Calls(call("RestClient"));
    assertThat(calls.failed).isEqualTo(1);
    assertThat(calls.answers).containsOnly("two");
    assertThat(table().avoided()).isEqualTo(1);
    await().atMost(Cluster.PATIENCE).until(() -> probes() > probes);
    assertThat(Cluster.instances(shop, "stock")).as("it is still a member").hasSize(2);
  }

  @Test
  void anInstanceIsCalledAgainWhenItAnswers() {
    shop = shop("300ms");
    Cluster.awaitInstances(shop, "stock", 2);
    Servers.stop(first);
    assertThat(new Calls(call("RestClient")).failed).isPositive();

    servers.start("one", first.port(), 200);
    Supplier<String> call = call("RestClient");
    await().atMost(Cluster.PATIENCE).until(() -> call.get().equals("one"));
    assertThat(table().avoided()).isZero();
  }

  @Test
  void aFailureInOneKindOfClientCountsForTheOthers() {
    Servers.stop(first);
    assertThat(new Calls(call("RestTemplate")).failed).isEqualTo(1);
    assertThat(new Calls(call("RestClient")).failed).isZero();
    assertThat(new Calls(call("WebClient")).failed).isZero();
  }

  @Test
  void theReactiveClientReportsFailuresToo() {
    Servers.stop(first);
    assertThat(new Calls(call("WebClient")).failed).isEqualTo(1);
  }

  @Test
  void anInstanceThatAnswersErrorsIsAvoided() {
    int port = first.port();
    Servers.stop(first);
    servers.start("broken", port, 500);
    // It misses up to three turns after a failure, so the evidence may take more than one series.
    assertThat(new Calls(call("RestClient")).failed + new Calls(call("RestClient")).failed)
        .isBetween(1, CALLS / 2);
    assertThat(new Calls(call("RestClient")).failed).isZero();
    assertThat(table().avoided()).isOne();
  }

  @Test
  void anInstanceThatDoesNotAnswerIsAvoidedBeforeItsCallsTimeOut() {
    assertThat(new Calls(call("RestClient")).answers).contains("one", "two"); // both answer fast
    long probes = probes();
    Servers.stop(first);
    servers.startWithoutAnswers(first.port());
    CallTable table = table();
    List<Future<String>> calls = new ArrayList<>();
    Supplier<String> call = call("RestClient");
    ExecutorService callers = Executors.newCachedThreadPool();
    await()
        .atMost(Cluster.PATIENCE)
        .until(() -> {
          calls.add(callers.submit(call::get)); // each new call checks the waiting ones
          return table.avoided() > 0;
        });
    assertThat(call("RestClient").get()).isEqualTo("two");
    await().atMost(Cluster.PATIENCE).until(() -> probes() > probes);
    assertThat(Cluster.instances(shop, "stock")).as("it is still a member").hasSize(2);
    assertThat(calls).as("calls are still waiting").anyMatch(each -> !each.isDone());
    callers.shutdownNow();
  }

  @Test
  void theConfiguredTimeoutsEndACallThatIsNotAnswered() {
    shop = cluster.plain(Shops.Shop.class, "shop", "spring.http.clients.read-timeout=100ms");
    Cluster.awaitInstances(shop, "stock", 2);
    for (DisposableServer server : List.of(first, second)) {
      Servers.stop(server);
      servers.startWithoutAnswers(server.port());
    }
    assertThatThrownBy(call("RestClient")::get).hasRootCauseInstanceOf(ReadTimeoutException.class);
  }

  @Test
  void ifAllInstancesRefuseAllAreStillTried() {
    Servers.stop(first);
    Servers.stop(second);
    Calls calls = new Calls(call("RestClient"));
    assertThat(calls.failed).isEqualTo(CALLS);
    assertThat(table().avoided()).isEqualTo(2);
  }

  private CallTable table() {
    return shop.getBean(CallTable.class);
  }

  private long probes() {
    return Cluster.node(shop).stats().count(Counter.PROBES);
  }

  private Supplier<String> call(String client) {
    return Objects.requireNonNull(Shops.calls(shop).get(client));
  }

  /** Makes some calls, one after the other. */
  private static final class Calls {
    final List<String> answers = new ArrayList<>();
    int failed;

    Calls(Supplier<String> call) {
      for (int i = 0; i < CALLS; i++) {
        try {
          answers.add(call.get());
        } catch (RuntimeException e) {
          failed++;
        }
      }
    }
  }
}
