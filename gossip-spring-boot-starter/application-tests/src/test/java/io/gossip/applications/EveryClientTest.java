package io.gossip.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.applications.CalledService.Source;
import io.gossip.applications.StockServer.Mode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Each way in which an instance fails, with each client of Spring Cloud. */
@Tag("slow")
@Tag("gate")
@Isolated("the callers judge instances by their times")
class EveryClientTest {

  enum Client {
    REST_TEMPLATE,
    REST_CLIENT,
    WEB_CLIENT,
    HTTP_INTERFACE,
    FEIGN,
    GATEWAY,
    MVC_GATEWAY,
    JETTY_REST_CLIENT,
    // These are other connections of the same clients, and differ in how they report a refusal.
    APACHE_REST_CLIENT,
    SIMPLE_REST_CLIENT,
    JDK_WEB_CLIENT,
    APACHE_WEB_CLIENT,
    /** It reads a body before it connects, so its POSTs are never repeated. */
    JETTY_WEB_CLIENT,
    /** It has Spring Cloud's retry. */
    RETRYING_WEB_CLIENT;

    static final Set<Client> WITHOUT_RETRY = EnumSet.range(REST_TEMPLATE, JETTY_WEB_CLIENT);
    static final Set<Client> WITH_PROOF = EnumSet.range(REST_TEMPLATE, APACHE_WEB_CLIENT);
    static final Set<Client> MAIN = EnumSet.range(REST_TEMPLATE, JETTY_REST_CLIENT);

    ApplicationProcess process() {
      return switch (this) {
        case GATEWAY -> gateway;
        case MVC_GATEWAY -> mvcGateway;
        case RETRYING_WEB_CLIENT -> retrying;
        default -> relay;
      };
    }
  }

  private static final String TRUSTS_LANES = "--gossip.loadbalancer.trust-lane-header=true";

  private static ApplicationProcess relay;
  private static ApplicationProcess retrying;
  private static ApplicationProcess gateway;
  private static ApplicationProcess mvcGateway;

  private final List<CalledService> services = new ArrayList<>();

  @BeforeAll
  static void start() {
    relay =
        Relays.start(
            "relay.Relay",
            Relays.CLIENTS,
            "--spring.cloud.openfeign.http2client.enabled=true",
            "--spring.cloud.openfeign.client.config.default.follow-redirects=false");
    retrying =
        Relays.start(
            "relay.Relay", Relays.CLIENTS, "--spring.cloud.loadbalancer.retry.enabled=true");
    gateway = Relays.start("fluxgateway.FluxGateway", Relays.GATEWAY, relay.asSeed(), TRUSTS_LANES);
    mvcGateway =
        Relays.start("mvcgateway.MvcGateway", Relays.MVC_GATEWAY, relay.asSeed(), TRUSTS_LANES);
    Stream.of(relay, retrying, gateway, mvcGateway).forEach(ApplicationProcess::awaitStarted);
  }

  @AfterAll
  static void stop() {
    Stream.of(relay, retrying, gateway, mvcGateway).forEach(ApplicationProcess::close);
  }

  @AfterEach
  void stopInstances() {
    services.parallelStream().forEach(CalledService::close);
  }

  @ParameterizedTest
  @EnumSource
  void aPostThatIsRefusedGoesToAnotherInstanceEvenInAnotherZone(Source source) {
    List<CalledService> all = services(Client.WITH_PROOF, source, "near", "near", "far");
    for (CalledService service : all) {
      service.servers.subList(0, 2).forEach(StockServer::closePort);
      assertThat(service.calls(4)).as(service.name).containsOnly(service.answerOf(2));
      assertThat(service.servers.get(2).received).hasSize(4);
      service.first().openPort();
    }
    for (CalledService service : all) {
      service
          .caller()
          .awaitThat(() -> assertThat(service.call().join()).isEqualTo(service.answerOf(0)));
    }
  }

  @ParameterizedTest
  @CsvSource({"POST, apple", "GET, ''"})
  void aCallThatReachesAnotherServiceGoesToAnotherInstance(String method, String body) {
    for (CalledService service : services(Client.WITHOUT_RETRY, Source.MEMBERS, "far")) {
      service.addAtAddressOf(retrying, "near"); // which is in no cluster with the callers
      String served = "200 " + service.first().id + ":" + body;
      boolean losesBody = service.caller() != relay && !body.isEmpty(); // gateways keep none

      assertThat(service.call(method, body).join())
          .as(service.name)
          .startsWith(losesBody ? "421 " : served);
      assertThat(service.call(method, body).join()).as(service.name).isEqualTo(served);
      assertThat(service.first().received).hasSize(losesBody ? 1 : 2);
      assertThat(service.first().headers).doesNotContain("gossip-addressee");
    }
  }

  @Test
  void theGatewayForWebMvcNamesTheAddresseeOfAMemberThatIsGoneJustAfterItsChoice() {
    CalledService service = new CalledService(mvcGateway, "held", Source.MEMBERS);
    services.add(service);
    service.addAtAddressOf(retrying, "near");
    CompletableFuture<String> call = service.call();
    mvcGateway.awaitLine("Holding a call to " + service.name);
    service.nodes.getFirst().close();
    service.awaitMembers(0);

    mvcGateway.get("/go-on");

    assertThat(call.join()).startsWith("421 ");
  }

  @Test
  void aRefusalThatAnInstanceRelaysRepeatsNoPost() {
    HttpRequest.Builder misdirected =
        HttpRequest.newBuilder(URI.create(retrying.url("/order")))
            .header(
                "Gossip-Addressee", "default/mail@" + Ports.HOST + ":" + retrying.ports().http())
            .POST(HttpRequest.BodyPublishers.ofString("apple"));
    String mark = retrying.send(misdirected).headers().firstValue("Gossip-Refused").orElseThrow();
    for (CalledService service : services(Client.WITHOUT_RETRY, Source.MEMBERS, "near", "far")) {
      service.announceAddressees();
      service.first().mode = Mode.RELAY_REFUSAL;
      service.first().relayedMark = mark;

      assertThat(service.call().join()).as(service.name).contains("421");
      assertThat(service.first().headers).as(service.name).contains("gossip-addressee");
      assertThat(service.servers.get(1).received).as(service.name).isEmpty();
    }
  }

  @Test
  void aWebSocketThatIsRefusedGoesToAnotherInstanceThroughTheReactiveGateway() {
    CalledService service =
        services(Set.of(Client.GATEWAY), Source.OTHER_REGISTRY, "near", "far").get(0);
    service.first().closePort();
    URI uri = URI.create(gateway.url("/relay/gateway/" + service.name).replace("http", "ws"));

    CalledService.HTTP.newWebSocketBuilder().buildAsync(uri, new WebSocket.Listener() {}).join();

    gateway.awaitThat(() -> assertThat(service.servers.get(1).received).hasSize(1));
  }

  @ParameterizedTest
  @EnumSource(names = {"BREAK", "BREAK_BODY", "REDIRECT", "ERROR"})
  void aPostThatWasReceivedIsNotRepeated(Mode mode) {
    for (CalledService service :
        services(Client.WITHOUT_RETRY, Source.OTHER_REGISTRY, "near", "near")) {
      service.servers.forEach(server -> server.mode = mode);
      String result = service.call().join();
      assertThat(service.servers.stream().flatMap(server -> server.received.stream()))
          .as("%s: %s", service.name, result)
          .hasSize(1);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"BREAK", "CRASH"})
  void aGetWhoseConnectionBreaksGoesToAnotherInstance(Mode mode) {
    for (CalledService service :
        services(Client.WITHOUT_RETRY, Source.OTHER_REGISTRY, "near", "far")) {
      service.first().mode = mode;

      assertThat(service.call("GET", "").join())
          .as(service.name)
          .isEqualTo("200 " + service.servers.get(1).id + ":");
      assertThat(service.first().received).as(service.name).isNotEmpty();
    }
  }

  @Test
  void aGetThatKillsItsServerReachesTwoAtMost() {
    for (CalledService service :
        services(
            Client.WITHOUT_RETRY, Source.OTHER_REGISTRY, "near", "near", "far", "far", "far")) {
      service.servers.forEach(server -> server.mode = Mode.CRASH);
      String result = service.call("GET", "").join();

      assertThat(service.servers.stream().filter(server -> !server.received.isEmpty()))
          .as("%s: %s", service.name, result)
          .hasSize(2);
    }
  }

  @Test
  void closedPortsDoNotCountAmongTheseTwo() {
    for (CalledService service :
        services(Client.WITHOUT_RETRY, Source.OTHER_REGISTRY, "near", "near", "near", "far")) {
      service.servers.subList(0, 3).forEach(StockServer::closePort);

      assertThat(service.call("GET", "").join()).as(service.name).startsWith("200 ");
    }
  }

  @Test
  void aDeleteThatAStoppingInstanceHasRedirectedIsNotCarriedOutAgain() {
    for (CalledService service : services(Client.WITHOUT_RETRY, Source.MEMBERS, "near", "far")) {
      service.first().mode = Mode.HOLD_AND_REDIRECT;
      CompletableFuture<String> call = service.call("DELETE", "");
      service.caller().awaitThat(() -> assertThat(service.first().received).hasSize(1));
      service.nodes.get(0).put("service.status", "LEAVING");
      service.awaitMembers(1);
      service.first().close();

      String result = call.join();

      assertThat(service.servers.get(1).received).as("%s: %s", service.name, result).isEmpty();
    }
  }

  @Test
  void aRequestOfALaneGoesToItsInstanceAndKeepsItsHeader() {
    for (CalledService service : services(Source.MEMBERS, "near")) {
      StockServer ofAda = service.addInLane("ada");

      service
          .caller()
          .awaitThat(() ->
              assertThat(service.call("POST", "apple", "Gossip-Lane", "ada").join())
                  .as(service.name)
                  .isEqualTo(service.answerOf(1)));
      assertThat(ofAda.headers).contains("gossip-lane");
      assertThat(service.calls(4)).containsOnly(service.answerOf(0));
      service.first().headers.clear();
      assertThat(service.call("POST", "apple", "Gossip-Lane", "bob").join())
          .isEqualTo(service.answerOf(0));
      assertThat(service.first().headers).contains("gossip-lane");
      ofAda.mode = Mode.CRASH;
      assertThat(service.call("GET", "", "Gossip-Lane", "ada").join())
          .as(service.name)
          .startsWith("200 " + service.first().id);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"STOP", "STOP_AND_REDIRECT"})
  void norIsOneThatAnInstanceHasAnsweredBeforeItStopped(Mode mode) {
    for (CalledService service :
        services(Client.WITHOUT_RETRY, Source.OTHER_REGISTRY, "near", "far")) {
      service.calls(1);
      service.first().mode = mode;

      String result = service.call().join();

      assertThat(service.servers.get(1).received).as("%s: %s", service.name, result).isEmpty();
    }
  }

  @Test
  void anInstanceThatFailsTheHandshakesOfWebSocketsLosesThem() {
    CalledService service =
        services(Set.of(Client.GATEWAY), Source.OTHER_REGISTRY, "near", "near").get(0);
    service.first().mode = Mode.ERROR;
    URI uri = URI.create(gateway.url("/relay/gateway/" + service.name).replace("http", "ws"));

    gateway.awaitThat(() -> {
      CalledService.HTTP.newWebSocketBuilder().buildAsync(uri, new WebSocket.Listener() {}).join();
      assertThat(gateway.output())
          .contains("(" + service.name + ") is not called because a call to it failed: status 500");
    });
  }

  @ParameterizedTest
  @EnumSource
  void anInstanceThatAnswersOnlyErrorsLosesItsCalls(Source source) {
    for (CalledService service : services(source, "near", "near")) {
      service.first().mode = Mode.ERROR;
      service.calls(30);
      assertThat(service.calls(6)).as(service.name).containsOnly(service.answerOf(1));
      service
          .caller()
          .awaitLine(
              "(" + service.name + ") is not called because a call to it failed: status 500");
    }
  }

  @Test
  void soDoesOneThatFindsNothing() {
    for (CalledService service : services(Source.OTHER_REGISTRY, "near", "near")) {
      service.first().mode = Mode.NOT_FOUND;
      service.calls(44);
      assertThat(service.calls(6)).as(service.name).containsOnly(service.answerOf(1));
    }
  }

  @Test
  void soDoesOneWhoseAnswersBreakOff() {
    for (CalledService service : services(Source.MEMBERS, "near", "near")) {
      service.first().mode = Mode.BREAK_BODY;
      service.calls(30);
      assertThat(service.calls(6)).as(service.name).containsOnly(service.answerOf(1));
      service
          .caller()
          .awaitLine(
              "(" + service.name + ") is not called because a call to it failed: the answer");
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"GATEWAY", "MVC_GATEWAY"})
  void theRetryOfAGatewayGoesToAnotherInstanceEvenInAnotherZone(Client client) {
    CalledService service = services(Set.of(client), Source.MEMBERS, "near", "far").get(0);
    service.first().mode = Mode.ERROR;
    for (int call = 0; call < 4; call++) {
      service.first().received.clear();
      assertThat(service.caller().get("/retried/" + service.name))
          .startsWith(service.servers.get(1).id);
      assertThat(service.first().received).hasSizeLessThan(2);
    }
  }

  @Test
  void aRefusalAfterTheRetryOfTheReactiveGatewayIsNotTakenForTheFirstAnswer() {
    CalledService service =
        services(Set.of(Client.GATEWAY), Source.MEMBERS, "near", "far", "far").get(0);
    service.first().mode = Mode.ERROR;
    service.servers.get(1).closePort();

    for (int call = 0; call < 4; call++) {
      assertThat(gateway.get("/retried/" + service.name)).startsWith(service.servers.get(2).id);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"GATEWAY", "MVC_GATEWAY"})
  void uploadsThatABrowserBreaksOffDoNotCountAgainstAnInstance(Client client) throws IOException {
    CalledService service = services(Set.of(client), Source.MEMBERS, "near", "far").get(0);
    service.calls(4);

    for (int upload = 1; upload <= 20; upload++) {
      int connections = service.first().connections.get();
      try (Socket browser =
          new Socket(InetAddress.getLoopbackAddress(), service.caller().ports().http())) {
        String start =
            "POST /relay/%s/%s HTTP/1.1\r\nHost: shop\r\nContent-Type: text/plain\r\nContent-Length: 50000\r\n\r\n"
                .formatted(service.path, service.name);
        browser
            .getOutputStream()
            .write((start + "x".repeat(20_000)).getBytes(StandardCharsets.US_ASCII));
        await("upload " + upload).until(() -> service.first().connections.get() > connections);
      }
    }

    assertThat(service.calls(4)).containsOnly(service.answerOf(0));
  }

  @Test
  void theReactiveGatewayStillSetsAStatusThatIsNoStandard() {
    CalledService service = services(Set.of(Client.GATEWAY), Source.MEMBERS, "near").get(0);
    URI uri = URI.create(gateway.url("/with-own-status/" + service.name));

    assertThat(gateway.send(HttpRequest.newBuilder(uri)).statusCode()).isEqualTo(299);
  }

  @Test
  void aZoneWhoseLastInstanceFailsIsLeft() {
    for (CalledService service : services(Source.OTHER_REGISTRY, "near", "far")) {
      service.first().mode = Mode.ERROR;
      service.calls(20);
      assertThat(service.calls(6)).as(service.name).containsOnly(service.answerOf(1));
    }
  }

  @ParameterizedTest
  @EnumSource
  void anInstanceThatAnswersNothingLosesItsCallsWithoutATimeOut(Source source) {
    for (CalledService service : services(source, "near", "near")) {
      service.calls(6);
      service.first().mode = Mode.HOLD;
      List<CompletableFuture<String>> calls = new ArrayList<>();
      service
          .caller()
          .awaitThat(() -> {
            calls.add(service.call());
            assertThat(service.caller().output())
                .contains(
                    "(" + service.name + ") is not called because a call to it failed: no answer");
          });
      assertThat(service.calls(4)).as(service.name).containsOnly(service.answerOf(1));
      service.first().release();
      assertThat(calls).allMatch(call -> call.join().startsWith("200"));
    }
  }

  @ParameterizedTest
  @EnumSource
  void aNewInstanceThatIsSlowGetsFewCalls(Source source) {
    List<CalledService> all = services(source, "near");
    all.forEach(service -> service.first().mode = Mode.SLOW); // so the next one is a second younger
    all.stream().map(CalledService::call).toList().forEach(CompletableFuture::join);
    for (CalledService service : all) {
      service.first().mode = Mode.WELL;
      service.calls(6);
      StockServer cold = service.add("near", Mode.SLOW);
      service
          .caller()
          .awaitThat(() -> assertThat(service.call().join()).isEqualTo(service.answerOf(1)));
      cold.received.clear();

      assertThat(service.calls(20)).as(service.name).allMatch(each -> each.startsWith("200"));
      assertThat(cold.received).as(service.name).hasSizeLessThan(8);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"HOLD", "HOLD_BODY"})
  void aCallToAVanishedHostEndsAndOtherLongCallsGoOn(Mode mode) {
    List<CalledService> left = holding(mode);
    List<CalledService> accepting = holding(mode);
    List<CalledService> vanished = holding(mode);
    List<CalledService> refusing = holding(mode);

    left.parallelStream().forEach(service -> service.nodes.get(0).close());
    Stream.concat(left.stream(), refusing.stream()).forEach(service -> service.first().closePort());
    List<CalledService> dead = Stream.concat(accepting.stream(), refusing.stream()).toList();
    dead.forEach(service -> service.nodes.get(0).stop());
    dead.forEach(service -> service.awaitMembers(0));
    vanished.parallelStream().forEach(CalledService::vanish);

    for (CalledService service : vanished) {
      String result = service.held.join();
      assertThat(result)
          .as(service.name)
          .doesNotContain("interrupted: true", "no end")
          .isNotEqualTo(service.answerOf(0));
      if (mode == Mode.HOLD
          || service.caller().equals(relay)) { // a gateway may have begun to answer
        assertThat(result)
            .as(service.name)
            .contains("instance " + service.first().id, "declared dead");
      }
      assertThat(service.caller().get("/under-way/" + service.name))
          .as(service.name)
          .isEqualTo("0");
    }
    for (CalledService service : Stream.concat(left.stream(), dead.stream()).toList()) {
      service.first().release();
      assertThat(service.held.join()).as(service.name).isEqualTo(service.answerOf(0));
    }
  }

  @Test
  void theReactiveGatewayRepeatsAPostThatStillConnectsToAVanishedHost() {
    CalledService service = services(Set.of(Client.GATEWAY), Source.MEMBERS, "near", "far").get(0);
    service.first().silencePort();
    CompletableFuture<String> call = service.call();
    gateway.awaitThat(() -> assertThat(gateway.get("/under-way/" + service.name)).isEqualTo("1"));

    service.nodes.get(0).stop();

    assertThat(call.join()).isEqualTo(service.answerOf(1));
  }

  @Test
  void noClientRepeatsAPostThatAVanishedHostHasReceived() {
    Set<Client> clients = EnumSet.of(Client.RETRYING_WEB_CLIENT);
    clients.addAll(Client.MAIN);
    List<CalledService> all = services(clients, Source.MEMBERS, "near", "far");
    all.forEach(service -> service.hold(Mode.HOLD));
    for (CalledService service : all) {
      service.vanish();
    }

    for (CalledService service : all) {
      assertThat(service.held.join()).as(service.name).contains("declared dead");
      assertThat(service.servers.get(1).received).as(service.name).isEmpty();
    }
  }

  /** Returns a service for each client, whose only instance holds a call. */
  private List<CalledService> holding(Mode mode) {
    List<CalledService> all = services(Source.MEMBERS, "near");
    all.forEach(service -> service.hold(mode));
    return all;
  }

  /** Returns a service for each client, with an instance in each of these zones. */
  private List<CalledService> services(Source source, String... zones) {
    return services(Client.MAIN, source, zones);
  }

  private List<CalledService> services(Set<Client> clients, Source source, String... zones) {
    List<CalledService> all =
        clients.stream()
            .map(client ->
                new CalledService(
                    client.process(),
                    client.name().toLowerCase(Locale.ROOT).replace('_', '-'),
                    source,
                    zones))
            .toList();
    services.addAll(all);
    all.forEach(service -> service.awaitMembers(service.nodes.size()));
    return all;
  }
}
