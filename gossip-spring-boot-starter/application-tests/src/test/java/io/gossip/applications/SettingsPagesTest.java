package io.gossip.applications;

import static io.gossip.applications.Commands.curl;
import static io.gossip.applications.Commands.shell;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the first examples of the pages on settings, flags and revocation as they are written. */
@Tag("slow")
class SettingsPagesTest {

  private static final ManualPage SETTINGS = ManualPage.read("docs/add-ons/SETTINGS.md");
  private static final ManualPage FLAGS = SETTINGS.from("## Feature flags");
  private static final ManualPage REVOCATION = ManualPage.read("docs/add-ons/REVOCATION.md");
  private static final ManualPage SECURITY =
      ManualPage.read("docs/reference/ACTUATOR.md").from("## Protect the endpoints");

  private static final Pom POM =
      Pom.of(
          Pom.STARTER,
          Pom.boot("webmvc"),
          Pom.boot("actuator"),
          Pom.boot("validation"),
          "dev.openfeature:sdk:1.23.0");

  private static final String SECURITY_IMPORTS =
      """
      import org.springframework.boot.security.autoconfigure.actuate.web.servlet.EndpointRequest;
      import org.springframework.security.config.Customizer;
      import org.springframework.security.config.annotation.web.builders.HttpSecurity;
      import org.springframework.security.web.SecurityFilterChain;
      import org.springframework.security.web.util.matcher.RequestMatcher;
      """;

  @TempDir private Path keys;

  @BeforeAll
  static void needTools() {
    Commands.assumeInstalled("sh", "curl", "openssl");
  }

  @Test
  void examplesChangeASettingReleaseAFlagAndRevokeAMember() throws IOException {
    try (ApplicationProcess shop =
        application(
                POM,
                "",
                "",
                "management.endpoints.web.exposure.include=gossipsettings,gossiprevocations")
            .start("shop")) {
      assertExamplesWork(shop, "");
    }
  }

  @Test
  void examplesWorkBesideSpringSecurityOnlyWithThePassword() throws IOException {
    Application secured =
        application(
            POM.with(Pom.boot("security")),
            SECURITY_IMPORTS,
            SECURITY.firstExample("java"),
            SECURITY.firstExample("properties"));
    try (ApplicationProcess shop =
        secured.start("shop", "--spring.security.user.password=secret")) {
      assertExamplesWork(shop, "-u operator:secret");

      String write = SECURITY.firstExample("sh");
      assertThat(curl(shop, "", "PASSWORD=secret\n" + write)).contains("\"stored\":true", "<200>");
      assertThat(curl(shop, "", "PASSWORD=wrong\n" + write)).endsWith("<401>");
      assertThat(curl(shop, "", REVOCATION.examples("sh").get(1))).matches("(?s)([^<]*<401>){3}");
    }
  }

  private static void assertExamplesWork(ApplicationProcess shop, String login) {
    assertThat(shop.awaitLine("Limit: ")).isEqualTo("Limit: 5, then null");
    assertThat(shop.awaitLine("Checkout: ")).isEqualTo("Checkout: false, then true");
    shop.awaitLine("Changed settings: [shop.limit]");
    shop.awaitLine("Changed flags: [new-checkout]");
    String write = SETTINGS.firstExample("sh");
    assertThat(curl(shop, login, write)).contains("\"complete\":true", "\"applied\":1", "<200>");
    shop.awaitLine("Workers: 12");
    assertThat(curl(shop, login, write.replace("\"12\"", "\"0\""))).contains("Positive", "<400>");
    assertThat(curl(shop, login, REVOCATION.examples("sh").get(1)))
        .containsSubsequence(
            "\"stored\":true", "<200>", "\"stock-1\"", "<200>", "\"stored\":true", "<200>");
  }

  /**
   * Returns one application with the examples of all three pages, because a start takes seconds.
   */
  private Application application(Pom pom, String imports, String beans, String properties)
      throws IOException {
    Path sources = Build.newFolder("sources");
    Files.writeString(
        Files.createDirectory(sources.resolve("page")).resolve("Shop.java"),
        Files.readString(Build.MODULE.resolve("src/test/resources/page-application.txt"))
            .formatted(
                imports,
                SETTINGS.examples("java").get(1) + FLAGS.firstExample("java") + beans,
                SETTINGS.firstExample("java")));
    Application application = Application.compile("page.Shop", sources, pom.classPath());
    Files.writeString(
        application.classes().resolve("application.yml"),
        FLAGS.firstExample("yaml") + "---\n" + SETTINGS.firstExample("yaml"));
    shell("cd '" + keys + "'\n" + REVOCATION.firstExample("sh"));
    String signer = String.join("", REVOCATION.examples("properties").subList(0, 2));
    Files.writeString(
        application.classes().resolve("application.properties"),
        signer.replace("=file:", "=file:" + keys + "/") + properties);
    return application;
  }
}
