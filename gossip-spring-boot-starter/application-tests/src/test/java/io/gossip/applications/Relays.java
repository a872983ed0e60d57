package io.gossip.applications;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Starts the applications that pass a test's request on to a {@link CalledService}. */
final class Relays {

  /** The folder in which they find the instances of another registry. */
  static final Path REGISTRY = newRegistry();

  static final Pom CLIENTS =
      Pom.of(
          Pom.STARTER,
          Pom.boot("webmvc"),
          Pom.boot("restclient"),
          Pom.boot("webclient"),
          Pom.cloud("openfeign"),
          Pom.FEIGN_JDK_CLIENT,
          "org.eclipse.jetty:jetty-reactive-httpclient",
          "org.apache.httpcomponents.client5:httpclient5",
          "org.apache.httpcomponents.core5:httpcore5-reactive");
  static final Pom GATEWAY = Pom.of(Pom.STARTER, Pom.cloud("gateway-server-webflux"));
  static final Pom MVC_GATEWAY = Pom.of(Pom.STARTER, Pom.cloud("gateway-server-webmvc"));

  private Relays() {}

  static ApplicationProcess start(String mainClass, Pom pom, String... more) {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "--registry=" + REGISTRY,
                "--gossip.instance.zone=near",
                "--gossip.loadbalancer.end-lost-calls-after=2s",
                "--gossip.loadbalancer.feedback.quarantine=1m", // longer than a slow test
                "--gossip.loadbalancer.suspect=include", // a busy machine may cause a suspicion
                "--spring.cloud.loadbalancer.configurations=zone-preference",
                "--spring.http.clients.read-timeout=5m", // some libraries have ten seconds
                "--spring.web.error.include-message=always"));
    arguments.addAll(List.of(more));
    return Application.compile(mainClass, pom)
        .start(mainClass.substring(0, mainClass.indexOf('.')), arguments.toArray(String[]::new));
  }

  private static Path newRegistry() {
    try {
      return Build.newFolder("registry");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
