package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.springframework.http.HttpMethod.DELETE;
import static org.springframework.http.HttpMethod.POST;

import io.gossip.crypto.Authority;
import io.gossip.membership.NodeId;
import io.gossip.revocation.Revocation;
import io.gossip.spring.Cluster;
import io.gossip.spring.GossipNodeCustomizer;
import io.gossip.spring.event.RevocationsChangedEvent;
import io.gossip.spring.event.ServiceInstancesChangedEvent;
import io.gossip.spring.lifecycle.LocalService;
import io.gossip.spring.revocation.ClusterRevocations;
import io.gossip.spring.revocation.GossipRevocationsEndpoint;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.security.KeyStore;
import java.security.PublicKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.ServiceInstanceListSuppliers;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;

/** A shop that signs the list, a stock that obeys it, and a mailer whose node only holds it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RevocationTest {

  private static final String PATH = "/gossiprevocations";
  private static final String BUNDLE = "spring.ssl.bundle.pem.authority.";

  private final Cluster cluster = new Cluster();
  private ConfigurableApplicationContext shop;
  private ConfigurableApplicationContext stock;
  private ConfigurableApplicationContext mailer;
  private Actuator actuator;

  @BeforeAll
  void start() throws Exception {
    X509Bundle key =
        new CertificateBuilder()
            .algorithm(CertificateBuilder.Algorithm.ed25519)
            .subject("CN=authority")
            .setIsCertificateAuthority(true)
            .buildSelfSigned();
    shop =
        cluster.web(
            Shop.class,
            "shop",
            Actuator.open(
                "management.endpoint.gossiprevocations.access=unrestricted",
                "gossip.revocation.authority=authority",
                BUNDLE + "keystore.certificate=" + key.getCertificatePEM(),
                BUNDLE + "keystore.private-key=" + key.getPrivateKeyPEM()));
    stock =
        cluster.plain(
            "stock",
            Actuator.open(
                "gossip.node-id=stock-1",
                "gossip.instance.port=81",
                "spring.main.lazy-initialization=true",
                "gossip.revocation.authority=authority",
                "gossip.revocation.when-stale=refuse",
                BUNDLE + "truststore.certificate=" + key.getCertificatePEM()));
    mailer =
        cluster.plain(
            OnlyTheNode.class,
            "mailer",
            BUNDLE + "truststore.certificate=" + key.getCertificatePEM(),
            "gossip.node-id=mailer-1",
            "gossip.instance.port=82",
            "spring.main.lazy-initialization=true");
    actuator = new Actuator(shop);
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @Test
  void memberThatIgnoresItsRevocationIsNotCalledEvenAsTheLastOne() {
    Recorder events = shop.getBean(Recorder.class);
    Cluster.awaitInstances(shop, "mailer", 1);
    assertThat(isBalanced("mailer")).isTrue();
    assertThat(isBalanced("frozen")).isTrue();
    soon().until(() -> changes(events).equals(List.of(1)));
    Shop gateway = shop.getBean(Shop.class);
    soon().until(() -> gateway.mailersAtHeartbeat == 1);

    assertThat(actuator.text(POST, PATH, entry("member", "mailer-*", "1h")))
        .contains("\"heldByOthers\":true");

    assertThat(Cluster.instances(shop, "mailer")).isEmpty();
    assertThat(isBalanced("mailer")).isFalse();
    assertThat(isBalanced("frozen")).isFalse();
    assertThat(actuator.get(PATH).at("/revocations/0/members/0").asString()).isEqualTo("mailer-1");
    soon()
        .until(
            () -> actuator.get("/gossip").toString().contains("member mailer-* is revoked until"));
    soon().until(() -> changes(events).equals(List.of(1, 0)));
    soon().until(() -> gateway.mailersAtHeartbeat == 0);
    assertThat(events.of(RevocationsChangedEvent.class))
        .flatMap(RevocationsChangedEvent::added)
        .extracting(Revocation::subject)
        .contains("mailer-*");
    Cluster.awaitInstances(stock, "mailer", 0);

    assertThat(actuator.status(DELETE, PATH + "?kind=member&subject=mailer-*", null))
        .isEqualTo(200);
    assertThat(isBalanced("mailer")).isTrue();
    assertThat(isBalanced("frozen")).isTrue();
    soon().until(() -> changes(events).equals(List.of(1, 0, 1)));
    soon().until(() -> gateway.mailersAtHeartbeat == 1);
  }

  @Test
  void revokedInstanceRefusesTrafficUntilTheRevocationExpires() {
    ApplicationAvailability availability = stock.getBean(ApplicationAvailability.class);
    Cluster.awaitInstances(mailer, "stock", 1);
    stock.getBean(LocalService.class).override("UP", "a test");

    actuator.send(POST, PATH, entry("member", "stock-1", "1h"));
    soon()
        .until(() ->
            Cluster.node(mailer)
                .members()
                .find(new NodeId("stock-1"))
                .orElseThrow()
                .state()
                .containsValue("OUT_OF_SERVICE"));
    assertThat(availability.getReadinessState()).isEqualTo(ReadinessState.REFUSING_TRAFFIC);

    soon().until(() -> actuator.status(POST, PATH, entry("member", "stock-1", "PT0.2S")) == 200);
    Cluster.awaitInstances(mailer, "stock", 1);
    Cluster.awaitInstances(shop, "stock", 1);
    assertThat(availability.getReadinessState()).isEqualTo(ReadinessState.ACCEPTING_TRAFFIC);
  }

  @Test
  void wrongRequestsAreRefused() {
    assertThat(
            List.of(
                entry("host", "a", "1h"),
                entry("member", "*", "1h"),
                entry("certificate", "ab", "1h"),
                entry("member", "a", "60"),
                entry("member", "a", "99999999999999d"),
                entry("member", "a", "2001-01-01T00:00:00Z")))
        .allSatisfy(body -> assertThat(actuator.status(POST, PATH, body)).isEqualTo(400));
    assertThat(actuator.status(DELETE, PATH + "?kind=member&subject=a", null)).isEqualTo(404);
    assertThatThrownBy(
            () -> stock.getBean(ClusterRevocations.class).lift(Revocation.Kind.MEMBER, "a"))
        .hasMessageContaining("private key");
  }

  @Test
  void endpointIsClosedUnlessOpened() {
    assertThat(stock.getBeanNamesForType(GossipRevocationsEndpoint.class)).isEmpty();
  }

  @Test
  void generatedIdIsRefusedBecauseARestartWouldEndItsRevocation() {
    String id = Cluster.node(shop).id().value();

    assertThat(actuator.status(POST, PATH, entry("member", id, "1h"))).isEqualTo(400);
    assertThat(actuator.text(POST, PATH, entry("member", id, "1h")))
        .contains("certificate", "shop-*", "gossip.node-id");
  }

  private boolean isBalanced(String service) {
    return shop.getBean(LoadBalancerClient.class).choose(service) != null;
  }

  private static List<Integer> changes(Recorder events) {
    return events.of(ServiceInstancesChangedEvent.class).stream()
        .filter(event -> event.serviceId().equals("mailer"))
        .map(event -> event.instances().size())
        .toList();
  }

  private static Map<String, String> entry(String kind, String subject, String until) {
    return Map.of("kind", kind, "subject", subject, "until", until);
  }

  private static ConditionFactory soon() {
    return await().atMost(Cluster.PATIENCE).pollInterval(Duration.ofMillis(5));
  }

  @Configuration(proxyBeanMethods = false)
  @Import(Recorder.class)
  @org.springframework.cloud.loadbalancer.annotation.LoadBalancerClient(
      name = "frozen",
      configuration = FrozenList.class)
  static class Shop {
    volatile int mailersAtHeartbeat;

    @EventListener
    public void onHeartbeat(HeartbeatEvent event) {
      mailersAtHeartbeat = ((DiscoveryClient) event.getSource()).getInstances("mailer").size();
    }
  }

  static class OnlyTheNode {

    @Bean
    GossipNodeCustomizer authority(SslBundles bundles) throws Exception {
      KeyStore trusted =
          Objects.requireNonNull(bundles.getBundle("authority").getStores().getTrustStore());
      PublicKey key = trusted.getCertificate(trusted.aliases().nextElement()).getPublicKey();
      return builder -> builder.revocationAuthority(new Authority(List.of(key), null));
    }
  }

  /** A list that never changes, with the mailer and its copy from another registry. */
  static class FrozenList {

    @Bean
    ServiceInstanceListSupplier frozenList(DiscoveryClient client) {
      ServiceInstance ours = client.getInstances("mailer").get(0);
      return ServiceInstanceListSuppliers.from(
          "frozen",
          ours,
          new DefaultServiceInstance("copy", "mailer", ours.getHost(), ours.getPort(), false));
    }
  }
}
