package io.gossip.spring.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import io.gossip.spring.event.MemberStatusChangedEvent;
import io.gossip.spring.service.ServiceStatus;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.cloud.client.serviceregistry.AbstractAutoServiceRegistration;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistrationProperties;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.http.MediaType;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

/** An application that is in the cluster and in another registry. Both get the same changes. */
@Tag("slow")
class RegisteredTwiceTest {

  private final Cluster cluster = new Cluster();
  private ConfigurableApplicationContext shop;
  private ConfigurableApplicationContext stock;
  private OtherRegistry other;

  @BeforeEach
  void start() {
    shop = cluster.plain(Recorder.class, "shop");
    stock =
        cluster.web(
            TwoRegistries.class,
            "stock",
            "gossip.instance.host=127.0.0.1",
            "management.endpoints.web.exposure.include=serviceregistry,gossip");
    Cluster.awaitInstances(shop, "stock", 1);
    other = stock.getBean(OtherRegistry.class);
    assertThat(other.receivedCalls).containsExactly("registered");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void theOtherRegistryIsInformedBeforeTheWebServerStops() {
    stock.close();
    assertThat(other.receivedCalls)
        .containsExactly("registered", "deregistered", "the web server stops");
  }

  @Test
  void anApplicationThatClosesLeavesAtOnceAndIsNotOutOfServiceBefore() {
    stock.close();
    Cluster.awaitInstances(shop, "stock", 0);
    Recorder seen = shop.getBean(Recorder.class);
    await()
        .atMost(Cluster.PATIENCE)
        .untilAsserted(() ->
            assertThat(seen.of(MemberStatusChangedEvent.class))
                .filteredOn(event -> !event.local())
                .extracting(MemberStatusChangedEvent::to)
                .endsWith(ServiceStatus.UP, ServiceStatus.LEAVING));
  }

  @Test
  void readinessChangesReachBothRegistries() {
    AvailabilityChangeEvent.publish(stock, ReadinessState.REFUSING_TRAFFIC);
    assertThat(other.receivedCalls).containsExactly("registered", "deregistered");
    AvailabilityChangeEvent.publish(stock, ReadinessState.ACCEPTING_TRAFFIC);
    assertThat(other.receivedCalls).containsExactly("registered", "deregistered", "registered");
  }

  @Test
  void theServiceRegistryEndpointChangesBothRegistries() {
    String url = Cluster.management(stock, "/actuator/serviceregistry").toString();
    RestClient client =
        RestClient.builder().requestFactory(new JdkClientHttpRequestFactory()).build();
    client
        .post()
        .uri(url)
        .contentType(MediaType.APPLICATION_JSON)
        .body("{\"status\": \"OUT_OF_SERVICE\"}")
        .retrieve()
        .toBodilessEntity();
    assertThat(other.receivedCalls).containsExactly("registered", "OUT_OF_SERVICE");
    Cluster.awaitInstances(shop, "stock", 0);
    assertThat(client.get().uri(url).retrieve().body(String.class)).contains("as the other says");
  }

  @Test
  void callersLearnTheAddressInTheOtherRegistry() {
    assertThat(Cluster.node(stock).state())
        .containsEntry("meta.registered-at", "stock.internal:" + Cluster.webPort(stock));
  }

  @Test
  void anInheritedPasswordReachesCallersButNotTheEndpoint() {
    assertThat(Cluster.node(stock).state()).containsEntry("meta.user.password", "for-admins");
    assertThat(
            RestClient.builder()
                .requestFactory(new JdkClientHttpRequestFactory())
                .build()
                .get()
                .uri(Cluster.management(stock, "/actuator/gossip"))
                .retrieve()
                .body(String.class))
        .contains("user.password")
        .doesNotContain("for-admins");
  }

  /** Another registry, which records the calls that it gets. */
  static final class OtherRegistry implements ServiceRegistry<Registration> {

    final List<String> receivedCalls = new CopyOnWriteArrayList<>();

    @Override
    public void register(@Nullable Registration registration) {
      receivedCalls.add("registered");
    }

    @Override
    public void deregister(@Nullable Registration registration) {
      receivedCalls.add("deregistered");
    }

    @Override
    public void close() {}

    @Override
    public void setStatus(Registration registration, String status) {
      receivedCalls.add(status);
    }

    @Override
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // so Spring Cloud declares it
    public <T> T getStatus(Registration registration) {
      return (T) "as the other says";
    }
  }

  /**
   * The registration of the application in the other registry; its port is that of the web server.
   */
  record OtherRegistration(ApplicationContext context) implements Registration {

    @Override
    public String getServiceId() {
      return "stock";
    }

    @Override
    public String getHost() {
      return "stock.internal";
    }

    @Override
    public int getPort() {
      return context.getEnvironment().getProperty("local.server.port", Integer.class, 0);
    }

    @Override
    public boolean isSecure() {
      return false;
    }

    @Override
    public URI getUri() {
      return URI.create("http://stock.internal:" + getPort());
    }

    @Override
    public Map<String, String> getMetadata() {
      return Map.of("user.password", "for-admins");
    }
  }

  /** Registers the application in the same way as the clients of Consul and ZooKeeper. */
  static final class OtherAutoRegistration extends AbstractAutoServiceRegistration<Registration> {

    private final Registration registration;

    OtherAutoRegistration(
        ApplicationContext context, OtherRegistry registry, Registration registration) {
      super(context, registry, new AutoServiceRegistrationProperties());
      this.registration = registration;
    }

    @Override
    @SuppressWarnings("deprecation") // and abstract
    protected Object getConfiguration() {
      return "";
    }

    @Override
    protected boolean isEnabled() {
      return true;
    }

    @Override
    protected Registration getRegistration() {
      return registration;
    }

    @Override
    protected Registration getManagementRegistration() {
      return registration;
    }
  }

  static class TwoRegistries {

    @Bean
    OtherRegistry otherRegistry() {
      return new OtherRegistry();
    }

    @Bean
    OtherRegistration otherRegistration(ApplicationContext context) {
      return new OtherRegistration(context);
    }

    @Bean
    OtherAutoRegistration otherAutoRegistration(
        ApplicationContext context, OtherRegistry registry, OtherRegistration registration) {
      return new OtherAutoRegistration(context, registry, registration);
    }

    /** Stops right before the web server does. */
    @Bean
    SmartLifecycle webServerStops(OtherRegistry registry) {
      return new SmartLifecycle() {
        private volatile boolean running;

        @Override
        public void start() {
          running = true;
        }

        @Override
        public void stop() {
          running = false;
          registry.receivedCalls.add("the web server stops");
        }

        @Override
        public boolean isRunning() {
          return running;
        }

        @Override
        public int getPhase() {
          return DEFAULT_PHASE - 1023;
        }
      };
    }
  }
}
