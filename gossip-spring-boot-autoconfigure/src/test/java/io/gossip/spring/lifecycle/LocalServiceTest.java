package io.gossip.spring.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.GossipNode;
import io.gossip.spring.GossipInstanceProperties;
import io.gossip.spring.diagnostics.InvalidGossipPropertyException;
import io.gossip.spring.diagnostics.InvalidServiceIdException;
import io.gossip.spring.diagnostics.MetadataTooLargeException;
import io.gossip.spring.service.ServiceStatus;
import io.gossip.spring.service.StatusCause;
import io.gossip.wire.Limits;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.mock.env.MockEnvironment;

class LocalServiceTest {

  private final MockEnvironment environment =
      new MockEnvironment().withProperty("spring.application.name", "orders");
  private final GossipNode node = GossipNode.builder().id("orders-1").build();

  @Test
  void nothingIsAnnouncedBeforeTheServiceIsRegistered() {
    LocalService service = service();
    service.webServer(8080);
    service.readiness(true);
    assertThat(node.state()).isEmpty();
    service.announce();
    assertThat(node.state())
        .containsEntry("service.id", "orders")
        .containsEntry("service.instance", "orders-1")
        .containsEntry("service.port", "8080");
  }

  @Test
  void theServiceIsUpWhenEverythingServesAndTheApplicationAcceptsTraffic() {
    LocalService service = service();
    service.announce();
    assertThat(status()).isEqualTo("STARTING");
    service.readiness(true);
    assertThat(status()).isEqualTo("STARTING");
    service.serving();
    assertThat(status()).isEqualTo("UP");
    service.readiness(false);
    assertThat(status()).isEqualTo("OUT_OF_SERVICE");
    service.readiness(true);
    assertThat(status()).isEqualTo("UP");
  }

  @Test
  void statusIsAnnouncedWithoutItsCauseIfTheStateIsFull() {
    LocalService service = up();
    while (node.state().size() < Limits.STATE_KEYS) {
      node.put("key-" + node.state().size(), "");
    }
    service.readiness(false);
    assertThat(status()).isEqualTo("OUT_OF_SERVICE");
    assertThat(node.state()).doesNotContainKey(StatusCause.KEY);
  }

  @Test
  void theActualPortOfTheGrpcServerIsAnnounced() {
    LocalService service = up();
    service.grpcServer(9090);
    assertThat(node.state()).containsEntry("service.port.grpc", "9090");
    environment.setProperty("gossip.instance.ports.grpc", "443"); // mapped by a proxy
    LocalService mapped = up();
    mapped.grpcServer(9090);
    assertThat(node.state()).containsEntry("service.port.grpc", "443");
  }

  @Test
  void aServerWithOnlyAGrpcPortIsCalledThere() {
    LocalService service = service("gossip.instance.ports.admin", "7000");
    service.grpcServer(9090);
    service.announce();
    assertThat(node.state())
        .containsEntry("service.port", "9090")
        .containsEntry("service.port.grpc", "9090")
        .containsEntry("service.scheme", "http");
  }

  @Test
  void aServerWithOnlyAnotherNamedPortIsCalledThere() {
    environment.setProperty("spring.grpc.server.ssl.bundle", "own");
    assertThat(service("gossip.instance.ports.rsocket", "7000").record().uri())
        .hasPort(7000)
        .hasScheme("http");
  }

  @Test
  void aGrpcServerWithTlsIsSecureUnlessThePropertiesSayOtherwise() {
    environment.setProperty("spring.grpc.server.port", "9090");
    assertThat(service("spring.grpc.server.ssl.bundle", "own").record().scheme())
        .isEqualTo("https");
    assertThat(service("gossip.instance.secure", "false").record().scheme()).isEqualTo("http");
  }

  @Test
  void callsForAWebServerNeverGoToTheGrpcPort() {
    environment.setProperty("spring.grpc.server.port", "9090");
    assertThat(up().record().port()).isEqualTo(8080);
    LocalService inContainer = service();
    inContainer.container(0, ""); // the properties do not name its port
    assertThat(inContainer.record().port()).isZero();
    assertThat(service("gossip.instance.port", "80").record().port()).isEqualTo(80);
  }

  @Test
  void aGrpcServerThatIsSwitchedOffHasNoPort() {
    environment.setProperty("spring.grpc.server.port", "9090");
    assertThat(service("spring.grpc.server.enabled", "false").record().hasPort()).isFalse();
  }

  @Test
  void theServiceStartsUntilItsServletContainerAnswers() {
    LocalService service = up();
    service.awaitContainer(true);
    service.startIsLate();
    assertThat(status()).isEqualTo("STARTING");
    assertThat(service.statusCause()).contains("servlet container");
    service.awaitContainer(false);
    assertThat(status()).isEqualTo("UP");
  }

  @Test
  void resumingEndsAPauseButNotTheStatusOfAnOperator() {
    LocalService service = up();
    PauseListener listener = new PauseListener(service, "5.0.4");
    listener.pause();
    assertThat(status()).isEqualTo("OUT_OF_SERVICE");
    assertThat(service.statusCause()).contains("/actuator/resume");
    listener.resume();
    assertThat(status()).isEqualTo("UP");

    listener.pause();
    service.override("DOWN", "a test");
    listener.resume();
    assertThat(status()).isEqualTo("DOWN");

    listener.pause();
    listener.resume();
    assertThat(status()).isEqualTo("DOWN");
  }

  @Test
  void aPauseThatSpringCloudCouldNotEndDoesNotBegin() {
    new PauseListener(up(), "5.0.3").pause();
    assertThat(status()).isEqualTo("UP");
  }

  @Test
  void leavingWinsOverTheOperatorAndTheOperatorOverReadiness() {
    LocalService service = up();
    service.override("OUT_OF_SERVICE", "a test");
    service.readiness(true);
    assertThat(status()).isEqualTo("OUT_OF_SERVICE");
    service.leave();
    service.override("UP", "a test");
    assertThat(status()).isEqualTo("LEAVING");
  }

  @Test
  void anOverrideIsUsedUntilItIsCancelled() {
    LocalService service = up();
    service.override("down", "a test");
    assertThat(service.override()).isEqualTo(ServiceStatus.DOWN);
    assertThat(status()).isEqualTo("DOWN");
    service.override("CANCEL_OVERRIDE", "a test");
    assertThat(service.override()).isNull();
    assertThat(status()).isEqualTo("UP");
    assertThatThrownBy(() -> service.override("SLEEPING", "a test"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("SLEEPING");
    assertThat(status()).isEqualTo("UP");
  }

  @Test
  void healthDecidesIfTheApplicationIsReady() {
    LocalService service = up();
    service.health(ServiceStatus.DOWN, "a test");
    assertThat(status()).isEqualTo("DOWN");
    service.health(ServiceStatus.UP, "a test");
    assertThat(status()).isEqualTo("UP");
  }

  @Test
  void aNodeThatStartsAgainIsNotCalledUntilEverythingServes() {
    LocalService service = up();
    service.leave();
    service.nodeStarted();
    assertThat(status()).isEqualTo("STARTING");
    assertThat(node.state()).containsEntry("service.port", "8080");
    service.serving();
    assertThat(status()).isEqualTo("UP");
  }

  @Test
  void anApplicationThatDoesNotRegisterAnnouncesNothing() {
    LocalService service = service("gossip.instance.register", "false");
    service.announce();
    service.serving();
    assertThat(node.state()).isEmpty();
  }

  @Test
  void withdrawingTheServiceKeepsOtherState() {
    node.put("role", "mine");
    LocalService service = up();
    service.withdraw();
    assertThat(node.state()).containsExactly(Map.entry("role", "mine"));
  }

  @Test
  void aRefreshChangesMetadataAndWeightInPlace() {
    LocalService service = up("gossip.instance.metadata.tier", "gold");
    environment.setProperty("gossip.instance.metadata.tier", "silver");
    environment.setProperty("gossip.instance.weight", "7");
    environment.setProperty("gossip.instance.service-id", "another");
    service.refresh(definition());
    assertThat(node.state())
        .containsEntry("meta.tier", "silver")
        .containsEntry("service.weight", "7")
        .containsEntry("service.id", "orders");
  }

  @Test
  void aRefreshWithTooMuchMetadataChangesNothing() {
    LocalService service = service();
    service.announce(Map.of("added", "x".repeat(1000)));
    for (int i = 0; i < 7; i++) {
      environment.setProperty("gossip.instance.metadata.k" + i, "x".repeat(1020));
    }
    ServiceDefinition newer = definition();
    assertThatThrownBy(() -> service.refresh(newer)).isInstanceOf(IllegalArgumentException.class);
    service.serving();
    service.readiness(true);
    assertThat(status()).isEqualTo("UP");
    assertThat(node.state()).doesNotContainKey("meta.k0");
  }

  @Test
  void theManagementServerIsAnnouncedWhenItsPortIsKnown() {
    environment.setProperty("management.endpoints.web.base-path", "/manage");
    LocalService service = up();
    assertThat(node.state())
        .containsEntry("meta.management.context-path", "/manage")
        .doesNotContainKey("meta.management.port");
    service.managementServer(9001);
    assertThat(node.state()).containsEntry("meta.management.port", "9001");
  }

  @Test
  void aManagementServerOnAllAddressesIsAnnouncedWithoutAnAddress() {
    for (String everywhere :
        List.of("0.0.0.0", "::", "[::]", "0:0:0:0:0:0:0:0", "::0", "::ffff:0.0.0.0")) {
      assertThat(managementAt(everywhere)).as(everywhere).doesNotContainKey("management.address");
    }
    for (String somewhere : List.of("10.0.0.1", "::1", "[fe80::1]", "0.example.org")) {
      assertThat(managementAt(somewhere)).containsEntry("management.address", somewhere);
    }
    assertThat(managementAt("")).containsEntry("management.port", "9001");
  }

  private Map<String, String> managementAt(String address) {
    environment.setProperty("management.server.address", address);
    return ManagementMetadata.of(environment, 9001, "http");
  }

  @Test
  void anApplicationWithAnyPortWaitsForItsCallersWhenItStops() {
    LocalService jobs = service();
    jobs.announce();
    jobs.readiness(true);
    assertThat(isCalled(jobs)).isFalse();
    environment.setProperty("spring.grpc.server.port", "9090");
    LocalService grpc = service();
    assertThat(isCalled(grpc)).as("not announced yet").isFalse();
    grpc.announce();
    assertThat(isCalled(grpc)).as("never ready").isFalse();
    grpc.readiness(true);
    assertThat(isCalled(grpc)).isTrue();
  }

  private static boolean isCalled(LocalService service) {
    return new ServiceAnnouncement(service, () -> new PlainAnnouncer(service)).isCalled();
  }

  @Test
  void managementIsAnnouncedWithItsOwnScheme() {
    environment.setProperty("server.ssl.bundle", "web");
    assertThat(ManagementMetadata.of(environment, 9001, "https"))
        .as("it has the certificate of the other server")
        .containsEntry("management.scheme", "https");
    environment.setProperty("management.server.ssl.enabled", "false");
    assertThat(ManagementMetadata.of(environment, 9001, "https"))
        .containsEntry("management.scheme", "http");
    assertThat(ManagementMetadata.of(environment, null, "https"))
        .doesNotContainKey("management.scheme");
  }

  @Test
  void managementOnTheApplicationsPortIsBelowItsServlet() {
    environment.setProperty("server.servlet.context-path", "/shop");
    environment.setProperty("spring.mvc.servlet.path", "/api/");
    assertThat(ManagementMetadata.of(environment, null, "http"))
        .containsEntry("management.context-path", "/shop/api/actuator");
    assertThat(ManagementMetadata.of(environment, 9001, "http"))
        .as("a management server of its own has another path")
        .doesNotContainKey("management.context-path");
  }

  @Test
  void ownMetadataWinsOverAutomaticMetadata() {
    LocalService service = up("gossip.instance.metadata.management.port", "1");
    service.managementServer(9001);
    assertThat(node.state()).containsEntry("meta.management.port", "1");
  }

  @Test
  void configuredHostAndSchemeWin() {
    environment.setProperty("server.ssl.bundle", "web");
    up("gossip.instance.host", "orders.example.org");
    assertThat(node.state())
        .containsEntry("service.host", "orders.example.org")
        .containsEntry("service.scheme", "https");
  }

  @Test
  void theServiceIsAnnouncedAtTheAddressOfItsWebServer() {
    environment.setProperty("server.address", "10.50.0.11");
    up();
    assertThat(node.state()).containsEntry("service.host", "10.50.0.11");
  }

  @Test
  void aWebServerOnAllAddressesOrOnLoopbackIsAnnouncedAtTheAddressOfItsMember() {
    for (String address : List.of("0.0.0.0", "::", "127.0.0.1", "::1")) {
      environment.setProperty("server.address", address);
      LocalService service = up();
      assertThat(node.state()).as(address).doesNotContainKey("service.host");
      assertThat(service.record().host())
          .isEqualTo(node.members().self().address().getAddress().getHostAddress());
    }
  }

  @Test
  void metadataAddedAtRegistrationStays() {
    LocalService service = service();
    service.announce(Map.of("colour", "blue"));
    service.serving();
    assertThat(node.state()).containsEntry("meta.colour", "blue");
  }

  @Test
  void tooMuchMetadataAtRegistrationChangesNothing() {
    LocalService service = service();
    assertThatThrownBy(() -> service.announce(Map.of("colour", "x".repeat(2000))))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(node.state()).isEmpty();
    assertThat(service.isAnnounced()).isFalse();
    service.announce();
    assertThat(node.state()).doesNotContainKey("meta.colour").containsKey("service.id");
  }

  @Test
  void oversizeMetadataIsRefusedWithTheNameOfItsProperty() {
    assertThatThrownBy(() -> service("gossip.instance.metadata.note", "x".repeat(1025)))
        .isInstanceOfSatisfying(
            MetadataTooLargeException.class,
            e -> {
              assertThat(e.property()).isEqualTo("gossip.instance.metadata.note");
              assertThat(e.size()).isEqualTo(1025);
              assertThat(e.limit()).isEqualTo(1024);
            });
  }

  @Test
  void tooMuchMetadataInTotalIsRefused() {
    for (int i = 0; i < 10; i++) {
      environment.setProperty("gossip.instance.metadata.k" + i, "x".repeat(1000));
    }
    assertThatThrownBy(this::definition)
        .isInstanceOfSatisfying(
            MetadataTooLargeException.class,
            e -> assertThat(e.property()).isEqualTo("gossip.instance.metadata"));
  }

  @Test
  void entriesOfNumbersAndCertificatesAreKeptAndTakeRoom() {
    node.update(Map.of("gossip.numbers", "queue", "gossip.certificate", "x".repeat(1000)));
    up().withdraw();
    assertThat(node.state()).containsOnlyKeys("gossip.numbers", "gossip.certificate");
    for (int i = 0; i < 8; i++) {
      environment.setProperty("gossip.instance.metadata.k" + i, "x".repeat(900));
    }
    assertThatThrownBy(service()::nodeStarted)
        .isInstanceOf(MetadataTooLargeException.class)
        .hasMessageContaining("with gossip.numbers and gossip.certificate");
  }

  @Test
  void anInvalidServiceIdIsRefused() {
    environment.setProperty("gossip.instance.service-id", "order_app");
    assertThatThrownBy(this::definition)
        .isInstanceOfSatisfying(
            InvalidServiceIdException.class,
            e -> {
              assertThat(e.property()).isEqualTo("gossip.instance.service-id");
              assertThat(e.proposal()).isEqualTo("order-app");
            });
    environment.setProperty("gossip.instance.register", "false");
    assertThat(definition().serviceId()).isEqualTo("application");
  }

  @ParameterizedTest
  @ValueSource(strings = {"order_app", "Order Service", "books.2", "bücher", "", "a\nb"})
  void anApplicationWhoseNameIsNoHostNameOffersNoService(String name) {
    LocalService service = up("spring.application.name", name);
    assertThat(service.isOffered()).isFalse();
    assertThat(node.state()).isEmpty();
    up("gossip.instance.service-id", "orders");
    assertThat(node.state()).containsEntry("service.id", "orders");
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void anApplicationWithoutANameIsWarnedOnlyIfItCanBeCalled(CapturedOutput output) {
    LocalService service =
        new LocalService(
            node,
            new MockEnvironment(),
            definition(),
            new LocalServiceSettings(true, true, false, null));
    service.announce();
    assertThat(output).doesNotContain("has no name");

    service.webServer(8080);
    service.serving();
    service.readiness(true);
    assertThat(output).contains("has no name");
  }

  @Test
  void anInvalidValueIsRefusedWithTheNameOfItsProperty() {
    assertThatThrownBy(() -> service("gossip.instance.weight", "-1"))
        .isInstanceOf(InvalidGossipPropertyException.class)
        .hasMessageContaining("gossip.instance.weight must not be negative");
  }

  private LocalService up(String... property) {
    LocalService service = service(property);
    service.webServer(8080);
    service.announce();
    service.serving();
    service.readiness(true);
    return service;
  }

  private LocalService service(String... property) {
    if (property.length > 0) {
      environment.setProperty(property[0], property[1]);
    }
    GossipInstanceProperties properties = properties();
    return new LocalService(
        node,
        environment,
        definition(),
        new LocalServiceSettings(properties.register(), true, properties.autoMetadata(), null));
  }

  private ServiceDefinition definition() {
    return ServiceDefinition.of(properties(), environment, "orders-1", null);
  }

  private GossipInstanceProperties properties() {
    return Binder.get(environment).bindOrCreate("gossip.instance", GossipInstanceProperties.class);
  }

  private String status() {
    return String.valueOf(node.state().get("service.status"));
  }
}
