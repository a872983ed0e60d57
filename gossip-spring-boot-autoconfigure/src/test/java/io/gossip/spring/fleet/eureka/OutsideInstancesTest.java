package io.gossip.spring.fleet.eureka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.gossip.GossipNode;
import io.gossip.registry.Lease;
import io.gossip.spring.Cluster;
import io.gossip.spring.event.OutsideInstancesChangedEvent;
import io.gossip.spring.lifecycle.LocalService;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.web.client.RestTemplate;

/** Registered instances and statuses in a cluster of applications. */
@SuppressWarnings("removal") // Spring deprecates RestTemplate, but applications still use it
class OutsideInstancesTest {
  private static final String EXPOSE =
      "management.endpoints.web.exposure.include=gossip,gossipinstances";
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  @AutoClose private final Cluster cluster = new Cluster();
  private final ConfigurableApplicationContext seed =
      cluster.web("seed", "gossip.eureka.port=0", EXPOSE);

  static class Shop {
    final List<String> events = new CopyOnWriteArrayList<>();

    @Bean
    @LoadBalanced
    RestTemplate calls() {
      return new RestTemplate();
    }

    @EventListener
    void on(OutsideInstancesChangedEvent event) {
      events.add("+" + event.added().size() + " -" + event.removed().size());
    }
  }

  @Test
  void laterMemberCallsOutsideInstancesAndLosesNoCallWhenOneIsKilled() throws IOException {
    HttpServer one = registeredServer("1", 90);
    HttpServer two = registeredServer("2", 90);
    try {
      ConfigurableApplicationContext shop = cluster.web(Shop.class, "shop", EXPOSE);
      assertThat(Cluster.instances(shop, "old")).containsExactly("1", "2");
      assertThat(call(shop)).containsOnly("1", "2");
      await().until(() -> shop.getBean(Shop.class).events.contains("+2 -0"));

      one.stop(0);
      assertThat(call(shop)).containsOnly("2");
      assertThat(send("GET", Cluster.management(shop, "/actuator/gossip"), ""))
          .contains("\"old\":2", "\"outside\":true", "accepts no connections");

      assertThat(eureka("DELETE", "OLD/1", "")).isEqualTo("200");
      await().until(() -> shop.getBean(Shop.class).events.contains("+0 -1"));
    } finally {
      one.stop(0);
      two.stop(0);
    }
  }

  @Test
  void whenAllHeartbeatsStopOnlyTheInstancesWithAnOpenPortStay() throws IOException {
    List<HttpServer> living = List.of(registeredServer("1", 2), registeredServer("2", 2));
    try {
      registeredServer("3", 3).stop(0);
      await().atMost(Cluster.PATIENCE).until(() -> !Cluster.instances(seed, "old").contains("3"));

      assertThat(Cluster.instances(seed, "old")).containsExactly("1", "2");
      assertThat(seed.getBean(EurekaPort.class).healthDetails())
          .containsKey("eurekaHeartbeatsMissing")
          .doesNotContainKeys("eurekaReadOnly", "eurekaOlderMembers");
    } finally {
      living.forEach(each -> each.stop(0));
    }
  }

  @Test
  void openPortDoesNotKeepAnInstanceWhoseAddressAnotherHasTaken() throws IOException {
    GossipNode node = Cluster.node(seed);
    HttpServer server = registeredServer("1", 90);
    try {
      List<Lease> overdue = node.leases().all();
      assertThat(OverdueInstances.alive(overdue, node)).hasSize(1);
      eureka("POST", "mail", Bodies.of("mail", "2", server.getAddress().getPort()));
      assertThat(OverdueInstances.alive(overdue, node)).isEmpty();
    } finally {
      server.stop(0);
    }
  }

  @Test
  void operatorSetsAnyInstanceOutOfServiceWhereThatIsOpened() {
    ConfigurableApplicationContext ops =
        cluster.web("ops", EXPOSE, "management.endpoint.gossipinstances.access=unrestricted");
    URI instances = Cluster.management(ops, "/actuator/gossipinstances");
    eureka("POST", "seed", Bodies.of("seed", "1", 1));
    Cluster.awaitInstances(ops, "seed", 2);
    List<String> ids = Cluster.instances(ops, "seed");
    assertThat(setStatus(Cluster.management(seed, "/actuator/gossipinstances"), "1", "DOWN"))
        .startsWith("405");
    assertThat(setStatus(instances, "none", "DOWN")).startsWith("404");

    ids.forEach(id ->
        assertThat(setStatus(instances, id, "out-of-service")).isEqualTo("200 OUT_OF_SERVICE"));
    Cluster.awaitInstances(ops, "seed", 0);
    String who = "through the endpoint gossipinstances of " + Cluster.node(ops).id();
    assertThat(send("GET", instances, "")).containsSubsequence(who, who);

    ids.forEach(id -> setStatus(instances, id, "CANCEL_OVERRIDE"));
    Cluster.awaitInstances(ops, "seed", 2);

    String status = "OPS/" + Cluster.node(ops).id() + "/status?value=";
    assertThat(eureka("PUT", status + "OUT_OF_SERVICE", "")).isEqualTo("200");
    Cluster.awaitInstances(seed, "ops", 0);
    assertThat(eureka("PUT", status + "UP", "")).isEqualTo("200");
    Cluster.awaitInstances(seed, "ops", 1);
    assertThat(ops.getBean(LocalService.class).override()).isNull();
  }

  private HttpServer registeredServer(String id, int leaseSeconds) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress(NetUtil.LOCALHOST4, 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.getResponseHeaders().add("Connection", "close");
          exchange.sendResponseHeaders(200, id.length());
          exchange.getResponseBody().write(id.getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    server.start();
    assertThat(
            eureka(
                "POST",
                "OLD",
                Bodies.of(
                    "old",
                    id,
                    server.getAddress().getPort(),
                    "'leaseInfo':{'durationInSecs':" + leaseSeconds + "}")))
        .isEqualTo("204");
    return server;
  }

  private static List<String> call(ConfigurableApplicationContext shop) {
    return Stream.generate(() ->
            String.valueOf(
                shop.getBean(RestTemplate.class).getForObject("http://old/", String.class)))
        .limit(40)
        .toList();
  }

  private String eureka(String method, String path, String body) {
    return send(method, URI.create(seed.getBean(EurekaPort.class).url() + "/apps/" + path), body);
  }

  private static String setStatus(URI endpoint, String id, String status) {
    return send("POST", endpoint, "{\"instance\":\"" + id + "\",\"status\":\"" + status + "\"}");
  }

  private static String send(String method, URI uri, String body) {
    HttpRequest request =
        HttpRequest.newBuilder(uri)
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    HttpResponse<String> answer =
        HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
    return (answer.statusCode() + " " + answer.body()).strip();
  }
}
