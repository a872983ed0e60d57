package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.GossipNode;
import io.gossip.MembershipListener;
import io.gossip.PortInUseException;
import io.gossip.membership.Membership;
import io.gossip.membership.MembershipEvent;
import io.gossip.revocation.Revocation;
import io.gossip.revocation.RevocationSource;
import io.gossip.spring.Cluster;
import io.gossip.spring.autoconfigure.GossipAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipDiscoveryClientAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipLoadBalancerAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipReactiveDiscoveryClientAutoConfiguration;
import io.gossip.spring.autoconfigure.GossipRevocationAutoConfiguration;
import io.gossip.spring.event.MemberJoinedEvent;
import io.gossip.spring.service.GossipServices;
import io.gossip.spring.service.Members;
import io.gossip.spring.service.ViewWatch;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.config.BlockingLoadBalancerClientAutoConfiguration;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** A bean looks a service up while it is created, before the application starts its node. */
@ExtendWith(OutputCaptureExtension.class)
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class LookUpAtStartTest {

  private final String cluster = "test-" + UUID.randomUUID();
  private final GossipNode stock = stock();
  private final List<Object> found = new CopyOnWriteArrayList<>();

  private GossipNode stock() {
    return GossipNode.builder()
        .id("stock-1")
        .cluster(cluster)
        .bindHost(InetAddress.getLoopbackAddress())
        .bindPort(0)
        .build();
  }

  @BeforeEach
  void startStock() {
    stock.update(Members.serving("stock-1", "stock", 81).state());
    stock.start();
  }

  @AfterEach
  void stopStock() {
    stock.stop();
  }

  static Stream<Named<Function<ApplicationContext, List<?>>>> lookUps() {
    return Stream.of(
        Named.of("services", context -> context.getBean(GossipServices.class).instances("stock")),
        Named.of("client", context -> context.getBean(DiscoveryClient.class).getInstances("stock")),
        Named.of("names", context -> context.getBean(DiscoveryClient.class).getServices()),
        Named.of(
            "reactive client", context -> reactiveLookUp(context).blockOptional().orElseThrow()),
        Named.of(
            "load balancer",
            context ->
                Stream.ofNullable(context.getBean(LoadBalancerClient.class).choose("stock"))
                    .toList()));
  }

  /** With strict locking, no other thread can create a bean meanwhile. So it is for filters. */
  @ParameterizedTest
  @MethodSource("lookUps")
  void serviceIsFoundWhileSpringHoldsItsLock(Function<ApplicationContext, List<?>> lookUp) {
    shop(context -> found.addAll(lookUp.apply(context)))
        .withSystemProperties("spring.locking.strict=true")
        .run(context -> assertThat(found).hasSize(1));
  }

  @Test
  void eventLoopGoesOnWhileItsLookUpWaits() throws IOException {
    Scheduler loop = Schedulers.newSingle("loop");
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      shop(
              context -> {
                GossipServices services = context.getBean(GossipServices.class);
                CompletableFuture<?> waiting = reactiveLookUp(context).subscribeOn(loop).toFuture();
                found.add(Mono.fromCallable(services::names).subscribeOn(loop).block());
                found.add(waiting.isDone());
              })
          .withPropertyValues("gossip.seeds=127.0.0.1:" + silent.getLocalPort())
          .withBean(Failing.class)
          .run(context -> assertThat(found).containsExactly(Set.of(), false));
    } finally {
      loop.dispose();
    }
  }

  /** The resolver of a gRPC channel is such a listener. */
  @Test
  void listenerThatLooksUpDuringARestartWaitsForTheNewRun() {
    shop()
        .run(context -> {
          GossipServices services = context.getBean(GossipServices.class);
          assertThat(services.instances("stock")).hasSize(1);
          try (ViewWatch watch =
              new ViewWatch(
                  context.getBean(GossipNode.class),
                  () -> found.add(services.instances("stock").size()))) {
            for (int i = 0; i < 5; i++) {
              context.stop();
              int before = found.size();
              context.start();
              await().until(() -> found.size() > before);
            }
          }
          assertThat(found).containsOnly(1);
        });
  }

  @Test
  void lookUpOnAnEventLoopFindsTheService() {
    shop(context -> found.add(reactiveLookUp(context).subscribeOn(Schedulers.parallel()).block()))
        .run(context -> assertThat((List<?>) found.get(0)).hasSize(1));
  }

  @Test
  void listenersThatAreCreatedLaterMissNothing() {
    shop(
            context -> {
              lookUp(context);
              stock.messages().publish("news", "early");
              GossipNode own = context.getBean(GossipNode.class);
              await().atMost(Cluster.PATIENCE).until(() -> own.messages().stats().delivered() > 0);
            })
        .withBean(LateListener.class)
        .run(context -> {
          List<String> heard = context.getBean(LateListener.class).heard;
          await()
              .atMost(Cluster.PATIENCE)
              .untilAsserted(() ->
                  assertThat(heard)
                      .containsExactlyInAnyOrder("bean", "event", "subscriber", "early"));
        });
  }

  @Test
  void memberOffersNoServiceBeforeTheApplicationIsReady() {
    shop(this::lookUp)
        .withPropertyValues("gossip.instance.port=80")
        .run(context -> {
          assertThat(found).hasSize(1);
          assertThat(context.getBean(GossipServices.class).instances("shop")).isEmpty();
        });
  }

  @Test
  void nodeLeavesIfTheContextFails() {
    List<GossipNode> own = new CopyOnWriteArrayList<>();
    shop(
            context -> {
              own.add(context.getBean(GossipNode.class));
              lookUp(context);
            })
        .withBean(Failing.class)
        .run(context -> assertThat(context).hasFailed());
    assertThat(found).hasSize(1);
    assertThat(own.get(0).isRunning()).isFalse();
    await().atMost(Cluster.PATIENCE).until(() -> stock.members().members().size() == 1);
  }

  @Test
  void lookUpDoesNotStartTheNodeOfAStoppedContext() {
    shop()
        .run(context -> {
          context.stop();
          lookUp(context);
          assertThat(context.getBean(GossipNode.class).isRunning()).isFalse();
        });
  }

  @Test
  void withoutALookUpTheNodeStartsAfterAllBeans() {
    shop(context -> found.add(context.getBean(GossipNode.class).isRunning()))
        .run(context -> assertThat(found).containsExactly(false));
  }

  @Test
  void revokedInstanceIsNotFound() {
    shop(
            context -> {
              lookUp(context);
              found.add(context.getBean(GossipNode.class).members().members().size());
            })
        .withBean(
            RevocationSource.class, () -> () -> List.of(Revocation.member("stock-1", Instant.MAX)))
        .run(context -> assertThat(found).containsExactly(2));
  }

  @Test
  void lookUpWithoutAnAnswerGoesOnWithAHint(CapturedOutput log) {
    ApplicationContextRunner shop = shop(this::lookUp);
    stock.stop();
    shop.withPropertyValues("gossip.join.startup-timeout=0s")
        .run(context -> assertThat(context).hasNotFailed());
    assertThat(found).isEmpty();
    assertThat(log).contains("A service is looked up while", "gossip.join.startup-timeout");
  }

  @Test
  void portInUseFailsTheLookUpWithItsCause() {
    shop(
            context -> {
              try {
                lookUp(context);
              } catch (PortInUseException e) {
                found.add("port in use");
              }
            })
        .withPropertyValues("gossip.bind.port=" + port(stock))
        .run(context ->
            assertThat(context).getFailure().hasCauseInstanceOf(PortInUseException.class));
    assertThat(found).containsExactly("port in use");
  }

  private void lookUp(ApplicationContext context) {
    found.addAll(context.getBean(GossipServices.class).instances("stock"));
  }

  private static Mono<List<ServiceInstance>> reactiveLookUp(ApplicationContext context) {
    return context.getBean(ReactiveDiscoveryClient.class).getInstances("stock").collectList();
  }

  private static int port(GossipNode node) {
    return node.members().self().address().getPort();
  }

  private ApplicationContextRunner shop(Action action) {
    return shop().withBean(Action.class, () -> action).withBean("early", EarlyBean.class);
  }

  private ApplicationContextRunner shop() {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                GossipAutoConfiguration.class,
                GossipDiscoveryClientAutoConfiguration.class,
                GossipReactiveDiscoveryClientAutoConfiguration.class,
                GossipLoadBalancerAutoConfiguration.class,
                GossipRevocationAutoConfiguration.class,
                CompositeDiscoveryClientAutoConfiguration.class,
                LoadBalancerAutoConfiguration.class,
                BlockingLoadBalancerClientAutoConfiguration.class))
        .withPropertyValues(
            "spring.application.name=shop",
            "spring.cloud.discovery.client.health-indicator.enabled=false",
            "spring.cloud.loadbalancer.retry.enabled=false",
            "gossip.cluster-name=" + cluster,
            "gossip.bind.host=127.0.0.1",
            "gossip.bind.port=0",
            "gossip.shutdown.drain-delay=0s",
            "gossip.join.startup-timeout=60s",
            "gossip.seeds=127.0.0.1:" + port(stock));
  }

  interface Action extends Consumer<ApplicationContext> {}

  record EarlyBean(Action action, ApplicationContext context) implements InitializingBean {

    @Override
    public void afterPropertiesSet() {
      action.accept(context);
    }
  }

  static final class Failing {

    Failing(EarlyBean earlier) {
      throw new IllegalStateException("fails after " + earlier);
    }
  }

  static final class LateListener implements MembershipListener {

    final List<String> heard = new CopyOnWriteArrayList<>();

    LateListener(EarlyBean earlier, GossipNode node) {
      node.subscribe((event, view) -> joined("subscriber", event));
      node.messages().subscribe(message -> heard.add(message.text()));
    }

    @Override
    public void onEvent(MembershipEvent event, Membership view) {
      joined("bean", event);
    }

    @EventListener
    void on(MemberJoinedEvent event) {
      heard.add("event");
    }

    private void joined(String listener, MembershipEvent event) {
      if (event instanceof MembershipEvent.Joined) {
        heard.add(listener);
      }
    }
  }
}
