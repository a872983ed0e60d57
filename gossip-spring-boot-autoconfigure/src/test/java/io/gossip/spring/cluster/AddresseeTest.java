package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.gossip.spring.Cluster;
import jakarta.servlet.Filter;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** A member of production announces an address at which another application listens. */
class AddresseeTest {

  @AutoClose private final Cluster production = new Cluster();
  @AutoClose private final Cluster staging = new Cluster();
  @AutoClose private final HttpClient http = HttpClient.newHttpClient();

  @Test
  void noClientReachesAnotherEnvironmentAtAReusedAddress() {
    ConfigurableApplicationContext other = staging.web(Stock.class, "stock", "who=staging");
    ConfigurableApplicationContext shop = production.plain(Shops.Shop.class, "shop");
    production.web("stock", "gossip.instance.port=" + Cluster.webPort(other));
    Cluster.awaitInstances(shop, "stock", 1);
    Map<String, Supplier<String>> calls = Shops.calls(shop);

    calls.forEach((client, call) ->
        assertThat(catchThrowable(call::get)).as(client).hasMessageContaining("421"));

    production.web(Stock.class, "STOCK", "who=production");
    Cluster.awaitInstances(shop, "stock", 2);
    calls.forEach((client, call) ->
        assertThat(Stream.generate(call).limit(4)).as(client).containsOnly("production"));
    assertThat(other.getBean(Stock.class).seen).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"SERVLET", "REACTIVE"})
  void receiverRefusesOnlyACallForAnotherAtItsOwnAddress(WebApplicationType type) throws Exception {
    ConfigurableApplicationContext stock =
        production.start(type, Stock.class, "stock", "who=it", "gossip.cluster-name=grün & co");
    int port = Cluster.webPort(stock);
    String cluster = "gr%C3%BCn+%26+co/";
    String here = "@127.0.0.1:" + port;

    for (String other : List.of(cluster + "mail" + here, "staging/stock" + here)) {
      HttpResponse<String> refusal = post(port, other);
      assertThat(refusal.statusCode()).as(other).isEqualTo(421);
      assertThat(refusal.headers().firstValue("Gossip-Refused")).isPresent();
    }
    assertThat(stock.getBean(Stock.class).seen).isEmpty();

    List<String> passing =
        List.of(
            cluster + "stock" + here,
            cluster + "STOCK" + here,
            cluster + "mail@127.0.0.1:1", // it has redirected the call, or is a proxy
            "staging/stock@10.0.0.1:" + port,
            "no addressee",
            "@:");
    for (String addressee : passing) {
      assertThat(post(port, addressee).body()).as(addressee).isEqualTo("it");
    }
    assertThat(stock.getBean(Stock.class).seen)
        .isNotEmpty()
        .noneMatch("Gossip-Addressee"::equalsIgnoreCase);
  }

  @ParameterizedTest
  @EnumSource(names = {"SERVLET", "REACTIVE"})
  void headerThatASignatureCoversStays(WebApplicationType type) throws Exception {
    ConfigurableApplicationContext stock = production.start(type, Stock.class, "stock", "who=it");

    http.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + Cluster.webPort(stock) + "/who"))
            .header("Gossip-Addressee", "default/stock@10.0.0.1:80")
            .header("Signature-Input", "own=(\"host\" \"gossip-addressee\")")
            .build(),
        HttpResponse.BodyHandlers.discarding());

    assertThat(stock.getBean(Stock.class).seen).anyMatch("Gossip-Addressee"::equalsIgnoreCase);
  }

  @Test
  void callToAnAliasOfAServicePasses() {
    ConfigurableApplicationContext depot = production.web(Stock.class, "depot", "who=depot");
    production.web("stock", "gossip.instance.port=" + Cluster.webPort(depot));
    ConfigurableApplicationContext shop = production.plain(Shops.Shop.class, "shop");
    Cluster.awaitInstances(depot, "stock", 1);
    Cluster.awaitInstances(shop, "stock", 1);

    Shops.calls(shop)
        .forEach((client, call) -> assertThat(call.get()).as(client).isEqualTo("depot"));
  }

  private HttpResponse<String> post(int port, String addressee)
      throws IOException, InterruptedException {
    return http.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/who"))
            .header("Gossip-Addressee", addressee)
            .POST(HttpRequest.BodyPublishers.ofString("apple"))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  @RestController
  static class Stock {

    /** The names of the headers that the application has seen, and a word for each filter's run. */
    final List<String> seen = new CopyOnWriteArrayList<>();

    private final String who;

    Stock(Environment environment) {
      who = environment.getRequiredProperty("who");
    }

    @Bean
    FilterRegistrationBean<Filter> firstFilter() {
      FilterRegistrationBean<Filter> first =
          new FilterRegistrationBean<>((request, response, chain) -> {
            seen.add("filtered");
            chain.doFilter(request, response);
          });
      first.setOrder(Ordered.HIGHEST_PRECEDENCE);
      return first;
    }

    @RequestMapping("/who")
    String who(@RequestHeader HttpHeaders headers) {
      seen.addAll(headers.headerNames());
      return who;
    }
  }
}
