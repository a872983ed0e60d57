package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossip.GossipNode;
import io.gossip.MembershipListener;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.message.MessageRefusedException;
import io.gossip.spring.Cluster;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.web.client.RestClient;
import reactor.netty.DisposableServer;

/** What an application can still do while it closes. */
@Tag("slow")
class ShutdownTest {

  private final Cluster cluster = new Cluster();
  private final Servers servers = new Servers();

  @AfterEach
  void stop() {
    cluster.close();
    servers.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void nothingOfTheApplicationStopsDuringTheDrainDelay(boolean isInChild) {
    String delay = "gossip.shutdown.drain-delay=1m";
    ConfigurableApplicationContext shop = cluster.plain("shop");
    ConfigurableApplicationContext stock =
        isInChild
            ? new SpringApplicationBuilder(Cluster.Application.class, Working.class)
                .web(WebApplicationType.SERVLET)
                .registerShutdownHook(false)
                .parent(cluster.plain("stock", delay))
                .run("--server.port=0", "--server.address=127.0.0.1")
            : cluster.web(Working.class, "stock", delay);
    Cluster.awaitInstances(shop, "stock", 1);
    ThreadPoolTaskScheduler scheduler = stock.getBean(ThreadPoolTaskScheduler.class);
    Consumer consumer = stock.getBean(Consumer.class);
    Thread closing = new Thread(stock::close);

    closing.start();
    try {
      Cluster.awaitInstances(shop, "stock", 0);
      await().atMost(Cluster.PATIENCE).until(() -> closing.getState() != Thread.State.RUNNABLE);

      Future<?> task = scheduler.schedule(() -> {}, Instant.now());
      assertThat(task).succeedsWithin(Cluster.PATIENCE);
      assertThat(consumer.isRunning()).isTrue();
    } finally {
      closing.interrupt();
    }
    await().atMost(Cluster.PATIENCE).until(() -> !closing.isAlive());
  }

  @Test
  void aStartThatFailsDoesNotWaitForCallersThatItNeverHad() {
    Future<?> start =
        CompletableFuture.runAsync(
            () -> cluster.web(FailingRunner.class, "stock", "gossip.shutdown.drain-delay=2m"));

    assertThat(start)
        .failsWithin(Cluster.PATIENCE)
        .withThrowableOfType(ExecutionException.class)
        .withMessageContaining("no stock");
  }

  @Test
  void anotherRegistryIsToldBeforeTheDrainDelay() {
    ConfigurableApplicationContext stock =
        cluster.web(Registrar.class, "stock", "gossip.shutdown.drain-delay=1m");
    Registrar registrar = stock.getBean(Registrar.class);
    Thread closing = new Thread(stock::close);

    closing.start();
    try {
      await().atMost(Cluster.PATIENCE).until(() -> !registrar.isRunning());
    } finally {
      closing.interrupt();
    }
    await().atMost(Cluster.PATIENCE).until(() -> !closing.isAlive());
  }

  @ParameterizedTest
  @ValueSource(classes = {FirstJob.class, ScopedJob.class})
  void aBeanThatIsDestroyedLastStillCallsTheCurrentInstances(Class<?> kind) {
    ConfigurableApplicationContext seed = cluster.plain("seed");
    DisposableServer oldServer = servers.start("old");
    ConfigurableApplicationContext old = cluster.plain("books", Servers.offering(oldServer));
    ConfigurableApplicationContext desk = cluster.plain(kind, "desk");
    RestClient client = desk.getBean(RestClient.Builder.class).build();
    Cluster.awaitInstances(desk, "books", 1);
    assertThat(who(client)).isEqualTo("old");
    Gate gate = desk.getBean(Job.class).gate();

    CompletableFuture<Void> closed = CompletableFuture.runAsync(desk::close);
    try {
      assertThat(gate.reached).succeedsWithin(Cluster.PATIENCE);
      cluster.plain("books", Servers.offering(servers.start("new")));
      old.close(); // its server goes on answering, like another service at its address

      await()
          .atMost(Cluster.PATIENCE)
          .untilAsserted(() -> assertThat(List.of(who(client), who(client))).containsOnly("new"));
    } finally {
      gate.open.complete(true);
    }
    assertThat(closed).succeedsWithin(Cluster.PATIENCE);
    Cluster.awaitMembers(seed, 2);
    assertThat(Cluster.node(seed).members().departed())
        .allMatch(member -> member.status() == MemberStatus.LEFT);
  }

  @Test
  void listenersAndMessagesEndBeforeTheBeansAreDestroyed() {
    ConfigurableApplicationContext seed = cluster.plain("seed");
    ConfigurableApplicationContext desk = cluster.plain(FirstJob.class, "desk");
    GossipNode node = Cluster.node(desk);
    List<Object> heard = desk.getBean(Listener.class).heard;
    node.messages().subscribe(heard::add);
    Gate gate = desk.getBean(Job.class).gate();

    CompletableFuture<Void> closed = CompletableFuture.runAsync(desk::close);
    try {
      assertThat(gate.reached).succeedsWithin(Cluster.PATIENCE);
      heard.clear();
      cluster.plain("late");
      await().atMost(Cluster.PATIENCE).until(() -> node.members().members().size() == 3);
      assertThat(Cluster.node(seed).messages().publish("news", new byte[0]).held())
          .succeedsWithin(Cluster.PATIENCE);

      assertThatThrownBy(() -> node.messages().publish("news", new byte[0]))
          .isInstanceOf(MessageRefusedException.class);
    } finally {
      gate.open.complete(true);
    }
    assertThat(closed).succeedsWithin(Cluster.PATIENCE);
    assertThat(heard).isEmpty();
    assertThat(node.isRunning()).isFalse();
  }

  private static String who(RestClient client) {
    return String.valueOf(client.get().uri("http://books/who").retrieve().body(String.class));
  }

  static class FailingRunner implements CommandLineRunner {

    @Override
    public void run(String... args) {
      throw new IllegalStateException("no stock");
    }
  }

  /** Stops in the first phase, like a container of message listeners. */
  static class Consumer implements SmartLifecycle {
    private volatile boolean running;

    @Override
    public void start() {
      running = true;
    }

    @Override
    public void stop() {
      running = false;
    }

    @Override
    public boolean isRunning() {
      return running;
    }
  }

  static class Registrar extends Consumer implements AutoServiceRegistration {}

  static class Working {

    @Bean
    ThreadPoolTaskScheduler scheduler() {
      return new ThreadPoolTaskScheduler();
    }

    @Bean
    Consumer consumer() {
      return new Consumer();
    }
  }

  record Gate(CompletableFuture<Boolean> reached, CompletableFuture<Boolean> open) {}

  /** Holds the destruction of beans up, as an executor does that waits for its jobs. */
  static class Job implements DisposableBean {
    private final Gate gate = new Gate(new CompletableFuture<>(), new CompletableFuture<>());

    public Gate gate() {
      return gate;
    }

    @Override
    public void destroy() throws Exception {
      gate.reached.complete(true);
      gate.open.get(2, TimeUnit.MINUTES);
    }
  }

  static class Listener implements MembershipListener {
    final List<Object> heard = new CopyOnWriteArrayList<>();

    @Override
    public void onEvent(MembershipEvent event, Membership view) {
      heard.add(event);
    }
  }

  abstract static class Desk {

    @Bean
    @LoadBalanced
    RestClient.Builder rest() {
      return RestClient.builder();
    }
  }

  /** The job is created before the node, so Spring destroys it later. */
  static class FirstJob extends Desk {

    @Bean
    Job job() {
      return new Job();
    }

    @Bean
    Listener listener() {
      return new Listener();
    }
  }

  static class ScopedJob extends Desk {

    @Bean
    @RefreshScope
    Job job() {
      return new Job();
    }
  }
}
