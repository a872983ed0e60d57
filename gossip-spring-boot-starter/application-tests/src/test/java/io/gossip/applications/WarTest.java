package io.gossip.applications;

import static io.gossip.applications.Pom.STARTER;
import static io.gossip.applications.Pom.boot;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An application that is deployed as a WAR in a Tomcat, which starts and stops on its own. */
@Tag("slow")
class WarTest {

  private static final Pom MVC = Pom.of(STARTER, boot("webmvc"), boot("restclient"));
  private static final String UP = "Service shop is announced as UP";

  private static ApplicationProcess partner;
  private static Application tomcat;
  private static Path war;

  @BeforeAll
  static void build() throws IOException {
    partner = Application.compile("partner.Partner", MVC).start("partner");
    war = unpackedWar(Application.compile("war.Shop", MVC));
    tomcat =
        Application.compile(
                "container.Container", Pom.of("org.apache.tomcat.embed:tomcat-embed-core"))
            // Otherwise the log ends before the application does.
            .withJvmOptions("-DlogbackDisableServletContainerInitializer=true")
            .withJvmOptions("-XX:SoftRefLRUPolicyMSPerMB=0") // caches do not keep its classes
            .withJvmOptions( // as catalina.sh does, for Tomcat's search for leaks
                "--add-opens=java.base/java.lang=ALL-UNNAMED",
                "--add-opens=java.base/java.io=ALL-UNNAMED",
                "--add-opens=java.base/java.util.concurrent=ALL-UNNAMED",
                "--add-opens=java.rmi/sun.rmi.transport=ALL-UNNAMED");
    partner.awaitStarted();
  }

  @AfterAll
  static void stopPartner() {
    partner.close();
  }

  @Test
  void itIsCalledOnlyWhileTheContainerAnswersAndLeavesNothingBehind() throws IOException {
    Ports ports = Ports.free();
    try (ApplicationProcess container = start(ports, ports.http())) {
      container.awaitLine("waits for a listener");
      assertThat(container.output()).contains("Started Shop").doesNotContain(UP);
      container.pressEnter();
      container.awaitLine("waits for other applications");
      assertThat(container.output()).doesNotContain(UP);
      container.pressEnter();
      isCalled(container);

      container.pressEnter();
      container.awaitLine("waits for the next deployment");
      assertThat(container.output())
          .contains("Left the cluster", "threads left: []")
          .doesNotContain("still answers");
      partner.awaitThat(() -> assertThat(partner.get("/instances/shop")).isEmpty());

      container.pressEnter();
      container.awaitThat(() -> assertThat(container.output().split("Started Shop")).hasSize(3));
      assertThat(container.output()).containsOnlyOnce(UP);
      container.pressEnter();
      isCalled(container);
      assertThat(container.awaitLine("classes left")).endsWith("false");
    }
  }

  @Test
  void aPortThatIsNotThatOfTheContainerIsNamed() throws IOException {
    Ports ports = Ports.free();
    try (ApplicationProcess container = start(ports, Ports.next(), "-Dgossip.seeds=")) {
      container.awaitLine("waits for a listener");
      container.pressEnter();

      assertThat(container.awaitLine("accepts no connection"))
          .contains("WARN", Ports.HOST + ":" + ports.http(), "server.port");
    }
  }

  @Test
  void aMissingPortIsNamed() throws IOException {
    Ports ports = Ports.free();
    try (ApplicationProcess container =
        start(ports, ports.http(), "-Dgossip.seeds=", "-Dserver.port=")) {
      container.awaitLine("waits for a listener");
      container.pressEnter();

      assertThat(container.awaitLine("does not know the port")).contains("WARN", "Set server.port");
    }
  }

  private static void isCalled(ApplicationProcess container) {
    partner.awaitThat(() -> assertThat(partner.get("/instances/shop")).isNotEmpty());
    assertThat(partner.get("/call/shop?path=/shop")).isEqualTo("shop");
    assertThat(partner.get("/metadata/shop")).contains("management.context-path=/shop/actuator");
    assertThat(container.output()).contains("http://shop/shop/");
  }

  private static ApplicationProcess start(Ports ports, int containerPort, String... options) {
    return tomcat
        .withJvmOptions("-D" + partner.asSeed().substring("--".length()))
        .withJvmOptions(options)
        .start("shop", ports, war.toString(), Integer.toString(containerPort));
  }

  private static Path unpackedWar(Application application) throws IOException {
    Path folder = Build.newFolder("war");
    Path lib = Files.createDirectories(folder.resolve("WEB-INF/lib"));
    Files.move(application.classes(), folder.resolve("WEB-INF/classes"));
    List<Path> entries = application.classPath().entries();
    for (Path entry : entries) {
      Path jar = lib.resolve(entries.indexOf(entry) + ".jar");
      if (Files.isDirectory(entry)) {
        ToolProvider.findFirst("jar")
            .orElseThrow()
            .run(System.out, System.err, "cf", jar.toString(), "-C", entry.toString(), ".");
      } else if (!entry.getFileName().toString().startsWith("tomcat-")) {
        Files.copy(entry, jar);
      }
    }
    return folder;
  }
}
