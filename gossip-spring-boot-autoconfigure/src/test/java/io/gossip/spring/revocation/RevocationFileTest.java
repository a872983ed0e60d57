package io.gossip.spring.revocation;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.GossipNode;
import io.gossip.Revocations;
import io.gossip.crypto.Authority;
import io.gossip.revocation.Revocation;
import io.gossip.revocation.StoredRevocations;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RevocationFileTest {

  /** A file of version 1. Every later version must read it. */
  private static final Path SAMPLE = Path.of("src/test/resources/revocations-1.txt");

  private static final String PUBLIC_KEY =
      "MCowBQYDK2VwAyEAXVljeEm0z7H6XaASAaVmwle/9bBKN0HC2CQWez5dw94=";

  @TempDir private Path folder;

  @Test
  void sampleIsReadAndWrittenAsItIs() throws Exception {
    Files.copy(SAMPLE, path());

    assertThat(subjectsAfterStart("sample", true)).containsExactly("stock-1", "1f");
    assertThat(
            new String(
                RevocationFormat.write(RevocationFormat.read(Files.readAllBytes(SAMPLE)).stored()),
                StandardCharsets.UTF_8))
        .isEqualToNormalizingNewlines(Files.readString(SAMPLE));
  }

  @Test
  void answerOfASourceThatWasRemovedIsDropped() throws Exception {
    Files.copy(SAMPLE, path());

    assertThat(subjectsAfterStart("sample", false)).containsExactly("stock-1");
  }

  @Test
  void byteOrderMarkAndOtherLineEndsDoNoHarm() throws Exception {
    Files.writeString(path(), "\uFEFF" + String.join("\r\n", Files.readAllLines(SAMPLE)));

    assertThat(subjectsAfterStart("sample", true)).hasSize(2);
  }

  @Test
  void damagedFileIsRefusedAndKept() throws Exception {
    String whole = Files.readString(SAMPLE);
    for (String damaged :
        List.of(
            "",
            "\0\0",
            whole.substring(0, whole.indexOf("asked")),
            whole.replace("serial 1f", "serial 2f"))) {
      Files.writeString(path(), damaged);

      assertThat(subjectsAfterStart("sample", true)).isEmpty();
      assertThat(path()).hasContent(damaged);
    }
  }

  @Test
  void laterVersionIsReadAsFarAsItIsUnderstoodAndKept() throws Exception {
    List<String> lines =
        new ArrayList<>(
            List.of(
                "gossip-revocations 2",
                "issuer somebody",
                "asked 2026-01-01T00:00:00Z",
                "answer zone north 2100-01-01T00:00:00Z",
                "answer member a 2100-01-01T00:00:00Z stolen"));
    lines.add(RevocationFormat.lastLine(lines));
    Files.write(path(), lines);

    assertThat(subjectsAfterStart("sample", true)).containsExactly("a");
    assertThat(Files.readAllLines(folder.resolve("list.kept"))).isEqualTo(lines);
  }

  @Test
  void entriesThatWereSignedForAnotherClusterAreRefusedAndKept() throws Exception {
    Files.copy(SAMPLE, path());

    assertThat(subjectsAfterStart("other", false)).isEmpty();
    assertThat(folder.resolve("list.kept")).hasSameBinaryContentAs(SAMPLE);
  }

  @Test
  void entriesThatAnotherProcessHasStoredMeanwhileStay() throws Exception {
    RevocationFile file = new RevocationFile(path(), revocations("sample"), false);
    file.open();
    Files.copy(SAMPLE, path());

    assertThat(file.save()).isTrue();
    assertThat(subjectsAfterStart("sample", false)).containsExactly("stock-1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 | x                | 2000000 | 500,000 lines
          1 | signed a a 1 a a | 5001    | 5,000 signed entries
          2 | x                | 10001   | 10,000 lines of a later version
          """)
  void fileBeyondALimitIsRefusedAndKept(int version, String line, int count, String limit)
      throws Exception {
    List<String> lines = new ArrayList<>(Collections.nCopies(count, line));
    lines.add(0, "gossip-revocations " + version);
    lines.add(RevocationFormat.lastLine(lines));
    byte[] before = Files.readAllBytes(Files.write(path(), lines));
    RevocationFile file = new RevocationFile(path(), revocations("sample"), true);

    file.open();

    assertThat(file.failures().problem()).contains("gossip.revocation.file", "more than " + limit);
    assertThat(file.save()).isFalse();
    assertThat(Files.readAllBytes(path())).isEqualTo(before);
  }

  @Test
  void answerOfASourceOpensWholeThoughItIsLongerThanASignedList() throws Exception {
    List<Revocation> answer =
        IntStream.range(0, 12_000)
            .mapToObj(index -> Revocation.member("ü" + index, Instant.MAX))
            .toList();
    Files.write(
        path(), RevocationFormat.write(new StoredRevocations(List.of(), answer, Instant.EPOCH)));

    assertThat(subjectsAfterStart("sample", true)).hasSameSizeAs(answer).contains("ü0");
  }

  private Path path() {
    return folder.resolve("list");
  }

  private List<String> subjectsAfterStart(String cluster, boolean hasSource) throws Exception {
    Revocations revocations = revocations(cluster);
    RevocationFile file = new RevocationFile(path(), revocations, hasSource);
    file.open();
    file.close();
    return revocations.list().entries().stream().map(Revocation::subject).toList();
  }

  private static Revocations revocations(String cluster) throws Exception {
    PublicKey key =
        KeyFactory.getInstance("Ed25519")
            .generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(PUBLIC_KEY)));
    return GossipNode.builder()
        .id("a")
        .cluster(cluster)
        .revocationAuthority(new Authority(List.of(key), null))
        .build()
        .revocations();
  }
}
