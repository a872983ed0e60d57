package io.gossip.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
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

  private final Deque<ApplicationProcess> servers = new ArrayDeque<>();

  @AfterEach
  void killServers() {
    servers.forEach(ApplicationProcess::close);
  }

  @Test
  void rollingRestartFailsNoCall() throws IOException {
    String source =
        Files.readString(Build.MODULE.resolve("src/test/resources/grpc-application.txt"))
            .formatted(ManualPage.read("docs/how-to/GRPC.md").firstExample("java"));
    Pom pom = Pom.of(Pom.STARTER, Pom.boot("grpc-server"), Pom.boot("grpc-client"));
    Application server = Application.compile("grpcserver.Echo", pom);
    Application caller = Application.compileText("grpccaller.Shop", source, pom.classPath());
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
