package io.gossip.spring.settings;

import static io.gossip.spring.settings.Applications.member;
import static io.gossip.spring.settings.Applications.settings;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gossip.spring.Cluster;
import io.gossip.spring.settings.KeysThatNeedEachOtherTest.Range;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Settings where only one member has the private key of the authority. */
class SignedSettingsTest {

  private static final String BUNDLE = "spring.ssl.bundle.pem.boss.";

  record Zone(@DefaultValue("UTC") String zone) {}

  @TempDir Path folder;

  @BeforeEach
  void writeKey() throws Exception {
    X509Bundle key =
        new CertificateBuilder()
            .subject("CN=settings")
            .algorithm(CertificateBuilder.Algorithm.ed25519)
            .setIsCertificateAuthority(true)
            .buildSelfSigned();
    Files.writeString(folder.resolve("crt"), key.getCertificatePEM());
    Files.writeString(folder.resolve("key"), key.getPrivateKeyPEM());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void valueThatACallbackRefusesDoesNotFailTheNextStart(boolean wasSet) {
    Path file = folder.resolve("settings");
    admin()
        .run(admin -> {
          ApplicationContextRunner shops =
              trusting("shop")
                  .with(
                      Applications.subscribing(
                          Zone.class,
                          now -> assertThat(ZoneId.of(now.zone()).getRules()).isNotNull()))
                  .with(Applications.joining(admin))
                  .withPropertyValues("gossip.settings.file=" + file);
          if (wasSet) {
            settings(admin).set("shop.zone", "CET");
          }
          shops.run(shop -> {
            settings(admin).set("shop.zone", "Europe/Berln");
            await()
                .atMost(Cluster.PATIENCE)
                .until(() -> Files.exists(file) && Files.readString(file).contains("last-good"));
          });

          shops.run(shop ->
              assertThat(Applications.shop(shop, Zone.class).zone())
                  .isEqualTo(wasSet ? "CET" : "UTC"));
        });
  }

  @Test
  void valueThatAnotherKeyHasAllowedDoesNotFailTheNextStart() {
    admin()
        .run(admin -> {
          ApplicationContextRunner shops =
              trusting("shop")
                  .with(Applications.subscribing(Range.class, Range::check))
                  .with(Applications.joining(admin))
                  .withPropertyValues("gossip.settings.file=" + folder.resolve("settings"));
          shops.run(shop -> {
            LastGoodValues records =
                shop.getBean(SettingsService.class).binding().accepted.lastGood;
            settings(admin).set("shop.min", "1");
            await()
                .atMost(Cluster.PATIENCE)
                .until(() -> records.refusedKeys().contains("shop.min"));
            settings(admin).set("shop.max", "10");
            await()
                .atMost(Cluster.PATIENCE)
                .until(() ->
                    records.refusedKeys().stream().allMatch(key -> records.find(key) != null));
          });
          shops.run(
              shop -> assertThat(Applications.shop(shop, Range.class)).isEqualTo(new Range(1, 10)));
        });
  }

  @Test
  void settingsThatAreSignedFirstSurviveTheIntroductionOfAnAuthority() {
    member("old")
        .run(old -> {
          settings(old).set("shop.limit", "5");

          admin()
              .with(Applications.joining(old))
              .run(admin ->
                  assertThat(settings(admin).set("shop.limit", "5"))
                      .succeedsWithin(Cluster.PATIENCE)
                      .returns(true, ClusterSettings.Receipt::heldByOthers));

          trusting("new")
              .with(Applications.joining(old))
              .run(restarted ->
                  assertThat(settings(restarted).values()).isEqualTo(Map.of("shop.limit", "5")));
        });
  }

  private ApplicationContextRunner admin() {
    return trusting("admin")
        .withPropertyValues(
            BUNDLE + "keystore.certificate=" + folder.resolve("crt").toUri(),
            BUNDLE + "keystore.private-key=" + folder.resolve("key").toUri());
  }

  private ApplicationContextRunner trusting(String id) {
    return member(id)
        .withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class))
        .withPropertyValues(
            "gossip.settings.authority=boss",
            BUNDLE + "truststore.certificate=" + folder.resolve("crt").toUri());
  }
}
