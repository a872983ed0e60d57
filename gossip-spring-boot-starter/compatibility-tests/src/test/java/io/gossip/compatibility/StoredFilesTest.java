package io.gossip.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** Opens the files that the release and earlier commits have written. */
@Tag("slow")
@Tag("gate")
@ParameterizedClass
@EnumSource
class StoredFilesTest {

  private static final String REFUSES_BLACK = "--shop.refused-colour=black";

  private final StoredFiles stored;
  @TempDir Path folder;

  StoredFilesTest(StoredFiles stored) {
    this.stored = stored;
  }

  @BeforeAll
  static void bePatient() {
    Awaitility.setDefaultTimeout(Duration.ofSeconds(60));
  }

  @Test
  void settingsFileKeepsItsInitialLastGoodAndDeletedValuesThroughAWrite() throws IOException {
    Path file = copyOf("settings-unsigned.json");
    List<String> before = lines(file);
    try (ShopProcess shop =
        ShopProcess.start(
            "new", Version.PRESENT, "--gossip.settings.file=" + file, REFUSES_BLACK)) {
      assertSettings(shop, stored.unsigned);

      assertThat(shop.web().post("/actuator/gossipsettings", "{'key':'shop.new','value':'1'}"))
          .contains("\"stored\":true");

      assertThat(lines(file)).containsAll(before).contains("\"shop.new\": \"1\"");
    }
  }

  @Test
  void signedSettingsAndRevocationsOpenWithTheCertificateAlone() throws IOException {
    try (ShopProcess shop =
        ShopProcess.start(
            "new",
            Version.PRESENT,
            REFUSES_BLACK,
            "--spring.ssl.bundle.pem.authority.truststore.certificate="
                + stored.file("authority.crt").toUri(),
            "--gossip.settings.authority=authority",
            "--gossip.settings.file=" + copyOf("settings-signed.json"),
            "--gossip.revocation.authority=authority",
            "--gossip.revocation.file=" + copyOf("revocations"))) {
      assertSettings(shop, stored.signed);

      JsonNode list = shop.web().get("/actuator/gossiprevocations");
      assertThat(fields(list, "revision", "complete", "confirmedAt"))
          .isEqualTo("6 true " + stored.revocationsConfirmed);
      assertThat(list.path("revocations"))
          .map(each -> fields(each, "kind", "subject", "until"))
          .containsExactlyInAnyOrder(
              "certificate " + "ab".repeat(32) + " 2101-01-01T00:00:00Z",
              "member stolen-* 2100-01-01T00:00:00Z",
              "serial 1f 2100-01-01T00:00:00Z");
    }
  }

  private static void assertSettings(ShopProcess shop, StoredFiles.Times times) {
    assertThat(fields(shop.web().get("/shop"), "colour", "limit")).isEqualTo("red 5");
    shop.awaitAnswer(
        "/actuator/gossipsettings",
        answer ->
            assertThat(answer.path("settings"))
                .map(each -> fields(each, "key", "value", "writer", "time", "inForce"))
                .containsExactlyInAnyOrder(
                    "shop.colour black admin-1 " + times.written() + " false",
                    "shop.greeting Grüß \"Gott\" shop-1 " + times.initial() + " true",
                    "shop.limit 5 shop-1 " + times.initial() + " true"));
  }

  private Path copyOf(String name) throws IOException {
    return Files.copy(stored.file(name), folder.resolve(name));
  }

  /** Returns the lines without what depends on their place in the file. */
  private static List<String> lines(Path file) throws IOException {
    return Files.readAllLines(file).stream()
        .map(line -> line.strip().replaceFirst(",$", ""))
        .toList();
  }

  private static String fields(JsonNode object, String... names) {
    return Stream.of(names)
        .map(name -> object.path(name).asString())
        .collect(Collectors.joining(" "));
  }
}
