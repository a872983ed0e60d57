package io.gossip.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first example of SEEDS.md, in applications that migrate their database with Flyway. */
@Tag("slow")
class SeedsPageTest {

  @Test
  void applicationsWithOneDatabaseFindEachOther(@TempDir Path folder) throws IOException {
    Path example =
        Files.writeString(
            folder.resolve("example.yml"),
            ManualPage.read("docs/how-to/SEEDS.md").firstExample("yaml"));
    Files.writeString(folder.resolve("V1__books.sql"), "CREATE TABLE books (id INTEGER)");
    Application application =
        Application.compile(
                "empty.Empty", Pom.of(Pom.STARTER, Pom.boot("flyway"), "com.h2database:h2"))
            .withJvmOptions("-Dh2.bindAddress=" + Ports.HOST);
    String[] settings = {
      "--spring.config.import=" + example.toUri(),
      "--GOSSIP_KEY=" + Lab.KEY,
      "--spring.main.keep-alive=true",
      "--spring.flyway.locations=filesystem:" + folder,
      "--spring.datasource.url=jdbc:h2:" + folder.resolve("shop") + ";AUTO_SERVER=TRUE"
    };
    try (ApplicationProcess shop = application.start("shop", settings).awaitStarted();
        ApplicationProcess books = application.start("books", settings)) {
      assertThat(shop.awaitLine(" joined from ")).contains("books-");
      assertThat(books.awaitStarted().warnings()).noneMatch(line -> line.contains("gossip_seeds"));
    }
  }

  @Test
  void configServerIsFoundThroughTheTable(@TempDir Path folder) {
    Pom pom = Pom.of(Pom.STARTER, Pom.boot("jdbc"), "com.h2database:h2");
    // Stays open in the first process, because H2 needs seconds to pass its lock file on.
    String database = folder.resolve("shop") + ";AUTO_SERVER=TRUE;DB_CLOSE_DELAY=-1";
    String[] table = {
      "-Dh2.bindAddress=" + Ports.HOST,
      "-Dgossip.seed-table.enabled=true",
      "-Dgossip.encryption.keys=" + Lab.KEY,
      "-Dspring.datasource.url=jdbc:h2:" + database
    };
    Application server =
        Application.compile(
                "configserver.ConfigServer", pom.with(Pom.boot("webmvc"), Movers.CONFIG_SERVER))
            .withJvmOptions(table);
    Application client =
        Application.compile("empty.Empty", pom.with(Pom.cloud("config"))).withJvmOptions(table);

    try (ApplicationProcess config =
            server
                .start(
                    "configserver",
                    "--spring.profiles.active=native",
                    "--spring.cloud.config.server.overrides.gossip.node-id=named-by-server")
                .awaitStarted();
        ApplicationProcess shop =
            client.start(
                "shop",
                "--spring.main.keep-alive=true",
                "--spring.config.import=configserver:",
                "--spring.cloud.config.uri=http://" + Ports.HOST + ":" + Ports.next(),
                "--spring.cloud.config.discovery.enabled=true")) {
      shop.awaitStarted();
      config.awaitLine("named-by-server");
    }
  }
}
