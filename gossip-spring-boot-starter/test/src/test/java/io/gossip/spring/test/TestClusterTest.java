package io.gossip.spring.test;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.gossip.spring.event.GossipEvent;
import io.gossip.spring.event.MemberFailedEvent;
import io.gossip.spring.event.MemberLeftEvent;
import io.gossip.spring.message.ClusterMessage;
import io.gossip.spring.message.ClusterMessages;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.restclient.autoconfigure.RestClientBuilderConfigurer;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.web.client.RestClient;

@SpringBootTest(
    webEnvironment = SpringBootTest.WebEnvironment.NONE,
    properties = {"spring.application.name=shop", "spring.main.banner-mode=off"})
class TestClusterTest {

  @Autowired private TestCluster cluster;
  @Autowired private DiscoveryClient discovery;
  @Autowired private Shop shop;
  @Autowired private ClusterMessages messages;
  @Autowired private @LoadBalanced RestClient.Builder client;

  private HttpServer pricing;

  @BeforeEach
  void startPricing() throws IOException {
    pricing = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    pricing.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, 2);
          exchange.getResponseBody().write("42".getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    pricing.start();
    shop.events.clear();
  }

  @AfterEach
  void stopPricing() {
    pricing.stop(0);
  }

  @Test
  void anInstanceIsCalledAsSoonAsItHasBeenAdded() {
    TestInstance instance = cluster.add("pricing", address(), Map.of("version", "2"));
    String answer =
        client.build().get().uri("http://pricing/prices/apple").retrieve().body(String.class);
    assertThat(answer).isEqualTo("42");
    assertThat(discovery.getInstances("pricing"))
        .extracting(ServiceInstance::getInstanceId)
        .containsExactly(instance.id());
    instance.leave();
  }

  @Test
  void applicationHasSeenEachChangeWhenTheCallReturns() {
    TestInstance first = cluster.add("pricing", address());
    TestInstance second = cluster.add("pricing", address());
    first.fail();
    assertThat(shop.events).hasAtLeastOneElementOfType(MemberFailedEvent.class);
    assertThat(discovery.getInstances("pricing")).hasSize(1);
    second.leave();
    assertThat(shop.events).hasAtLeastOneElementOfType(MemberLeftEvent.class);
    assertThat(discovery.getInstances("pricing")).isEmpty();
  }

  @Test
  void aSuspectIsCalledLastAndMayRecover() {
    TestInstance first = cluster.add("pricing", address());
    TestInstance second = cluster.add("pricing", URI.create("http://127.0.0.1:1"));
    second.suspect();
    for (int i = 0; i < 4; i++) {
      assertThat(client.build().get().uri("http://pricing/").retrieve().body(String.class))
          .isEqualTo("42");
    }
    second.recover();
    second.suspect();
    second.fail();
    first.leave();
  }

  @Test
  void aMessageOfTheTestReachesTheListenersOfTheApplication() {
    messages.publish(new PriceChanged("apple"));
    assertThat(shop.changed).succeedsWithin(Duration.ofSeconds(30)).isEqualTo("apple");
  }

  private URI address() {
    return URI.create("http://127.0.0.1:" + pricing.getAddress().getPort());
  }

  @ClusterMessage("price-changed")
  record PriceChanged(String item) {}

  @SpringBootConfiguration
  @EnableAutoConfiguration
  static class Shop {

    final List<GossipEvent> events = new CopyOnWriteArrayList<>();
    final CompletableFuture<String> changed = new CompletableFuture<>();

    @EventListener
    void priceChanged(PriceChanged message) {
      changed.complete(message.item());
    }

    @EventListener
    void heard(GossipEvent event) {
      events.add(event);
    }

    @Bean
    @LoadBalanced
    RestClient.Builder restClientBuilder(RestClientBuilderConfigurer boot) {
      return boot.configure(RestClient.builder());
    }
  }
}
