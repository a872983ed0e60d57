package io.gossip.spring.fleet.eureka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.membership.Member;
import io.gossip.spring.service.Members;
import io.netty.pkitesting.CertificateBuilder;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.security.KeyStore;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslStoreBundle;

class EurekaAccessTest {

  private static final Member VAULT =
      Members.with(Members.serving("vault-1", "vault", 81), "meta.password", "inner");

  @ParameterizedTest
  @CsvSource({
    "fleet:grün, UTF-8, 200",
    "fleet:grün, ISO-8859-1, 200",
    "fleet:grü, UTF-8, 401",
    "other:grün, UTF-8, 401",
    "'', UTF-8, 401"
  })
  void readingNeedsThePassword(String credential, Charset charset, int status) {
    try (AnsweringMember member =
        new AnsweringMember(Map.of("username", "fleet", "password", "grün"))) {
      member.join(VAULT);
      String header = "basic " + Base64.getEncoder().encodeToString(credential.getBytes(charset));

      assertThat(member.send(member.request("/apps").header("Authorization", header)).statusCode())
          .isEqualTo(status);
      assertThat(member.status("/apps")).isEqualTo(401);
    }
  }

  @Test
  void openReadingShowsNoSecretAndOpensNothingElse() {
    try (AnsweringMember member =
        new AnsweringMember(Map.of("username", "a", "password", "b", "open-reading", "true"))) {
      member.join(VAULT);

      assertThat(member.json("/apps").findValuesAsString("password")).containsExactly("******");
      assertThat(member.send(member.request("/apps/VAULT/vault-1").DELETE()).statusCode())
          .isEqualTo(401);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "host, 0.0.0.0, open-reading, true, needs gossip.eureka.username",
    "host, 0.0.0.0, ssl.bundle, server, needs gossip.eureka.username",
    "username, a, password, '', gossip.eureka.password",
    "username, a, password, ${MISSING}, variable that is not set",
    "ssl.client-auth, need, ssl.bundle, '', gossip.eureka.ssl.bundle",
    "ssl.client-auth, need, ssl.bundle, server, must have a truststore"
  })
  void portThatWouldBeUnprotectedFailsTheStart(
      String one, String oneValue, String other, String otherValue, String remedy)
      throws Exception {
    SslBundles bundles = new DefaultSslBundleRegistry("server", bundle(newKeys(), null));

    assertThatThrownBy(
            () -> new AnsweringMember(Map.of(one, oneValue, other, otherValue), bundles).close())
        .hasMessageContaining(remedy);
  }

  @Test
  void shortPasswordOutsideLoopbackFailsTheStart() {
    Map<String, String> settings =
        Map.of("host", "0.0.0.0", "username", "a", "password", "1234567");

    assertThatThrownBy(() -> new AnsweringMember(settings).close())
        .hasMessageContainingAll("gossip.eureka.password", "at least 8 characters")
        .hasMessageNotContaining("1234567");
  }

  @Test
  void clientNeedsACertificateThatTheCurrentBundleTrusts() throws Exception {
    KeyStore old = newKeys();
    KeyStore next = newKeys();
    DefaultSslBundleRegistry bundles = new DefaultSslBundleRegistry("server", bundle(old, old));
    try (AnsweringMember member =
        new AnsweringMember(Map.of("ssl.bundle", "server", "ssl.client-auth", "need"), bundles)) {
      member.join(VAULT);
      assertThat(list(member, bundle(old, old))).contains("<password>inner<");
      assertThatThrownBy(() -> list(member, bundle(null, old))).isInstanceOf(IOException.class);

      bundles.updateBundle("server", bundle(next, next));
      assertThat(list(member, bundle(next, next))).contains("VAULT");
      assertThatThrownBy(() -> list(member, bundle(old, next))).isInstanceOf(IOException.class);

      bundles.updateBundle("server", bundle(old, null));
      assertThat(list(member, bundle(next, next))).contains("VAULT");
    }
  }

  private static String list(AnsweringMember member, SslBundle client) throws Exception {
    return HttpClient.newBuilder()
        .sslContext(client.createSslContext())
        .build()
        .send(member.request("/apps").build(), HttpResponse.BodyHandlers.ofString())
        .body();
  }

  private static KeyStore newKeys() throws Exception {
    return new CertificateBuilder()
        .subject("CN=test")
        .addSanDnsName("localhost")
        .setIsCertificateAuthority(true)
        .buildSelfSigned()
        .toKeyStore("test".toCharArray());
  }

  private static SslBundle bundle(@Nullable KeyStore own, @Nullable KeyStore trusted) {
    return SslBundle.of(SslStoreBundle.of(own, "test", trusted));
  }
}
