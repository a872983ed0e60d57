package io.gossip.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the example of the page on gRPC against three real servers. */
@Tag("slow")
class GrpcPageTest {

  private static final String LOOPBACK = "--spring.grpc.server.address=" + Ports.HOST;

  private static final Pom POM =
      Pom.of(Pom.STARTER, Pom.boot("grpc-server"), Pom.boot("grpc-client"));

  private final Deque<ApplicationProcess> servers = new ArrayDeque<>();

  @AfterEach
  void killServers() {
    servers.forEach(ApplicationProcess::close);
  }

  @Test
  void rollingRestartFailsNoCall() throws IOException {
    Application server = Application.compile("grpcserver.Echo", POM);
    Application caller = caller();
    String seed = start(server, "--gossip.seeds=").asSeed();
    start(server, seed);
    start(server, seed);
    servers.forEach(ApplicationProcess::awaitStarted);

    try (ApplicationProcess shop =
        caller.start("shop", seed, "--spring.grpc.server.enabled=false")) {
      servers.forEach(each -> shop.awaitLine("answered by " + each.ports().http()));
      for (int i = 0; i < 3; i++) {
        servers.getFirst().stop();
        assertThat(servers.removeFirst().output())
            .containsOnlyOnce("Leaving: ")
            .containsSubsequence("Leaving: ", "Completed gRPC server shutdown");
        shop.awaitLine("answered by " + start(server, shop.asSeed()).ports().http());
      }
      assertThat(shop.output()).doesNotContain("call failed");
    }
  }

  @Test
  void aChannelOfSpringGrpcFollowsAShare() throws IOException {
    Application server = Application.compile("grpcserver.Echo", POM.with(Pom.boot("webmvc")));
    Ports ports = Ports.free();
    int stable = Ports.next();
    servers.add(
        server
            .start(
                "inventory",
                ports,
                LOOPBACK,
                "--spring.grpc.server.port=" + stable,
                "--gossip.instance.version=1",
                "--management.endpoints.web.exposure.include=gossiptraffic",
                "--management.endpoint.gossiptraffic.access=unrestricted")
            .awaitStarted());
    ApplicationProcess first = servers.getFirst();
    int canary = Ports.next();
    servers.add(
        server
            .start(
                "inventory",
                first.asSeed(),
                LOOPBACK,
                "--spring.grpc.server.port=" + canary,
                "--gossip.instance.version=2")
            .awaitStarted());
    first.awaitThat(() -> assertThat(share(first, 0)).isEqualTo(200));

    try (ApplicationProcess shop =
        caller().start("shop", first.asSeed(), "--spring.grpc.server.enabled=false")) {
      shop.awaitLine("100 calls");
      assertThat(shop.output())
          .contains("answered by " + stable)
          .doesNotContain("answered by " + canary);
      share(first, 10);
      shop.awaitLine("answered by " + canary);
      assertThat(shop.output()).doesNotContain("call failed");
    }
  }

  private static int share(ApplicationProcess member, int percent) {
    return member
        .send(
            HttpRequest.newBuilder(URI.create(member.url("/actuator/gossiptraffic")))
                .header("Content-Type", "application/json")
                .POST(
                    HttpRequest.BodyPublishers.ofString(
                        "{\"service\": \"inventory\", \"version\": \"2\", \"percent\": "
                            + percent
                            + "}")))
        .statusCode();
  }

  private static Application caller() throws IOException {
    String source =
        Files.readString(Build.MODULE.resolve("src/test/resources/grpc-application.txt"))
            .formatted(ManualPage.read("docs/how-to/GRPC.md").firstExample("java"));
    return Application.compileText("grpccaller.Shop", source, POM.classPath());
  }

  @Test
  void serverInAServletContainerDoesNotAnnounceThePortThatItIgnores() {
    Pom pom =
        Pom.of(
                Pom.STARTER,
                Pom.boot("grpc-server"),
                Pom.boot("webmvc"),
                "io.grpc:grpc-servlet-jakarta")
            // This library could not be resolved in the version of Spring Boot's BOM.
            .withProperty("grpc-java.version", "1.85.1");
    try (ApplicationProcess server =
        Application.compile("grpcserver.Echo", pom)
            .start(
                "inventory",
                LOOPBACK,
                "--server.http2.enabled=true",
                "--spring.grpc.server.port=" + Ports.next(),
                "--management.endpoints.web.exposure.include=gossip")) {
      assertThat(server.awaitStarted().get("/actuator/gossip"))
          .contains(server.url(""))
          .doesNotContain("\"grpc\"");
    }
  }

  private ApplicationProcess start(Application server, String seed) {
    Ports ports = Ports.free();
    servers.add(
        server.start(
            "inventory", ports, seed, LOOPBACK, "--spring.grpc.server.port=" + ports.http()));
    return servers.getLast();
  }
}
