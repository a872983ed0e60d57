package io.gossip.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the examples of the page on owners of keys in two processes. */
@Tag("slow")
class KeyOwnersPageTest {

  private static final ManualPage PAGE = ManualPage.read("docs/how-to/KEY-OWNERS.md");
  private static final int CUSTOMERS = 40;

  @Test
  void keysMoveToANewInstanceAndBackWhenItIsKilled() throws IOException {
    Application application = application();
    try (ApplicationProcess first = application.start("carts", "--gossip.node-id=carts-0")) {
      first
          .awaitStarted()
          .awaitThat(() -> assertThat(ask(first, "/call/")).containsOnly(first.url("")));
      assertThat(List.of(first.post("/invoices"), first.post("/invoices"))).containsOnly("1");

      try (ApplicationProcess second =
          application.start("carts", "--gossip.node-id=carts-1", first.asSeed())) {
        second.awaitThat(() -> assertThat(ask(first, "/home/")).contains(second.url("")));
        List<String> homes = ask(first, "/home/");
        assertThat(ask(first, "/call/")).isEqualTo(homes);
        assertThat(ask(second, "/call/")).isEqualTo(homes);
        int own = Collections.frequency(homes, first.url(""));
        first.awaitThat(() -> assertThat(first.get("/kept")).isEqualTo(Integer.toString(own)));
      }
      assertThat(ask(first, "/call/")).containsOnly(first.url(""));
    }
  }

  private static List<String> ask(ApplicationProcess process, String path) {
    return IntStream.range(0, CUSTOMERS).mapToObj(i -> process.get(path + i)).toList();
  }

  private static Application application() throws IOException {
    String source =
        Files.readString(Build.MODULE.resolve("src/test/resources/owners-application.txt"))
            .formatted(String.join("", PAGE.examples("java")));
    Pom pom = Pom.of(Pom.STARTER, Pom.boot("webmvc"), Pom.boot("jdbc"), "com.h2database:h2");
    Application application = Application.compileText("owners.Carts", source, pom.classPath());
    Files.writeString(application.classes().resolve("application.yml"), PAGE.firstExample("yaml"));
    Files.writeString(application.classes().resolve("schema.sql"), PAGE.firstExample("sql"));
    return application;
  }
}
