package io.gossip.applications;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The commands that start the applications of fleets. Each is compiled once. */
final class FleetPrograms {

  /** A folder with the jars of the release, which then take the place of this build's. */
  private static final String RELEASED = System.getProperty("fleets.released", "");

  private static final Pom STOCK = Pom.of(Pom.STARTER, Pom.boot("webmvc"));
  private static final List<String> LIBRARIES =
      List.of(
          Pom.boot("restclient"),
          "io.projectreactor.netty:reactor-netty-http",
          "org.eclipse.jetty:jetty-client",
          "org.apache.httpcomponents.client5:httpclient5");

  private static final Map<String, Application> COMPILED = new HashMap<>();

  /** Starts take most of a fleet's processor time. */
  private static final class Archive {
    static final ClassArchive OF_STOCK = ClassArchive.of(stockApplication(), started -> {});
  }

  private FleetPrograms() {}

  static boolean isReleased() {
    return !RELEASED.isEmpty();
  }

  /** Returns the command of the member with this index, which is an instance. */
  static List<String> stock(FleetSetup setup, int index) {
    return command(withLibrariesFor(setup, index, stockApplication()));
  }

  /** Returns the command of an instance that also has the endpoint for shares. */
  static List<String> stockWithShares(FleetSetup setup, int index) {
    List<String> command =
        command(withLibraries(setup, /* hasActuator= */ true, stockApplication()));
    command.add("--management.endpoints.web.exposure.include=gossiptraffic");
    command.add("--management.endpoint.gossiptraffic.access=unrestricted");
    if (!setup.answering().contains(index)) {
      command.add("--management.server.port=8081");
    }
    return command;
  }

  static List<String> caller(FleetPlan plan) {
    Pom blocking = STOCK.with(LIBRARIES.toArray(String[]::new));
    Application caller =
        switch (plan.client()) {
          case GATEWAY ->
              compile(
                  "fleet.gateway.Gateway",
                  Pom.of(Pom.STARTER, Pom.cloud("gateway-server-webflux")));
          case MVC_GATEWAY ->
              compile(
                  "fleet.mvcgateway.MvcGateway", blocking.with(Pom.cloud("gateway-server-webmvc")));
          default ->
              compile(
                  "fleet.caller.Caller",
                  blocking.with(
                      Pom.boot("webclient"),
                      "org.springframework.boot:spring-boot-reactor-netty",
                      Pom.cloud("openfeign"),
                      Pom.FEIGN_JDK_CLIENT,
                      "io.github.openfeign:feign-hc5",
                      "org.eclipse.jetty:jetty-reactive-httpclient",
                      "org.apache.httpcomponents.core5:httpcore5-reactive"));
        };
    // The load outruns a small pool, and Tomcat keeps buffers for each of up to 8,192 connections.
    caller = withLibrariesFor(plan.setup(), 0, caller).withJvmOptions("-Xms256m", "-Xmx1536m");
    List<String> command = command(caller);
    command.addAll(plan.arguments());
    command.add("--spring.threads.virtual.enabled=" + plan.hasVirtualThreads());
    return command;
  }

  static List<String> soaked() {
    Application soaked =
        compile("fleet.soaked.Soaked", STOCK.with(Pom.boot("restclient"), Pom.boot("actuator")));
    // A full collection then leaves nothing but what the application still needs.
    return command(
        soaked.withJvmOptions("-XX:MarkSweepDeadRatio=0", "-XX:SoftRefLRUPolicyMSPerMB=0"),
        List.of("-cp", soaked.classes() + File.pathSeparator + soaked.classPath()));
  }

  private static Application stockApplication() {
    return compile("fleet.stock.Stock", STOCK);
  }

  private static Application withLibrariesFor(FleetSetup setup, int index, Application plain) {
    return withLibraries(setup, setup.answering().contains(index), plain);
  }

  private static Application withLibraries(
      FleetSetup setup, boolean hasActuator, Application plain) {
    List<Path> entries = new ArrayList<>(plain.classPath().entries());
    if (setup.seeding().hasTable()) {
      entries.addAll(Pom.of("org.postgresql:postgresql").classPath().entries());
    }
    if (hasActuator) {
      entries.addAll(Pom.of(Pom.boot("actuator")).classPath().entries());
    }
    ClassPath all = new ClassPath(entries.stream().distinct().toList());
    return new Application(plain.mainClass(), plain.classes(), all);
  }

  private static List<String> command(Application application) {
    List<Path> entries = new ArrayList<>(application.classPath().entries());
    entries.add(application.classes());
    return command(application, Archive.OF_STOCK.options(new ClassPath(entries)));
  }

  private static List<String> command(Application application, List<String> options) {
    List<String> command = new ArrayList<>(List.of(Application.JAVA));
    command.addAll(application.jvmOptions());
    command.addAll(options);
    command.add(application.mainClass());
    return command;
  }

  private static synchronized Application compile(String mainClass, Pom pom) {
    return COMPILED.computeIfAbsent(
        mainClass,
        name -> {
          Application built = Application.compile(name, pom);
          List<Path> jars = built.classPath().entries().stream().map(FleetPrograms::jar).toList();
          return new Application(name, built.classes(), new ClassPath(jars));
        });
  }

  private static Path jar(Path entry) {
    if (RELEASED.isEmpty() || !Build.created(entry)) {
      return entry;
    }
    String name = entry.getFileName().toString().replace("-" + Build.VERSION, "");
    Path released = Path.of(RELEASED, name);
    return Files.exists(released) ? released : entry; // the starter's own jar is empty
  }
}
