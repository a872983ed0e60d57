package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.gossip.GossipNode;
import io.gossip.PortInUseException;
import io.gossip.spring.Cluster;
import io.gossip.spring.diagnostics.SeedsUnreachableException;
import io.gossip.spring.event.GossipConflictEvent;
import io.gossip.spring.registry.GossipRegistration;
import io.gossip.swim.SwimReport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.serviceregistry.RegistrationLifecycle;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Tag("slow")
class StartUpTest {

  private final Cluster cluster = new Cluster();

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  @Timeout(60)
  void startUpDoesNotWaitForSeedsThatDoNotAnswer() throws IOException {
    try (ServerSocket mute = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      ConfigurableApplicationContext shop =
          cluster.plain(
              "shop", "gossip.seeds=127.0.0.1:" + mute.getLocalPort(), "gossip.join.timeout=10m");
      assertThat(Cluster.node(shop).phase()).isIn(SwimReport.Phase.JOINING, SwimReport.Phase.ALONE);
      assertThat(Cluster.report(shop).swim().seeds())
          .extracting(SwimReport.SeedReport::reachable)
          .as("still being tried")
          .containsOnlyNulls();
    }
  }

  @Test
  void aNodeThatFindsNoOtherMemberShowsItInItsHealth() throws IOException {
    try (RefusingPort refusing = new RefusingPort()) {
      ConfigurableApplicationContext shop =
          cluster.plain(
              "shop",
              "gossip.seeds=127.0.0.1:" + refusing.number(),
              "gossip.health.isolated-status=out-of-service");
      HealthIndicator health = shop.getBean("gossipHealthIndicator", HealthIndicator.class);
      assertThat(health.health()).extracting(Health::getStatus).isEqualTo(Status.OUT_OF_SERVICE);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "down,up,unknown | gossip.enabled=true                   | UNKNOWN",
        "down,unknown,up | gossip.enabled=true                   | UP",
        "down,unknown,up | gossip.health.isolated-status=unknown | UNKNOWN",
        "down,unknown,up | gossip.health.min-members=2           | UNKNOWN"
      })
  void aNodeThatFindsNoOtherMemberLowersTheApplicationsHealthOnlyIfItIsToldTo(
      String order, String property, String status) throws IOException {
    try (RefusingPort refusing = new RefusingPort()) {
      ConfigurableApplicationContext shop =
          cluster.plain(
              "shop",
              "gossip.seeds=127.0.0.1:" + refusing.number(),
              "management.endpoint.health.status.order=" + order,
              property);

      Health health =
          Objects.requireNonNull(
              shop.getBean("gossipHealthIndicator", HealthIndicator.class).health());

      assertThat(health.getStatus()).isEqualTo(new Status(status));
      assertThat(health.getDetails()).containsEntry("state", "JOINING").containsKey("reason");
    }
  }

  @Test
  void aRunnerFindsTheExistingServices() {
    cluster.web("stock");
    cluster.web("stock");
    ConfigurableApplicationContext job = cluster.plain(Job.class, "job");
    assertThat(job.getBean(Job.class).found).isEqualTo(2);
  }

  /** Looks for instances as soon as the application has started. */
  static final class Job implements CommandLineRunner {

    private final DiscoveryClient discovery;
    private int found;

    Job(DiscoveryClient discovery) {
      this.discovery = discovery;
    }

    @Override
    public void run(String... args) {
      found = discovery.getInstances("stock").size();
    }
  }

  @Test
  void withFailFastAStartWithoutTheClusterFailsAndSaysWhy() throws IOException {
    try (RefusingPort refusing = new RefusingPort()) {
      Throwable failure =
          catchThrowable(() ->
              cluster.plain(
                  "shop",
                  "gossip.seeds=127.0.0.1:" + refusing.number(),
                  "gossip.join.fail-fast=true",
                  "gossip.join.startup-timeout=2s")); // enough time for the seed to refuse
      SeedsUnreachableException cause = cause(failure, SeedsUnreachableException.class);
      assertThat(cause.seeds()).hasSize(1);
      assertThat(cause.seeds().get(0).problem()).isNotBlank();
    }
  }

  @Test
  void aStartThatWaitsGoesOnAsSoonAsTheClusterIsFound() {
    cluster.plain("stock");
    ConfigurableApplicationContext shop =
        cluster.plain("shop", "gossip.join.fail-fast=true", "gossip.join.startup-timeout=1m");
    assertThat(Cluster.node(shop).members().members()).hasSize(2);
  }

  @Test
  void aNodeWhoseOnlySeedIsItselfDoesNotWait() throws IOException {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    ConfigurableApplicationContext first =
        cluster.plain(
            "shop",
            "gossip.bind.port=" + port,
            "gossip.seeds=127.0.0.1:" + port,
            "gossip.join.fail-fast=true",
            "gossip.join.startup-timeout=1m");
    assertThat(Cluster.node(first).phase()).isEqualTo(SwimReport.Phase.ALONE);
    HealthIndicator health = first.getBean("gossipHealthIndicator", HealthIndicator.class);
    assertThat(health.health()).extracting(Health::getStatus).isEqualTo(Status.UP);
  }

  @Test
  void ofTwoProcessesWithTheSameIdTheOlderOneWithdrawsAndIsDown() {
    cluster.plain("seed");
    ConfigurableApplicationContext older =
        cluster.plain(Recorder.class, "stock", "gossip.node-id=twin");
    Cluster.awaitMembers(older, 2);
    ConfigurableApplicationContext newer =
        cluster.plain(
            "stock",
            "gossip.node-id=twin",
            "gossip.join.fail-fast=true",
            "gossip.join.startup-timeout=1m");
    await()
        .atMost(Cluster.PATIENCE)
        .until(() -> Cluster.node(older).phase() == SwimReport.Phase.CONFLICT);
    HealthIndicator health = older.getBean("gossipHealthIndicator", HealthIndicator.class);
    await()
        .atMost(Cluster.PATIENCE)
        .untilAsserted(
            () -> assertThat(health.health()).extracting(Health::getStatus).isEqualTo(Status.DOWN));
    Recorder seen = older.getBean(Recorder.class);
    await().atMost(Cluster.PATIENCE).until(() -> !seen.of(GossipConflictEvent.class).isEmpty());
    assertThat(Cluster.node(newer).phase()).isEqualTo(SwimReport.Phase.JOINED);
  }

  @Test
  void aPortThatIsTakenFailsTheStart() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Throwable failure =
          catchThrowable(() -> cluster.plain("shop", "gossip.bind.port=" + taken.getLocalPort()));
      assertThat(cause(failure, PortInUseException.class).port()).isEqualTo(taken.getLocalPort());
    }
  }

  @Test
  void aHealthGroupDecidesWhetherTheServiceIsCalled() {
    ConfigurableApplicationContext stock =
        cluster.web(
            WithHealth.class,
            "stock",
            "management.endpoint.health.group.calls.include=switch",
            "gossip.status.health-group=calls",
            "gossip.status.health-interval=20ms");
    Cluster.awaitInstances(stock, "stock", 1);
    AtomicReference<Health> health = stock.getBean(WithHealth.class).health;
    health.set(Health.down().build());
    Cluster.awaitInstances(stock, "stock", 0);
    assertThat(Cluster.node(stock).state()).containsEntry("service.status", "DOWN");
    health.set(Health.up().build());
    Cluster.awaitInstances(stock, "stock", 1);
  }

  @Test
  void oneFailedHealthCheckLeavesTheInstanceItsCalls() {
    ConfigurableApplicationContext stock =
        cluster.web(
            WithHealth.class,
            "stock",
            "management.endpoint.health.group.calls.include=switch",
            "gossip.status.health-group=calls",
            "gossip.status.health-interval=1s");
    Cluster.awaitInstances(stock, "stock", 1);
    CompletableFuture<Map<String, String>> afterFailure = new CompletableFuture<>();
    stock
        .getBean(WithHealth.class)
        .next
        .addAll(
            List.of(
                () -> Health.up().build(),
                () -> Health.down().build(),
                () -> {
                  afterFailure.complete(Cluster.node(stock).state());
                  return Health.up().build();
                }));

    assertThat(afterFailure.join()).containsEntry("service.status", "UP");
  }

  @Test
  void registrationLifecyclesAreCalledAroundTheAnnouncement() {
    ConfigurableApplicationContext stock = cluster.web(Calls.class, "stock");
    Calls calls = stock.getBean(Calls.class);
    assertThat(calls.made).containsExactly("before start 0 keys", "after start");
    assertThat(Cluster.node(stock).state()).containsEntry("meta.colour", "blue");
    stock.close();
    assertThat(calls.made)
        .containsExactly("before start 0 keys", "after start", "before stop", "after stop LEAVING");
  }

  private static <T extends Throwable> T cause(@Nullable Throwable failure, Class<T> type) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (type.isInstance(cause)) {
        return type.cast(cause);
      }
    }
    throw new AssertionError("no " + type.getSimpleName(), failure);
  }

  @Configuration(proxyBeanMethods = false)
  static class WithHealth {

    private final AtomicReference<Health> health = new AtomicReference<>(Health.up().build());
    private final Queue<HealthIndicator> next = new ConcurrentLinkedQueue<>();

    @Bean
    HealthIndicator switchHealthIndicator() {
      return () -> next.isEmpty() ? health.get() : next.remove().health();
    }
  }

  static final class Calls implements RegistrationLifecycle<GossipRegistration> {

    private final GossipNode node;
    private final List<String> made = new CopyOnWriteArrayList<>();

    Calls(GossipNode node) {
      this.node = node;
    }

    @Override
    public void postProcessBeforeStartRegister(GossipRegistration registration) {
      registration.getMetadata().put("colour", "blue");
      long ofService =
          node.state().keySet().stream().filter(key -> !key.startsWith("gossip.")).count();
      made.add("before start " + ofService + " keys");
    }

    @Override
    public void postProcessAfterStartRegister(GossipRegistration registration) {
      made.add("after start");
    }

    @Override
    public void postProcessBeforeStopRegister(GossipRegistration registration) {
      made.add("before stop");
    }

    @Override
    public void postProcessAfterStopRegister(GossipRegistration registration) {
      made.add("after stop " + node.state().get("service.status"));
    }
  }
}
