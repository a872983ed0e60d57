package io.gossip.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** A {@link ShopProgram} in a process of its own, as an instance of the service {@code shop}. */
record ShopProcess(NodeProcess process, Http web, Http eureka) implements AutoCloseable {

  /** Starts the process, and waits until it is ready. */
  static ShopProcess start(String name, Version version, String... properties) {
    Http web = new Http(Applications.freePort());
    Http eureka = new Http(Applications.freePort());
    List<String> arguments = new ArrayList<>(List.of(properties));
    arguments.add("--server.port=" + web.port());
    arguments.add("--gossip.eureka.port=" + eureka.port());
    arguments.add("--gossip.instance.service-id=shop");
    arguments.add("--gossip.settings.keys=shop.*");
    if (version == Version.PRESENT) { // the upgrade steps of the changelog
      arguments.add("--gossip.settings.refresh-keys=shop.*");
      if (arguments.stream().noneMatch(each -> each.startsWith("--gossip.settings.file"))) {
        arguments.add("--gossip.settings.file=none");
      }
    }
    arguments.add("--management.endpoints.access.default=unrestricted");
    NodeProcess process = new NodeProcess(name, version, ShopProgram.class, arguments);
    process.address();
    return new ShopProcess(process, web, eureka);
  }

  /** Returns the id of the member, which is also that of its instance. */
  String id() {
    return process.name() + "-1";
  }

  /** Asks until the answer passes these assertions. */
  void awaitAnswer(String path, Consumer<JsonNode> assertions) {
    await(path + " of " + process).untilAsserted(() -> assertions.accept(web.get(path)));
  }

  /** Waits until its {@code DiscoveryClient} has exactly these instances of a service. */
  void awaitInstances(String service, String... ids) {
    awaitAnswer(
        "/instances/" + service,
        all ->
            assertThat(all)
                .map(each -> each.asString().split(" ", 2)[0])
                .containsExactlyInAnyOrder(ids));
  }

  @Override
  public void close() {
    process.close();
  }
}
