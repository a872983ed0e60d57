package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import io.gossip.spring.service.GossipServices;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.core.task.support.ContextPropagatingTaskDecorator;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Requests through the services front and middle to stock, which has an instance in a lane. */
@Tag("slow")
@Tag("gate")
class LanesTest {

  @AutoClose private final Cluster cluster = new Cluster();
  @AutoClose private final Servers servers = new Servers();

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theLaneFollowsARequestWithEachClientAndNotTheNextOneOfItsThread(boolean hasVirtualThreads) {
    ConfigurableApplicationContext front =
        cluster.web(
            Hop.class,
            "front",
            "server.tomcat.threads.max=1",
            "server.tomcat.threads.min-spare=1",
            "spring.threads.virtual.enabled=" + hasVirtualThreads);
    startStock(front);

    for (String client : Shops.calls(front).keySet()) {
      assertThat(get(front, "/with/" + client, "ada")).as(client).isEqualTo("of ada");
      assertThat(get(front, "/with/" + client, null)).as(client).isEqualTo("usual");
      assertThat(get(front, "/with/" + client, "bob")).as(client).isEqualTo("usual");
    }
    assertThat(get(front, "/in-executor", "ada")).isEqualTo("of ada");
    assertThat(get(front, "/in-executor", null)).isEqualTo("usual");
    assertThat(get(front, "/with/RestClient", "a".repeat(64))).isEqualTo("usual");
  }

  @Test
  void theLanePassesAReactiveServiceThatHasNoInstanceInIt() {
    ConfigurableApplicationContext front = cluster.web(Hop.class, "front");
    cluster.start(WebApplicationType.REACTIVE, ReactiveHop.class, "middle");
    Cluster.awaitInstances(front, "middle", 1);
    startStock(front);

    await()
        .atMost(Cluster.PATIENCE)
        .ignoreExceptions()
        .until(() -> get(front, "/through-middle", "ada").equals("of ada, of ada"));
    assertThat(get(front, "/through-middle", null)).isEqualTo("usual, usual");
  }

  @Test
  void anApplicationThatDoesNotTrustTheHeaderRemovesIt() {
    ConfigurableApplicationContext front =
        cluster.web(
            Hop.class, "front", Actuator.open("gossip.loadbalancer.trust-lane-header=false"));
    startStock(front);

    assertThat(get(front, "/with/RestClient", "ada")).isEqualTo("usual");
    assertThat(get(front, "/header", "ada")).isEqualTo("none");
    assertThat(new Actuator(front).get("/gossip").toString())
        .contains("only requests with the header Gossip-Lane: ada");
    assertThat(new Actuator(front).get("/gossipinstances").toString()).contains("\"lane\":\"ada\"");
  }

  @Test
  void aNameThatNoHeaderCanHaveFailsTheStart() {
    assertThatThrownBy(() -> cluster.plain("stock", "gossip.instance.lane=ada lovelace"))
        .hasStackTraceContaining("gossip.instance.lane must have 1 to 63 characters");
  }

  private void startStock(ConfigurableApplicationContext caller) {
    cluster.plain("stock", Servers.offering(servers.start("usual")));
    cluster.plain(
        "stock",
        "gossip.instance.lane=Ada",
        "gossip.instance.host=127.0.0.1",
        "gossip.instance.port=" + servers.start("of ada").port());
    Cluster.awaitInstances(caller, "stock", 1);
    await()
        .atMost(Cluster.PATIENCE)
        .until(() ->
            caller.getBean(GossipServices.class).peek().instancesInLanes("stock").size() == 1);
  }

  private static String get(
      ConfigurableApplicationContext application, String path, @Nullable String lane) {
    return Objects.requireNonNull(
        RestClient.create("http://127.0.0.1:" + Cluster.webPort(application))
            .get()
            .uri(path)
            .headers(
                all -> Optional.ofNullable(lane).ifPresent(name -> all.set("Gossip-Lane", name)))
            .retrieve()
            .body(String.class));
  }

  @Configuration(proxyBeanMethods = false)
  @RestController
  static class Hop extends Shops.Shop {

    private final ConfigurableApplicationContext context;

    Hop(ConfigurableApplicationContext context) {
      this.context = context;
    }

    @GetMapping("/with/{client}")
    String with(@PathVariable("client") String client) {
      return Objects.requireNonNull(Shops.calls(context).get(client)).get();
    }

    @GetMapping("/in-executor")
    String inExecutor() {
      try (SimpleAsyncTaskExecutor executor = new SimpleAsyncTaskExecutor()) {
        executor.setTaskDecorator(new ContextPropagatingTaskDecorator());
        return executor.submitCompletable(() -> with("RestClient")).join();
      }
    }

    @GetMapping("/through-middle")
    @Nullable String throughMiddle() {
      return context
          .getBean(RestClient.Builder.class)
          .build()
          .get()
          .uri("http://middle/twice")
          .retrieve()
          .body(String.class);
    }

    @GetMapping("/header")
    String header(@RequestHeader(name = "Gossip-Lane", defaultValue = "none") String lane) {
      return lane;
    }
  }

  @Configuration(proxyBeanMethods = false)
  @RestController
  static class ReactiveHop {

    private final ConfigurableApplicationContext context;

    ReactiveHop(ConfigurableApplicationContext context) {
      this.context = context;
    }

    @Bean
    @LoadBalanced
    WebClient.Builder webClientBuilder() {
      return WebClient.builder();
    }

    @GetMapping("/twice")
    Mono<String> twice() {
      Mono<String> who =
          context
              .getBean(WebClient.Builder.class)
              .build()
              .get()
              .uri("http://stock/who")
              .retrieve()
              .bodyToMono(String.class);
      return who.publishOn(Schedulers.parallel())
          .flatMap(first -> who.map(second -> first + ", " + second));
    }
  }
}
