package io.gossip.spring.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.gossip.spring.event.GossipEvent;
import io.gossip.spring.event.MemberFailedEvent;
import io.gossip.spring.event.MemberLeftEvent;
import io.gossip.spring.message.ClusterMessage;
import io.gossip.spring.message.ClusterMessages;
import io.gossip.spring.number.ClusterNumbers;
import io.gossip.spring.settings.ClusterSettings;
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
import java.util.function.IntSupplier;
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
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.web.client.RestClient;

@SpringBootTest(
    webEnvironment = SpringBootTest.WebEnvironment.NONE,
    properties = {
      "spring.application.name=shop",
      "spring.main.banner-mode=off",
      "gossip.settings.keys=feature.*,shop.*",
      "gossip.settings.refresh-keys=shop.limit,feature.gift",
      "feature.fixed=off",
      "gossip.loadbalancer.strategy=least-busy",
      "gossip.loadbalancer.load-number=load"
    })
class TestClusterTest {

  @Autowired private TestCluster cluster;
  @Autowired private DiscoveryClient discovery;
  @Autowired private Shop shop;
  @Autowired private ClusterMessages messages;
  @Autowired private @LoadBalanced RestClient.Builder client;

  @Autowired private ClusterSettings settings;
  @Autowired private ClusterNumbers numbers;
  @Autowired private Environment environment;
  @Autowired private IntSupplier limit;
  @Autowired private LoadBalancerClient balancer;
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

  @Test
  void listenersHaveReturnedWhenAMessageIsPublished() {
    TestInstance instance = cluster.add("pricing", address());
    instance.publish(new Sold("pear"));
    assertThat(shop.sold).containsExactly("pear");
    cluster.publish(new Sold("plum"));
    assertThat(shop.sold).containsExactly("pear", "plum");
    instance.leave();
    assertThatThrownBy(() -> instance.publish(new Sold("fig"))).hasMessageContaining("has ended");
  }

  @Test
  void settingsAndFlagsAreInUseWhenTheCallReturns() {
    assertThat(limit.getAsInt()).isEqualTo(1);
    cluster.set("shop.limit", 5);
    assertThat(limit.getAsInt()).isEqualTo(5);
    cluster.set("shop.port", 8);
    assertThat(settings.bind("shop", Place.class).get().port()).isEqualTo(8);
    cluster.flag("gift", true);
    assertThat(environment.getProperty("feature.gift")).isEqualTo("true");
    assertThatThrownBy(() -> cluster.flag("fixed", true)).hasMessageContaining("stays 'off'");
    assertThatThrownBy(() -> cluster.set("other", 1)).hasMessageContaining("gossip.settings.keys");
    cluster.resetSettings();
    assertThat(limit.getAsInt()).isEqualTo(1);
    assertThat(environment.getProperty("feature.gift")).isNull();
  }

  @Test
  void theLoadOfInstancesIsInSumsAndLeadsLeastBusyWhenTheCallReturns() {
    TestInstance busy = cluster.add("stock", URI.create("http://127.0.0.1:1"));
    TestInstance idle = cluster.add("stock", address());
    busy.number("load", 90);
    idle.number("load", 1);
    assertThat(numbers.of("load", "stock").sum()).isEqualTo(91);
    assertThat(balancer.choose("stock").getInstanceId()).isEqualTo(idle.id());
    busy.leave();
    idle.leave();
  }

  private URI address() {
    return URI.create("http://127.0.0.1:" + pricing.getAddress().getPort());
  }

  record Place(int port) {}

  @ClusterMessage("price-changed")
  record PriceChanged(String item) {}

  @ClusterMessage("sold")
  record Sold(String item) {}

  @SpringBootConfiguration
  @EnableAutoConfiguration
  static class Shop {

    final List<GossipEvent> events = new CopyOnWriteArrayList<>();
    final CompletableFuture<String> changed = new CompletableFuture<>();
    final List<String> sold = new CopyOnWriteArrayList<>();

    @EventListener
    void sold(Sold message) {
      sold.add(message.item());
    }

    @Bean
    @RefreshScope
    IntSupplier limit(Environment environment) {
      int limit = environment.getProperty("shop.limit", Integer.class, 1);
      return () -> limit;
    }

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
