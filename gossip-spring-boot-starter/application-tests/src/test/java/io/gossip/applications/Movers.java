package io.gossip.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.List;

/** Processes of one test class that move from another registry to the cluster, and their seed. */
final class Movers implements AutoCloseable {

  static final String WARNING = "lost when that client is switched off";
  static final String CONFIG_SERVER = "org.springframework.cloud:spring-cloud-config-server";

  private static final ClassArchive ARCHIVE =
      ClassArchive.of(
          Application.compile("mover.Mover", pom()),
          mover -> {
            awaitCalls(mover, mover.name(), mover);
            mover.get("/actuator/health");
          });

  /** The ports of the member that all others join. */
  final Ports seed = Ports.free();

  private final List<String> common = new ArrayList<>();
  private final List<ApplicationProcess> started = new ArrayList<>();

  /** For {@link #setAtEndpoint}. */
  static final String LOG_OVERRIDES =
      "--logging.level.io.gossip.spring.otherregistry.registration.SharedOverride=debug";

  /** Creates the group, whose applications all get these arguments. */
  Movers(String... arguments) {
    common.addAll(List.of(arguments));
    common.add("--gossip.seeds=" + Ports.HOST + ":" + seed.gossip());
    common.add("--management.endpoints.web.exposure.include=health,gossip,serviceregistry");
    common.add("--gossip.status.health-interval=1s");
  }

  /** Sets a status as an operator does, at Spring Cloud's endpoint. */
  static void setAtEndpoint(ApplicationProcess instance, String status) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(instance.url("/actuator/serviceregistry")))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString("{\"status\": \"" + status + "\"}"));
    assertThat(instance.send(request).statusCode()).isEqualTo(200);
    instance.awaitLine("The other registry has the status " + status + " too");
  }

  /** Returns a pom with Spring MVC, the starter, and then these dependencies. */
  static Pom pom(String... more) {
    return Pom.of(Pom.boot("webmvc"), Pom.boot("restclient"), Pom.boot("actuator"), Pom.STARTER)
        .with(more);
  }

  ApplicationProcess start(Application application, String name, String... arguments) {
    return start(application, name, Ports.free(), arguments);
  }

  /** Starts a process. An argument replaces a common one for the same property. */
  ApplicationProcess start(Application application, String name, Ports ports, String... arguments) {
    List<String> all = new ArrayList<>(common);
    for (String own : arguments) {
      all.removeIf(each -> each.startsWith(own.substring(0, own.indexOf('=') + 1)));
      all.add(own);
    }
    return add(application.start(ARCHIVE, name, ports, all.toArray(String[]::new)));
  }

  /** Starts a Config Server with a prefix, whose setting {@code colour} is its own name. */
  ApplicationProcess startConfigServer(Application server, String name, String... more) {
    List<String> arguments = new ArrayList<>(List.of(more));
    arguments.add("--spring.profiles.active=native");
    arguments.add("--spring.cloud.config.server.prefix=/settings");
    arguments.add("--spring.cloud.config.server.overrides.colour=" + name);
    return start(server, name, arguments.toArray(String[]::new));
  }

  /** Starts an application that has to find this Config Server by discovery. */
  ApplicationProcess startConfigClient(Application client, String server, String... more) {
    List<String> arguments = new ArrayList<>(List.of(more));
    arguments.add("--spring.cloud.config.fail-fast=true");
    arguments.add("--spring.cloud.config.discovery.enabled=true");
    arguments.add("--spring.cloud.config.discovery.service-id=" + server);
    return start(client, "shop", arguments.toArray(String[]::new));
  }

  /** Checks that two applications without seeds form a cluster through their registry. */
  void assertThatRegistryGivesSeeds(Application application) {
    String[] settings = {
      "--gossip.seeds=",
      "--gossip.seed-registry.enabled=true",
      "--gossip.security.insecure=true",
      "--gossip.cluster-name=seedless"
    };
    try (ApplicationProcess north = start(application, "north", settings);
        ApplicationProcess south = start(application, "south", settings)) {
      assertThat(north.awaitLine(" joined from ")).contains("south-");
      assertThat(south.awaitStarted().warnings()).noneMatch(line -> line.contains("seed"));
    }
  }

  /** Lets this process end with the others. */
  ApplicationProcess add(ApplicationProcess process) {
    started.add(process);
    return process;
  }

  /** Waits until calls for a service reach this process, and checks that they reach no other. */
  static void awaitCalls(ApplicationProcess caller, String service, ApplicationProcess called) {
    String port = Integer.toString(called.ports().http());
    caller.awaitThat(() -> assertThat(caller.get("/call/" + service)).isEqualTo(port));
    for (int i = 0; i < 5; i++) {
      assertThat(caller.get("/call/" + service)).isEqualTo(port);
    }
  }

  static void awaitNoInstance(ApplicationProcess caller, String service) {
    caller.awaitThat(() -> assertThat(caller.get("/instances/" + service)).isEmpty());
  }

  @Override
  public void close() {
    started.forEach(ApplicationProcess::close);
  }
}
