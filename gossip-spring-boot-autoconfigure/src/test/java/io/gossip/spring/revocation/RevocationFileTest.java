package io.gossip.spring.revocation;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.GossipNode;
import io.gossip.Revocations;
import io.gossip.crypto.Authority;
import io.gossip.revocation.Revocation;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
